package io.replistore.core.internal.store.lease;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.core.internal.common.util.Nanos;
import io.replistore.core.internal.common.util.Upkeep;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The clock of a lessor and its single scheduled task, which runs when the lessor next has work.
 * The wake-up time is decided under the lessor's lock. The ticker is called without the lock,
 * because it may be application code.
 */
final class LessorTimer {
  private final Ticker ticker;
  private final long originNanos;
  private final ReentrantLock lock;
  private final LongSupplier wanted;
  private final LongSupplier idleUntil;
  private final LongSupplier latestRun;
  private final Runnable onFire;

  @GuardedBy("lock")
  private long setForNanos = TimerWheel.NEVER;

  // Counts the decisions, so that a timer of an older one is recognized and ignored.
  @GuardedBy("lock")
  private long decision;

  @GuardedBy("lock")
  private Ticker.@Nullable Timer timer;

  /**
   * The timer is unarmed until {@link #set} is called.
   *
   * @param wanted when it must fire, by {@link #nanos}, or {@link TimerWheel#NEVER}; called with
   *     {@code lock} held
   * @param idleUntil see {@link Upkeep#idleUntilNanos}; likewise
   * @param latestRun see {@link Upkeep#latestRunNanos}; likewise
   * @param onFire the action to run then, called without the lock
   */
  LessorTimer(
      Ticker ticker,
      ReentrantLock lock,
      LongSupplier wanted,
      LongSupplier idleUntil,
      LongSupplier latestRun,
      Runnable onFire) {
    this.ticker = ticker;
    this.originNanos = ticker.nanos();
    this.lock = lock;
    this.wanted = wanted;
    this.idleUntil = idleUntil;
    this.latestRun = latestRun;
    this.onFire = onFire;
  }

  /**
   * The nanoseconds since this object was created. They begin at zero, unlike those of the ticker,
   * so that sums can be limited without overflow.
   */
  long nanos() {
    return fromTicker(ticker.nanos());
  }

  /** Converts a time of the ticker to one of {@link #nanos}. */
  long fromTicker(long tickerNanos) {
    return tickerNanos - originNanos;
  }

  /** Whether {@link #set} has something to do. The lock must be held. */
  @SuppressWarnings("GuardedBy") // the lessor holds the same lock under its own name
  boolean needsSetting() {
    long wakeNanos = wanted.getAsLong();
    // A timer that is set too early fires once spuriously, which is cheaper than resetting it.
    return wakeNanos < setForNanos
        || (wakeNanos == TimerWheel.NEVER && setForNanos != TimerWheel.NEVER);
  }

  /** Schedules the task for the right time. The lock must not be held. */
  void set() {
    long wakeNanos;
    long mine;
    Ticker.Timer old;
    lock.lock();
    try {
      if (!needsSetting()) {
        return;
      }
      wakeNanos = wanted.getAsLong();
      setForNanos = wakeNanos;
      mine = ++decision;
      old = timer;
      timer = null;
    } finally {
      lock.unlock();
    }
    if (old != null) {
      old.cancel();
    }
    if (wakeNanos != TimerWheel.NEVER) {
      schedule(wakeNanos, mine);
    }
  }

  private void schedule(long wakeNanos, long mine) {
    Duration delay = Duration.ofNanos(Math.max(0, wakeNanos - nanos()));
    Ticker.Timer scheduled = ticker.schedule(delay, new Wake(mine));
    lock.lock();
    try {
      if (mine == decision) {
        timer = scheduled;
        return;
      }
    } finally {
      lock.unlock();
    }
    scheduled.cancel();
  }

  private void onFire(long mine) {
    lock.lock();
    try {
      if (mine != decision) {
        return;
      }
      decision++;
      setForNanos = TimerWheel.NEVER;
      timer = null;
    } finally {
      lock.unlock();
    }
    onFire.run();
  }

  /** Most wake-ups only find that a lease was renewed. */
  private final class Wake implements Upkeep {
    private final long mine;

    Wake(long mine) {
      this.mine = mine;
    }

    @Override
    public void run() {
      onFire(mine);
    }

    @Override
    public long intervalNanos() {
      return 0;
    }

    @Override
    public long idleUntilNanos() {
      return toTicker(idleUntil);
    }

    @Override
    public long latestRunNanos() {
      return toTicker(latestRun);
    }

    private long toTicker(LongSupplier time) {
      lock.lock();
      try {
        return Nanos.plus(originNanos, time.getAsLong());
      } finally {
        lock.unlock();
      }
    }
  }
}
