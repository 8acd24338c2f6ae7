package io.replistore.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.QueueConsumer;
import io.replistore.api.coordination.QueueItem;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.examples.guide.OrderWorker;
import io.replistore.raft.testing.TestCluster;
import io.replistore.raft.testing.TestMember;
import io.replistore.simulator.Simulated;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;

/** Runs the guide's consumer loop as the only consumer of its queue. */
@Tag("processes")
class OrderWorkerTest {
  private static final KeyRange CLAIMS = KeyRange.prefix("/coordination/queue/orders/claim/");

  private final List<String> delivered = new CopyOnWriteArrayList<>();

  @Simulated(seeds = 1)
  void survivesAPoisonItem_andAPartitionThatOutlastsItsSession() {
    ExecutorService thread = Executors.newSingleThreadExecutor();
    try (TestCluster cluster = TestCluster.open(o -> o)) {
      TestMember member = cluster.followers().get(0);
      ReplicatedStore majority = cluster.leader().store();
      SharedQueue orders = majority.coordination().queue("orders");
      List.of("poison", "1", "2").forEach(orders::add);
      OrderWorker worker =
          new OrderWorker(
              order -> {
                delivered.add(order);
                if (Integer.parseInt(order) == 2 && delivered.size() == 3) {
                  cluster.network().isolate(member);
                }
              });
      Future<?> loop =
          thread.submit(
              () -> {
                worker.run(member.store());
                return null;
              });

      eventually(() -> delivered.size() == 3);
      assertThat(delivered).containsExactly("poison", "1", "2");
      eventually(() -> majority.kv().range(CLAIMS).count() == 0);
      orders.add("3");
      await()
          .during(Duration.ofSeconds(20))
          .atMost(Duration.ofMinutes(1))
          .until(() -> !loop.isDone());
      cluster.network().heal();

      eventually(() -> orders.size() == 0);
      assertThat(delivered).filteredOn("poison"::equals).hasSize(5);
      assertThat(delivered)
          .filteredOn(order -> !order.equals("poison"))
          .containsExactly("1", "2", "2", "3");
      try (QueueConsumer deadLetters = orders.deadLetters().consumer()) {
        assertThat(deadLetters.peek().map(QueueItem::utf8)).contains("poison");
      }
      thread.shutdownNow();
      eventually(loop::isDone);
    } finally {
      thread.shutdownNow();
    }
  }

  private static void eventually(Callable<Boolean> condition) {
    await().atMost(Duration.ofMinutes(2)).until(condition);
  }
}
