package io.replistore.core.time;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.Timer;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

/** Counts the tasks of another ticker, so that a test can detect leaked timers. */
public class CountingTicker implements Ticker {
  private final Ticker ticker;
  private final Set<Integer> pending = ConcurrentHashMap.newKeySet();
  private final AtomicInteger total = new AtomicInteger();
  private final AtomicReference<Runnable> interference = new AtomicReference<>();
  private final AtomicReference<Runnable> lateInterference = new AtomicReference<>();

  public CountingTicker(Ticker ticker) {
    this.ticker = ticker;
  }

  /** The tasks that have neither run nor been cancelled. */
  public int scheduled() {
    return pending.size();
  }

  /** The tasks that were ever scheduled. */
  public int total() {
    return total.get();
  }

  /** Runs {@code action} inside the next call of {@link #schedule}, as another thread could. */
  public void duringNextSchedule(Runnable action) {
    interference.set(action);
  }

  /** As {@link #duringNextSchedule}, once the timer is set and can fire. */
  public void beforeNextScheduleReturns(Runnable action) {
    lateInterference.set(action);
  }

  @Override
  public long nanos() {
    return ticker.nanos();
  }

  @Override
  public Timer schedule(Duration delay, Runnable task) {
    Optional.ofNullable(interference.getAndSet(null)).ifPresent(Runnable::run);
    int id = total.incrementAndGet();
    pending.add(id);
    Timer timer =
        ticker.schedule(
            delay,
            () -> {
              pending.remove(id);
              task.run();
            });
    Optional.ofNullable(lateInterference.getAndSet(null)).ifPresent(Runnable::run);
    return () -> {
      pending.remove(id);
      timer.cancel();
    };
  }
}
