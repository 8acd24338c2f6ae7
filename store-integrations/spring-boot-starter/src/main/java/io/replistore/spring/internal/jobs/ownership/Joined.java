package io.replistore.spring.internal.jobs.ownership;

import java.util.concurrent.CompletableFuture;

/** This instance in one election or group, from joining it to leaving it. Thread-safe. */
abstract sealed class Joined permits JoinedElection, JoinedGroup {
  final Ownership ownership;
  final String self;
  final FencedRuns runs;
  final DecisionWait decision;
  final long sinceNanos = System.nanoTime();

  Joined(Ownership ownership, Runnable onUndecided) {
    this.ownership = ownership;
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
