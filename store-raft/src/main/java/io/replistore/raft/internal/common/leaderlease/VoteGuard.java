package io.replistore.raft.internal.common.leaderlease;

import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Enforces the promise that a member makes when it confirms its leader: not to help elect another
 * leader for an election timeout. jraft checks this for the pre-vote but not for the vote itself,
 * whose request can arrive much later.
 *
 * <p>A member that has just started does not know its earlier promises, so it does not vote for an
 * election timeout either. A leader that transfers leadership releases the other members from their
 * promises.
 */
public final class VoteGuard {
  private final Ticker ticker;
  private final long nanos;

  /**
   * Confirmations hold the read lock, votes the write lock, so that no vote overlaps with a
   * confirmation.
   */
  private final ReentrantReadWriteLock lock = new ReentrantReadWriteLock();

  private volatile long confirmedAt;
  private volatile long confirmedTerm = Long.MAX_VALUE;
  private volatile long releasedTerm;

  public VoteGuard(Ticker ticker, Duration electionTimeout) {
    this.ticker = ticker;
    this.nanos = electionTimeout.toNanos();
    this.confirmedAt = ticker.nanos();
  }

  /**
   * Runs {@code heartbeat}, which handles a heartbeat from the leader of {@code term}, and returns
   * its response. If that confirms the leader according to {@code isConfirmed}, a promise starts.
   */
  public <T> T confirm(long term, Supplier<T> heartbeat, Predicate<T> isConfirmed) {
    lock.readLock().lock();
    try {
      T response = heartbeat.get();
      if (isConfirmed.test(response)) {
        promise(term);
      }
      return response;
    } finally {
      lock.readLock().unlock();
    }
  }

  /** A late heartbeat of a former leader does not end the promise to the current one. */
  private synchronized void promise(long term) {
    boolean isFirst = confirmedTerm == Long.MAX_VALUE;
    confirmedTerm = isFirst ? term : Math.max(confirmedTerm, term);
    confirmedAt = ticker.nanos();
  }

  /** Ends the promises to the leaders of {@code term} and all earlier terms. */
  public void release(long term) {
    lock.writeLock().lock();
    try {
      releasedTerm = Math.max(releasedTerm, term);
    } finally {
      lock.writeLock().unlock();
    }
  }

  /**
   * Runs {@code handling}, which returns whether it did anything, while no vote can start. Returns
   * false without running it if a vote is in progress or waiting, which a busy leader's messages
   * could otherwise starve.
   */
  public boolean runBetweenVotes(BooleanSupplier handling) {
    if (lock.hasQueuedThreads() || !lock.readLock().tryLock()) {
      return false;
    }
    try {
      return handling.getAsBoolean();
    } finally {
      lock.readLock().unlock();
    }
  }

  /** Returns the result of {@code vote}, or that of {@code rejection} while a promise lasts. */
  public <T> T vote(Supplier<T> vote, Supplier<T> rejection) {
    lock.writeLock().lock();
    try {
      boolean isPromised = ticker.nanos() - confirmedAt < nanos && confirmedTerm > releasedTerm;
      return isPromised ? rejection.get() : vote.get();
    } finally {
      lock.writeLock().unlock();
    }
  }
}
