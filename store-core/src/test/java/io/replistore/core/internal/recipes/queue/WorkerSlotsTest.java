package io.replistore.core.internal.recipes.queue;

import static io.replistore.core.internal.recipes.RecipeContract.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.coordination.QueueWorker;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class WorkerSlotsTest extends WorkerFixture {
  private static final int CONCURRENCY = 8;

  @Test
  void idleWorker_hasOneThread() {
    start(1, o -> o.concurrency(CONCURRENCY), claim -> {});

    awaitIdle();

    assertThat(threads()).isEqualTo(1);
  }

  @Test
  void burst_reachesTheConcurrency_andItsSlotsEndAfterwards() {
    Semaphore permits = new Semaphore(0);
    QueueWorker worker = start(1, o -> o.concurrency(CONCURRENCY), claim -> permits.acquire());
    awaitIdle();

    numbered("item", CONCURRENCY + 3).forEach(queue::add);

    eventually(() -> begun.size() == CONCURRENCY);
    assertThat(slots()).isEqualTo(CONCURRENCY);
    permits.release(CONCURRENCY + 3);
    eventually(() -> queue.size() == 0 && waitingSlots() == CONCURRENCY);
    advanceUntil(() -> slots() == 1);
    worker.close();
    assertNoLeaks();
  }

  private static long waitingSlots() {
    return Thread.getAllStackTraces().values().stream()
        .filter(WorkerFixture::waitsForAnItem)
        .count();
  }

  /** Each pair arrives while the slots of the previous one are ending. */
  @Test
  void itemsThatWaitForEachOther_alwaysGetTheirSlots() throws Exception {
    CyclicBarrier pair = new CyclicBarrier(3);
    start(1, o -> o.concurrency(2), claim -> pair.await());

    for (int i = 0; i < 300; i++) {
      clock.advance(SECOND);
      add("a", "b");
      pair.await(30, TimeUnit.SECONDS);
    }

    assertThat(begun).hasSize(600);
  }
}
