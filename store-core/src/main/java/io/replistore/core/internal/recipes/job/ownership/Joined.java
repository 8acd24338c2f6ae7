package io.replistore.core.internal.recipes.job.ownership;

import io.replistore.api.cluster.Subscription;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.recipes.runtime.OpenWork;
import java.util.concurrent.CompletableFuture;

/** This instance in one election or group, from joining it to leaving it. Thread-safe. */
abstract sealed class Joined implements OpenWork.PartOfJob permits JoinedElection, JoinedGroup {
  private static final Log log = Slf4jLog.of(Joined.class);

  final Ownership ownership;
  final String self;
  final FencedRuns runs;
  final DecisionWait decision;
  final long sinceNanos;

  Joined(Ownership ownership, Runnable onUndecided) {
    this.ownership = ownership;
    this.sinceNanos = ownership.host().nanos();
    this.self = ownership.host().name();
    this.runs = new FencedRuns(ownership);
    this.decision = new DecisionWait(ownership.host().undecidedWait(), onUndecided);
  }

  /** Does not block. After an exception, it only needs to {@link #leave}. */
  abstract void join();

  /** Starts no new runs, and releases each hold when its running ones have returned. Idempotent. */
  abstract void leave();

  /** Completes when it has left. */
  abstract CompletableFuture<Void> left();

  /** No work is running any more, so without a quorum the holds may as well expire. */
  final CompletableFuture<Void> awaitRelease(CompletableFuture<?> withdrawn) {
    CompletableFuture<Void> over = new CompletableFuture<>();
    Subscription timer =
        ownership
            .host()
            .after(
                JobShutdown.RELEASE_WAIT,
                () -> {
                  log.info("left without a release; the keys will expire {}", ownership.scope());
                  over.complete(null);
                });
    var _ =
        withdrawn.whenComplete((none, failure) -> {
          timer.close();
          over.complete(null);
        });
    return over;
  }

  /** Whether this instance holds nothing, but may do so soon. */
  abstract boolean isUndecided();

  /** Waits while the owners are undecided. Returns false after the timeout or an interrupt. */
  boolean awaitDecision() {
    return decision.await(this::isUndecided);
  }

  /** Whether more holds are about to arrive, which should be part of the same run. */
  boolean isSettling() {
    return false;
  }

  /** Called when the application's listeners exist. */
  void publishEvents() {}

  /** Whether this thread is in a listener, for which leaving waits. */
  boolean isInsideListener() {
    return false;
  }
}
