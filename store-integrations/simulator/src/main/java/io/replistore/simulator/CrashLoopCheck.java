package io.replistore.simulator;

import io.replistore.api.error.RequestException;
import io.replistore.api.error.StoreException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Distinguishes a process that has exited because of a fault from one that exits after every start.
 * Both look healthy just after a restart, so the process has to outlive its previous run.
 */
final class CrashLoopCheck {
  private static final int EXITS_MAX = 3;

  /** A process that ran for longer is not watched, which keeps runs with faults short. */
  private static final Duration UPTIME_MAX = Duration.ofSeconds(10);

  /** The same for a rejected request, which faults rarely explain. */
  private static final Duration REJECTED_UPTIME_MAX = Duration.ofSeconds(60);

  private static final Duration MARGIN = Duration.ofSeconds(1);

  private final Simulation simulation;
  private final String process;
  private Duration startedAt = Duration.ZERO;
  private Duration lastUptime = Duration.ZERO;

  /** Null if the process is not suspected. */
  private @Nullable StoreException lastCause;

  private int exits;

  CrashLoopCheck(Simulation simulation, String process) {
    this.simulation = simulation;
    this.process = process;
  }

  void onStart() {
    startedAt = simulation.elapsed();
  }

  void onExit(StoreException cause) {
    lastUptime = uptime();
    Duration max = cause instanceof RequestException ? REJECTED_UPTIME_MAX : UPTIME_MAX;
    lastCause = lastUptime.compareTo(max) <= 0 ? cause : null;
    exits++;
  }

  private Duration uptime() {
    return simulation.elapsed().minus(startedAt);
  }

  /** Earlier exits may be due to faults. */
  void beginCounting() {
    exits = 0;
  }

  /**
   * Whether the process may still exit again.
   *
   * @throws AssertionError if it has exited too often since {@link #beginCounting}
   */
  boolean isUndecided(boolean isUp) {
    if (lastCause != null && exits >= EXITS_MAX) {
      throw new AssertionError(
          "process %s is in a crash loop: it has exited %d times in a healthy cluster, last %d ms after its start, with %s"
              .formatted(process, exits, lastUptime.toMillis(), lastCause),
          lastCause);
    }
    if (isUp && uptime().compareTo(lastUptime.plus(lastUptime.dividedBy(4)).plus(MARGIN)) > 0) {
      lastCause = null;
    }
    return lastCause != null;
  }
}
