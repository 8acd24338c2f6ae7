package io.replistore.core.internal.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Candidacy;
import io.replistore.api.coordination.CandidateListener;
import io.replistore.api.coordination.Election;
import io.replistore.api.coordination.HeldPartition;
import io.replistore.api.coordination.LeaderWorker;
import io.replistore.api.coordination.Leadership;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.coordination.Participation;
import io.replistore.api.coordination.PartitionGroup;
import io.replistore.api.coordination.PartitionListener;
import io.replistore.api.coordination.QueueWorker;
import io.replistore.api.coordination.Schedule;
import io.replistore.api.coordination.ScheduledJob;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.core.InMemoryStore;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A close that cannot wait does not pass on what a handler still works on. */
class InterruptedCloseTest {
  private final ReplicatedStore store = InMemoryStore.create();
  private final Election election = store.coordination().election("e");
  private final Semaphore mayReturn = new Semaphore(0);
  private final AtomicBoolean isWorking = new AtomicBoolean();

  @AfterEach
  void close() {
    mayReturn.release();
    store.close();
  }

  private void work() {
    isWorking.set(true);
    mayReturn.acquireUninterruptibly();
  }

  private static void closeInterrupted(Runnable close) {
    Thread.currentThread().interrupt();
    close.run();
    assertThat(Thread.interrupted()).isTrue();
  }

  private void assertLeadsUntilTheHandlerReturns() {
    store.kv().put("/after", "any release that the call has proposed");
    assertThat(election.leader()).isPresent();
    mayReturn.release();
    await().until(() -> election.leader().isEmpty());
  }

  @Test
  void leaderWorker_leadsUntilTheHandlerReturns() {
    LeaderWorker worker = election.worker(leadership -> work());
    await().untilTrue(isWorking);

    closeInterrupted(worker::close);

    assertLeadsUntilTheHandlerReturns();
  }

  @Test
  void leaderWorker_handlerNeverReturns_leadsUntilTheTimeout() {
    LeaderWorker worker =
        election.worker(leadership -> work(), o -> o.handOverTimeout(Duration.ofMillis(50)));
    await().untilTrue(isWorking);

    closeInterrupted(worker::close);

    await().until(() -> election.leader().isEmpty());
  }

  @Test
  void candidacy_leadsUntilTheListenerReturns() {
    CountDownLatch elected = new CountDownLatch(1);
    Candidacy candidacy =
        election.join(
            "a",
            new CandidateListener() {
              @Override
              public void onElected(Leadership leadership) {
                elected.countDown();
              }

              @Override
              public void onRevoked(LossReason reason) {
                work();
              }
            },
            o -> o.handOverTimeout(Duration.ofMinutes(1)));
    await().until(() -> elected.getCount() == 0);

    closeInterrupted(candidacy::close);

    await().untilTrue(isWorking);
    assertLeadsUntilTheHandlerReturns();
  }

  @Test
  void candidacy_listenerWaitsForALockOfTheCaller_isNotWaitedFor() {
    Object lock = new Object();
    Candidacy candidacy =
        election.join(
            "a",
            new CandidateListener() {
              @Override
              public void onElected(Leadership leadership) {
                isWorking.set(true);
              }

              @Override
              public void onRevoked(LossReason reason) {
                synchronized (lock) {
                  work();
                }
              }
            });
    await().untilTrue(isWorking);

    synchronized (lock) {
      candidacy.close();
    }

    assertLeadsUntilTheHandlerReturns();
  }

  @Test
  void participation_ownsUntilTheWorkHasStopped() {
    PartitionGroup group = store.coordination().partitions("g", 1);
    CompletableFuture<Boolean> stopped = new CompletableFuture<>();
    AtomicBoolean isRevoked = new AtomicBoolean();
    Participation participation =
        group.join(
            "a",
            new PartitionListener() {
              @Override
              public void onAssigned(HeldPartition held) {
                isWorking.set(true);
              }

              @Override
              public CompletionStage<?> onRevoked(HeldPartition held) {
                isRevoked.set(true);
                return stopped;
              }

              @Override
              public void onLost(HeldPartition held, LossReason reason) {}
            });
    await().untilTrue(isWorking);

    closeInterrupted(participation::close);

    await().untilTrue(isRevoked);
    assertThat(group.owners()).hasSize(1);
    stopped.complete(true);
    await().until(() -> group.owners().isEmpty());
  }

  @Test
  void job_isHeldWhileTheInterruptedRunCleansUp() {
    CompletableFuture<Boolean> wasHeld = new CompletableFuture<>();
    ScheduledJob job =
        store
            .coordination()
            .schedule(
                "j",
                Schedule.every(Duration.ofMillis(10)),
                run -> cleanUpWhenInterrupted(run.guard(), wasHeld));
    await().untilTrue(isWorking);

    closeInterrupted(job::close);

    assertThat(wasHeld.join()).isTrue();
  }

  @Test
  void queueItem_isClaimedWhileTheInterruptedHandlerCleansUp() {
    CompletableFuture<Boolean> wasHeld = new CompletableFuture<>();
    SharedQueue queue = store.coordination().queue("q");
    queue.add("item");
    QueueWorker worker = queue.worker(claim -> cleanUpWhenInterrupted(claim.guard(), wasHeld));
    await().untilTrue(isWorking);

    closeInterrupted(worker::close);

    assertThat(wasHeld.join()).isTrue();
  }

  private void cleanUpWhenInterrupted(Compare guard, CompletableFuture<Boolean> wasHeld) {
    isWorking.set(true);
    try {
      mayReturn.acquire();
    } catch (InterruptedException e) {
      wasHeld.complete(store.txn().when(guard).then(Op.put("/cleaned", "")).commit().succeeded());
    }
  }
}
