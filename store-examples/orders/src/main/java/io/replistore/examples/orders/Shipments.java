package io.replistore.examples.orders;

import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.coordination.HeldPartition;
import io.replistore.api.kv.Op;
import io.replistore.spring.OnPartitions;
import java.util.List;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** The outbox of paid orders. Each instance sends its partitions to the warehouse. */
@Component
class Shipments {
  private static final String GROUP = "outbox";
  private static final int PARTITIONS = 8;

  /** Fits into one transaction, and lets a partition move soon. */
  private static final int BATCH = 100;

  private final ReplicatedStore store;
  private final Partners partners;

  Shipments(ReplicatedStore store, Partners partners) {
    this.store = store;
    this.partners = partners;
  }

  /** The write that adds an order, which was accepted at {@code accepted}. */
  Op addition(Order order, Revision accepted) {
    int partition = store.coordination().partitions(GROUP, PARTITIONS).partitionOf(order.id());
    return Op.put(prefix(partition) + order.id() + "@" + accepted.value(), order.id());
  }

  @Scheduled(fixedDelay = 1_000)
  @OnPartitions(name = GROUP, count = PARTITIONS)
  void send(HeldPartition partition) {
    List<KeyValue> batch =
        store
            .kv()
            .range(KeyRange.prefix(prefix(partition.number())), o -> o.limit(BATCH))
            .keyValues();
    if (!batch.isEmpty()) {
      batch.forEach(entry -> partners.ship(entry.valueUtf8(), entry.modRevision()));
      store
          .txn()
          .when(partition.guard())
          .then(batch.stream().map(entry -> Op.delete(entry.key())).toList())
          .commit();
    }
  }

  private static String prefix(int partition) {
    return "/outbox/" + partition + "/";
  }
}
