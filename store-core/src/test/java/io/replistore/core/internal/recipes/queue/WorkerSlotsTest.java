package io.replistore.core.internal.recipes.queue;

import static io.replistore.core.internal.recipes.RecipeContract.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.QueueWorker;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.RepeatedTest;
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
    eventually(() -> queue.size() == 0 && slots() == 1);
    worker.close();
    assertNoLeaks();
  }

  /** No slot may wake up during the advance, because it would race with the clock. */
  @RepeatedTest(30)
  void itemIsDueExactlyAfterAnAdvance_besideSpareSlots_isProcessed() {
    ManualTicker ticker = new ManualTicker();
    try (ReplicatedStore plain = InMemoryStore.create(o -> o.ticker(ticker))) {
      var reminders = plain.coordination().delayQueue("reminders");
      try (QueueWorker _ = reminders.worker(claim -> {}, o -> o.concurrency(4))) {
        numbered("now", 3).forEach(item -> reminders.add(item, Duration.ZERO));
        reminders.add("later", Duration.ofHours(8));
        eventually(() -> reminders.size() == 1 && allSlotsWait());

        ticker.advance(Duration.ofHours(8));

        eventually(() -> reminders.size() == 0);
      }
    }
  }

  private static boolean allSlotsWait() {
    return slots()
        == Thread.getAllStackTraces().values().stream()
            .filter(WorkerFixture::waitsForAnItem)
            .count();
  }

  /** Each pair arrives while the slots of the previous one are returning. */
  @Test
  void itemsThatWaitForEachOther_alwaysGetTheirSlots() throws Exception {
    CyclicBarrier pair = new CyclicBarrier(3);
    start(1, o -> o.concurrency(2), claim -> pair.await());

    for (int i = 0; i < 300; i++) {
      add("a", "b");
      pair.await(30, TimeUnit.SECONDS);
    }

    assertThat(begun).hasSize(600);
  }
}
