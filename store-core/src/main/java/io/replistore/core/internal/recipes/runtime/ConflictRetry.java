package io.replistore.core.internal.recipes.runtime;

import io.replistore.api.error.ContendedException;
import io.replistore.api.error.UnavailableException;
import io.replistore.core.internal.common.time.Backoff;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * The retry policy for conflicting writes. The first few retries are immediate: in each round one
 * contender succeeds, and the others have just received the current state. With more contenders
 * than that, each pauses for a random time below a limit that doubles. Pauses use real time, not
 * the store's clock, because with a manual clock the pausing thread may be the one that advances
 * it.
 */
public final class ConflictRetry {
  public static final int ATTEMPTS_MAX = 100;

  /** The number of conflicts that are retried immediately. */
  static final int IMMEDIATE = 8;

  private final Backoff backoff;
  private final LongConsumer parking;
  private final Supplier<String> subject;
  private int conflicts;

  private ConflictRetry(
      Duration first, Duration longest, LongConsumer parking, Supplier<String> subject) {
    this.subject = subject;
    this.backoff = new Backoff(first, longest);
    this.parking = parking;
  }

  /** For a single-key update, which takes one request. */
  public ConflictRetry() {
    this(() -> "the key");
  }

  /** The same; {@code subject} names the recipe if all attempts fail. */
  public ConflictRetry(Supplier<String> subject) {
    this(Duration.ofNanos(100_000), Duration.ofMillis(20), LockSupport::parkNanos, subject);
  }

  /**
   * For a transaction that reads before it writes, and so takes longer.
   *
   * @param parking parks the thread for the given nanoseconds
   */
  public static ConflictRetry ofTransactions(LongConsumer parking) {
    return new ConflictRetry(
        Duration.ofMillis(1), Duration.ofMillis(128), parking, () -> "the key");
  }

  /**
   * An attempt has failed because of a conflict. The same as {@link #pause}, but throws if it was
   * the last attempt.
   */
  public void failed() {
    if (conflicts == ATTEMPTS_MAX - 1) {
      throw new ContendedException(subject.get(), ATTEMPTS_MAX);
    }
    pause();
  }

  /**
   * Waits before the next attempt, unless that is immediate.
   *
   * @throws UnavailableException if the thread is interrupted
   */
  public void pause() {
    conflicts++;
    if (!isImmediate()) {
      parking.accept(backoff.nextWithFullJitter().toNanos());
    }
    if (Thread.currentThread().isInterrupted()) {
      throw new UnavailableException("interrupted before retrying");
    }
  }

  /**
   * Whether there was no pause, so the state seen by the last attempt may still be current. A
   * caller that retries with older state fails for as long as others are active, and starves.
   */
  public boolean isImmediate() {
    return conflicts <= IMMEDIATE;
  }
}
