package io.replistore.core.internal.recipes.partition;

import io.replistore.core.internal.common.time.Backoff;
import io.replistore.core.internal.recipes.runtime.BlockedRecipes;
import io.replistore.core.internal.recipes.runtime.FailureStreak;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * How many partitions a seat can work on, judged by the failures of {@code onAssigned}. One that
 * keeps failing limits the seat to those that work. After a backoff the limit is raised for a
 * trial, and it ends when one more partition has started. Confined to the participant's loop.
 */
final class Capacity {
  private final Ownership.Context context;
  private final Ticker ticker;
  private final BlockedRecipes.Status status;
  private final Map<Integer, Failures> failures = new HashMap<>();

  /** A trial may take a partition from a healthy participant, so trials become rare. */
  private final Backoff trials = FailureStreak.trials();

  private @Nullable Limit limit;

  /** The consecutive failures of one partition. */
  private static final class Failures {
    final Backoff backoff = new Backoff();
    final FailureStreak streak = new FailureStreak();
    @Nullable Pause pause;
  }

  /**
   * @param working how many partitions worked when it was set
   */
  private record Limit(int working, Pause untilTrial, String reason) {}

  /** Wakes the participant when it is over. */
  private final class Pause {
    private volatile boolean isOver;
    private final Ticker.Timer timer;

    Pause(Duration duration) {
      timer =
          ticker.schedule(
              duration,
              () -> {
                isOver = true;
                context.wake().run();
              });
    }
  }

  Capacity(Ownership.Context context, Ticker ticker, BlockedRecipes.Status status) {
    this.context = context;
    this.ticker = ticker;
    this.status = status;
  }

  /** The most partitions that the seat should get. */
  int limit() {
    if (limit == null) {
      return Shares.UNLIMITED;
    }
    // A seat that has little working takes little from the others for its trial.
    return limit.untilTrial.isOver ? 2 * limit.working + 1 : limit.working;
  }

  boolean hasFailed(int partition) {
    return failures.containsKey(partition);
  }

  boolean isPaused(int partition) {
    Failures failed = failures.get(partition);
    return failed != null && failed.pause != null && !failed.pause.isOver;
  }

  void onStarted(int partition) {
    failures.remove(partition);
  }

  /**
   * @param working how many partitions the seat owns that have not failed
   */
  void onFailed(int partition, Throwable cause, int working) {
    Failures failed = failures.computeIfAbsent(partition, any -> new Failures());
    failed.pause = new Pause(failed.backoff.next());
    failed.streak.onFailure(cause);
    if (failed.streak.keepsFailing()) {
      Pause untilTrial =
          limit == null || limit.untilTrial.isOver ? new Pause(trials.next()) : limit.untilTrial;
      String reason =
          "onAssigned keeps failing for partition " + partition + ": " + failed.streak.cause();
      limit = new Limit(working, untilTrial, reason);
    }
  }

  /**
   * Ends the limit if the seat has exceeded it, and reports to health.
   *
   * @param started how many of its partitions {@linkplain Ownership#hasStarted have started}
   * @param share how many it would own at least if no participant had a limit
   */
  void review(int started, int share, IntPredicate isFree) {
    if (limit != null && started > limit.working) {
      limit.untilTrial.timer.cancel();
      limit = null;
    }
    if (limit == null && started >= Math.max(1, share)) {
      trials.reset();
    }
    if (limit == null) {
      status.onWorking();
    } else if (started < share || failures.keySet().stream().anyMatch(isFree::test)) {
      status.onBlocked(limit.reason);
    } else if (limit.untilTrial.isOver) {
      status.onWorking(); // It has its share, and another participant works on the rest.
    }
  }

  void close() {
    status.close();
    if (limit != null) {
      limit.untilTrial.timer.cancel();
    }
    for (Failures failed : failures.values()) {
      if (failed.pause != null) {
        failed.pause.timer.cancel();
      }
    }
  }
}
