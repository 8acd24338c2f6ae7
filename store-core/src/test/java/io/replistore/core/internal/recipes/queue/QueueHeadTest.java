package io.replistore.core.internal.recipes.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.Revision;
import io.replistore.api.coordination.Claim;
import io.replistore.api.coordination.QueueConsumer;
import io.replistore.api.kv.Op;
import io.replistore.core.internal.recipes.runtime.MixedNames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Consumers list only the head of a queue, although key order is not the order of the items. */
class QueueHeadTest extends QueueFixture {
  private record Added(int priority, Revision revision) {}

  @ParameterizedTest
  @CsvSource({"FIFO, 0", "FIFO, 30", "PRIORITY, 0", "PRIORITY, 30"})
  void poll_itemsOfSlowAndOlderProducers_comeInOrder(ItemOrder order, int unstampedPercent) {
    Random random = new Random(1);
    MixedNames names = new MixedNames(store, random, unstampedPercent);
    QueueKeys keys = order.keys("mixed");
    List<Added> added = new ArrayList<>();
    for (int i = 0; i < 250; i++) {
      int priority = order == ItemOrder.FIFO ? 0 : random.nextInt(2);
      String prefix = order == ItemOrder.FIFO ? "" : ItemOrder.prefixOfPriority(priority);
      Op put = Op.put(keys.item(prefix + names.next()), Bytes.empty());
      added.add(new Added(priority, store.txn().then(put).commit().revision()));
    }
    added.sort(Comparator.comparing(Added::priority));

    try (QueueConsumer reader =
        order == ItemOrder.FIFO
            ? store.coordination().queue("mixed").consumer()
            : store.coordination().priorityQueue("mixed").consumer()) {
      for (Added expected : added) {
        Claim claim = reader.poll().orElseThrow();
        assertThat(claim.added()).isEqualTo(expected.revision());
        claim.complete();
      }
      assertThat(reader.poll()).isEmpty();
    }
  }
}
