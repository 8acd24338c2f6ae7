package io.replistore.core.recipes.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.coordination.QueueConsumer;
import io.replistore.api.coordination.SharedPriorityQueue;
import io.replistore.core.recipes.ScriptedFixture;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A worker whose rival in another process always claims the first item a moment earlier. */
class SpreadTest extends ScriptedFixture {
  private static final int RACES = 100;

  @Test
  void worker_winsMostRaces_keepsPriorities_andThenReturnsToTheOrder() {
    SharedPriorityQueue queue = store.coordination().priorityQueue("q");
    IntStream.range(0, 400).forEach(i -> queue.add(Integer.toString(i), i < 20 ? 1 : 2));
    List<Integer> order = new ArrayList<>();
    AtomicInteger races = new AtomicInteger();
    try (QueueConsumer rival = queue.consumer();
        StoreConsumer worker = (StoreConsumer) recipes.priorityQueue("q").consumer()) {
      for (int i = 0; i < RACES; i++) {
        script.before(
            "txn.commit",
            () -> {
              races.incrementAndGet();
              order.add(Integer.valueOf(rival.poll().orElseThrow().utf8()));
              clock.advance(BACKOFF); // so that no item is new any more
            });
      }
      int wins = 0;
      while (order.size() < 400) {
        order.add(Integer.valueOf(worker.completeAndTake(null, LONG, LONG).orElseThrow().utf8()));
        wins += races.get() < RACES ? 1 : 0;
      }

      assertThat(wins).isGreaterThan(RACES / 2);
      assertThat(order).doesNotHaveDuplicates();
      assertThat(order.subList(0, 20)).allMatch(item -> item < 20);
      assertThat(order.subList(2 * RACES + Spread.ITEMS_MAX, 400)).isSorted();
    }
  }
}
