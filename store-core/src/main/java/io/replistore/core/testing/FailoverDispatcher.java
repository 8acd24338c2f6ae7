package io.replistore.core.testing;

import io.replistore.core.internal.engine.standalone.CallerRunsDispatcher;
import io.replistore.core.internal.engine.standalone.SettlingTicker;
import io.replistore.core.time.ManualTicker;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A dispatcher whose callers can wait for the end of a failover. */
final class FailoverDispatcher extends CallerRunsDispatcher {
  /** How long a member with the default options stays ready without a leader. */
  private static final Duration GRACE = Duration.ofSeconds(4);

  private final ManualTicker clock;

  /** Written under the lock; null if no leader is being elected. */
  private volatile @Nullable Failover failover;

  private record Failover(Thread test, long beganNanos, Ticker.Timer election) {}

  FailoverDispatcher(ManualTicker clock) {
    super(clock);
    this.clock = clock;
  }

  void beginFailover(Duration duration, Runnable elect) {
    failover = new Failover(Thread.currentThread(), clock.nanos(), clock.schedule(duration, elect));
  }

  void endFailover() {
    Failover ended = failover;
    failover = null;
    if (ended != null) {
      ended.election().cancel();
    }
  }

  boolean isFailingOver() {
    return failover != null;
  }

  boolean isWithinGrace() {
    Failover now = failover;
    return now != null && clock.nanos() - now.beganNanos() < GRACE.toNanos();
  }

  /** Whether there is a failover, and the clock can reach its end while this thread blocks. */
  boolean canWait() {
    return isFailingOver() && !isLockHeld() && !SettlingTicker.isInTask();
  }

  @Override
  public boolean holdsUpFailover() {
    return isFailingOver() && SettlingTicker.isInTask();
  }

  /** A request takes time during a failover, so the clock must not stand still for it. */
  @Override
  public <T> T atomically(Supplier<T> work) {
    return isFailingOver() ? work.get() : super.atomically(work);
  }

  /** Only the test's thread advances the clock, or a worker could end the failover unnoticed. */
  @Override
  public void beforeWait(Future<?> future) {
    super.beforeWait(future);
    while (!future.isDone()
        && canWait()
        && isTestThread()
        && !Thread.currentThread().isInterrupted()) {
      clock.advance(Duration.ofMillis(1));
      super.beforeWait(future);
    }
  }

  private boolean isTestThread() {
    Failover now = failover;
    return now != null && now.test().equals(Thread.currentThread());
  }
}
