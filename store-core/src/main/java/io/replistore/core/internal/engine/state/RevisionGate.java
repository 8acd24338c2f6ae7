package io.replistore.core.internal.engine.state;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.error.DeadlineExceededException;
import io.replistore.api.error.OverloadedException;
import io.replistore.api.error.StoreException;
import io.replistore.core.internal.common.time.OpenRequests;
import io.replistore.core.internal.common.util.Nanos;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** Makes reads wait until this member has reached a revision. */
public final class RevisionGate {
  private final Ticker ticker;
  private final OpenRequests<Waiter> open;
  private final int readsMax;
  private final AtomicInteger reads = new AtomicInteger();
  private final ReentrantLock lock = new ReentrantLock();

  /**
   * All waiters, ordered by revision. A tree, so that a waiter whose timeout has passed is removed
   * quickly: if thousands of them time out at once, the apply thread must not be blocked for long
   * by their removal.
   */
  @GuardedBy("lock")
  private final TreeSet<Waiter> waiters =
      new TreeSet<>(
          Comparator.<Waiter>comparingLong(one -> one.revision)
              .thenComparingLong(one -> one.number));

  /** Distinguishes waiters for the same revision. */
  @GuardedBy("lock")
  private long lastNumber;

  /** Written by the apply thread. */
  private volatile long current;

  /** The failure that ends all waiting, or null. */
  @GuardedBy("lock")
  private @Nullable StoreException failure;

  private volatile boolean anyWaits;

  private final class Waiter implements OpenRequests.Request {
    final long revision;
    final long number;
    final Duration timeout;
    final long deadlineNanos;
    final CompletableFuture<Void> passed = new CompletableFuture<>();

    Waiter(long revision, long number, Duration timeout, long beginNanos) {
      this.revision = revision;
      this.number = number;
      this.timeout = timeout;
      this.deadlineNanos = Nanos.plus(beginNanos, Nanos.of(timeout));
    }

    @Override
    public long deadlineNanos() {
      return deadlineNanos;
    }

    @Override
    public void expire() {
      lock.lock();
      try {
        waiters.remove(this);
      } finally {
        lock.unlock();
      }
      passed.completeExceptionally(new DeadlineExceededException(timeout));
    }
  }

  /**
   * A gate at a member that has reached {@code current}.
   *
   * @param readsMax how many reads may wait
   */
  public RevisionGate(long current, Ticker ticker, int readsMax) {
    this.current = current;
    this.ticker = ticker;
    this.open = new OpenRequests<>(ticker, Duration.ZERO);
    this.readsMax = readsMax;
  }

  /** The revision that this member has reached. */
  public long current() {
    return current;
  }

  public int readsCount() {
    return reads.get();
  }

  /** Completes when {@code revision} is reached, or fails when {@code timeout} has passed. */
  public CompletableFuture<Void> await(long revision, Duration timeout) {
    return await(revision, timeout, ticker.nanos());
  }

  /** Like {@link #await(long, Duration)}, with the timeout counted from {@code beginNanos}. */
  public CompletableFuture<Void> await(long revision, Duration timeout, long beginNanos) {
    if (current >= revision) {
      return CompletableFuture.completedFuture(null);
    }
    Waiter waiter;
    lock.lock();
    try {
      anyWaits = true;
      if (current >= revision) {
        return CompletableFuture.completedFuture(null);
      }
      if (failure != null) {
        return CompletableFuture.failedFuture(failure);
      }
      waiter = new Waiter(revision, ++lastNumber, timeout, beginNanos);
      waiters.add(waiter);
    } finally {
      lock.unlock();
    }
    open.add(waiter);
    return waiter.passed.whenComplete((done, failure) -> open.remove(waiter));
  }

  /** Waits on behalf of a read; fails immediately if too many reads are waiting. */
  public CompletableFuture<Void> awaitRead(long revision, Duration timeout, long beginNanos) {
    if (current >= revision) {
      return CompletableFuture.completedFuture(null);
    }
    if (reads.incrementAndGet() > readsMax) {
      reads.decrementAndGet();
      return CompletableFuture.failedFuture(new OverloadedException("waitingReadsMax", readsMax));
    }
    return await(revision, timeout, beginNanos)
        .whenComplete((done, failure) -> reads.decrementAndGet());
  }

  /** This member has reached {@code revision}. Called by the apply thread. */
  public void reached(long revision) {
    current = revision;
    if (anyWaits) {
      release(revision);
    }
  }

  private void release(long revision) {
    List<Waiter> ready = new ArrayList<>();
    lock.lock();
    try {
      while (!waiters.isEmpty() && waiters.first().revision <= revision) {
        ready.add(waiters.pollFirst());
      }
      anyWaits = !waiters.isEmpty();
    } finally {
      lock.unlock();
    }
    ready.forEach(waiter -> waiter.passed.complete(null));
  }

  /** Fails all reads that wait, and all later reads, with {@code cause}. */
  public void fail(StoreException cause) {
    List<Waiter> failed;
    lock.lock();
    try {
      failure = cause;
      failed = List.copyOf(waiters);
      waiters.clear();
    } finally {
      lock.unlock();
    }
    failed.forEach(waiter -> waiter.passed.completeExceptionally(cause));
  }
}
