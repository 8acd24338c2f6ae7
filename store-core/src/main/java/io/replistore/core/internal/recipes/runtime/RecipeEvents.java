package io.replistore.core.internal.recipes.runtime;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.cluster.TimingListener.RecipeEvent;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.time.RequestTimings;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts and logs the events of a store's recipes. One session can lose thousands of holds, so each
 * type of event has a budget of lines, and one more line reports the rest. Thread-safe.
 */
public final class RecipeEvents {
  static final int LINES_MAX = 20;
  static final Duration WINDOW = Duration.ofMinutes(1);

  private static final Duration SUMMARY_DELAY = Duration.ofSeconds(10);
  private static final Log log = Slf4jLog.of(RecipeEvents.class);

  private final RequestTimings timings;
  private final Ticker ticker;
  private final Map<RecipeEvent, Budget> budgets = new ConcurrentHashMap<>();

  public RecipeEvents(RequestTimings timings, Ticker ticker) {
    this.timings = timings;
    this.ticker = ticker;
  }

  /** Counts {@code event}, and runs {@code logLine} if the budget allows. */
  public void report(RecipeEvent event, Runnable logLine) {
    if (budgets.computeIfAbsent(event, Budget::new).admits()) {
      logLine.run();
    }
    timings.onRecipeEvent(event);
  }

  /** As {@link #report}, unless {@code reason} is a close, which is not a loss. */
  public void reportLoss(RecipeEvent event, LossReason reason, Runnable logLine) {
    if (reason != LossReason.CLOSED && reason != LossReason.STORE_CLOSED) {
      report(event, logLine);
    }
  }

  /** Logs the pending summaries, because the timers of a closed store do not run. */
  public void flush() {
    budgets.values().forEach(Budget::summarize);
  }

  private final class Budget {
    private final RecipeEvent event;
    private final AtomicLong suppressed = new AtomicLong();

    @GuardedBy("this")
    private long windowStartNanos = ticker.nanos();

    @GuardedBy("this")
    private int lines;

    Budget(RecipeEvent event) {
      this.event = event;
    }

    boolean admits() {
      if (takeLine(ticker.nanos())) {
        return true;
      }
      if (suppressed.getAndIncrement() == 0) {
        ticker.schedule(SUMMARY_DELAY, this::summarize);
      }
      return false;
    }

    private synchronized boolean takeLine(long nowNanos) {
      if (nowNanos - windowStartNanos >= WINDOW.toNanos()) {
        windowStartNanos = nowNanos;
        lines = 0;
      }
      if (lines == LINES_MAX) {
        return false;
      }
      lines++;
      return true;
    }

    void summarize() {
      long count = suppressed.getAndSet(0);
      if (count == 0) {
        return;
      }
      String line = "suppressed the log lines of further recipe events event={} count={}";
      String name = event.name().toLowerCase(Locale.ROOT);
      switch (event) {
        case LEADERSHIP_GAINED, REGISTRATION_RESTORED, CONFIG_CHANGED ->
            log.info(line, name, count);
        default -> log.warn(line, name, count);
      }
    }
  }
}
