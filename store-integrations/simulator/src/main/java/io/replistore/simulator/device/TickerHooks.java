package io.replistore.simulator.device;

import static io.replistore.simulator.runtime.Hook.Kind.AFTER;
import static io.replistore.simulator.runtime.Hook.Kind.BEFORE;

import io.replistore.simulator.runtime.ClockHooks;
import io.replistore.simulator.runtime.Hook;
import io.replistore.simulator.runtime.MonotonicClock;
import io.replistore.simulator.runtime.Task;

/** Keeps a store on the clock of its process when a thread of the test calls it directly. */
public final class TickerHooks {
  private static final String TICKER = "io.replistore.core.internal.common.time.SystemTicker";

  private TickerHooks() {}

  @Hook(value = AFTER, type = TICKER, methods = "<init>", anyArguments = true)
  public static void created(Object ticker) {
    Task me = Task.active();
    if (me != null && World.current().hasClockDrift()) {
      clockOf(ticker, me);
    }
  }

  @Hook(value = BEFORE, type = TICKER, methods = "nanos")
  public static void enter(Object ticker) {
    Task me = Task.active();
    if (me != null && me.group().disk() == null && World.current().hasClockDrift()) {
      me.borrowClock(clockOf(ticker, me));
    }
  }

  @Hook(value = AFTER, type = TICKER)
  public static long nanos(long nanos) {
    return ClockHooks.returnClock(nanos);
  }

  /** The clock of the process that first asked, which is the one that created it. */
  private static MonotonicClock clockOf(Object ticker, Task me) {
    return World.current()
        .scheduler()
        .test()
        .local(ticker, MonotonicClock.class, me.group()::clock);
  }
}
