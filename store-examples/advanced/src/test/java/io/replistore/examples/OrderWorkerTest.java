package io.replistore.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.QueueConsumer;
import io.replistore.api.coordination.QueueItem;
import io.replistore.api.coordination.QueueWorker;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.raft.testing.TestCluster;
import io.replistore.raft.testing.TestMember;
import io.replistore.simulator.Simulated;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;

/** Runs the guide's worker as the only consumer of its queue. */
@Tag("processes")
class OrderWorkerTest {
  private static final KeyRange CLAIMS = KeyRange.prefix("/coordination/queue/orders/claim/");

  private final List<String> delivered = new CopyOnWriteArrayList<>();

  @Simulated(seeds = 1)
  void survivesAPoisonItem_andAPartitionThatOutlastsItsSession() {
    try (TestCluster cluster = TestCluster.open(o -> o)) {
      TestMember member = cluster.followers().get(0);
      ReplicatedStore majority = cluster.leader().store();
      SharedQueue orders = majority.coordination().queue("orders");
      QueueWorker worker =
          OrderWorker.start(
              member.store(),
              order -> {
                delivered.add(order);
                if (Integer.parseInt(order) == 2 && Collections.frequency(delivered, order) == 1) {
                  cluster.network().isolate(member);
                }
              });
      orders.add("1");
      eventually(() -> orders.size() == 0);
      orders.add("2");
      eventually(() -> delivered.size() == 2);
      eventually(() -> majority.kv().range(CLAIMS).count() == 0);
      List.of("poison", "3").forEach(orders::add);
      cluster.network().heal();

      eventually(() -> orders.size() == 0);
      assertThat(delivered).filteredOn("poison"::equals).hasSize(5);
      assertThat(delivered)
          .filteredOn(order -> !order.equals("poison"))
          .containsExactlyInAnyOrder("1", "2", "2", "3");
      worker.close();

      OrderWorker.redrive(orders);
      try (QueueConsumer consumer = orders.consumer()) {
        assertThat(consumer.peek().map(QueueItem::utf8)).contains("poison");
      }
    }
  }

  private static void eventually(Callable<Boolean> condition) {
    await().atMost(Duration.ofMinutes(2)).until(condition);
  }
}
