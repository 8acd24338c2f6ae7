package io.replistore.core.internal.recipes.job.schedule;

import io.replistore.api.cluster.Subscription;
import io.replistore.core.internal.common.util.Nanos;
import io.replistore.core.internal.common.util.Upkeep;
import io.replistore.core.internal.recipes.job.ownership.JobHost;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The timer of a {@link JobRunner}'s next step. While anything is in progress, steps are a few
 * seconds apart. Otherwise the job rests until shortly before its next due time.
 */
final class StepTimer {
  /** The longest time between two steps, unless the job rests. */
  static final Duration SLEEP_MAX = JobHost.CLOCK_CHECK;

  /** A rest ends one step before the due time, so a shorter one would save nothing. */
  static final Duration REST_MIN = SLEEP_MAX.multipliedBy(2);

  private final JobHost host;
  private final InstantSource clock;
  private final RerunRequests reruns;
  private final Runnable step;
  private final Runnable postStep;

  private Subscription timer = () -> {};

  /** Until when a step finds nothing to do; null if something is in progress. */
  private volatile @Nullable Instant restsUntil;

  /** {@code step} is called on the host's loop, and {@code postStep} on any thread. */
  StepTimer(
      JobHost host, InstantSource clock, RerunRequests reruns, Runnable step, Runnable postStep) {
    this.host = host;
    this.clock = clock;
    this.reruns = reruns;
    this.step = step;
    this.postStep = postStep;
  }

  /** Cancels the timer, and ends a rest. */
  void cancel() {
    timer.close();
    restsUntil = null;
  }

  /** Makes the next {@link #schedule} begin a rest. */
  void allowRestUntil(Instant due) {
    restsUntil = due;
  }

  /** Ends a rest. Any thread. */
  void wake() {
    if (host.threads().isInline()) {
      restsUntil = null; // The job has kept its steps.
    } else {
      postStep.run();
    }
  }

  /** Runs {@code task} after {@code delay} in place of a step. */
  void runInstead(Duration delay, Runnable task) {
    timer = host.after(delay, task);
  }

  /**
   * A resting job leaves the wall clock to its host. Without threads there is no wake-up to save,
   * so it keeps its own steps, whose times a test can observe, and a manual clock omits them.
   */
  void schedule(Duration sleep) {
    Instant until = restsUntil;
    if (until != null && host.threads().isInline()) {
      timer = host.poll(SLEEP_MAX, this::idleUntilNanos, step);
      return;
    }
    // First, because beginning a rest calls the application's clock, which may throw.
    timer = host.after(sleep, step);
    if (until != null) {
      restUntil(until.minus(SLEEP_MAX));
    }
  }

  private void restUntil(Instant time) {
    Subscription next = timer;
    Subscription rest = host.sleepUntil(clock, time, postStep);
    timer = both(next, rest);
    Optional<Subscription> watch = reruns.watch(postStep);
    if (watch.isPresent()) {
      next.close();
      timer = both(rest, watch.get());
    }
  }

  private static Subscription both(Subscription first, Subscription second) {
    return () -> {
      first.close();
      second.close();
    };
  }

  private long idleUntilNanos() {
    Instant until = restsUntil;
    return until == null || !reruns.isUpToDate()
        ? Upkeep.BUSY
        : Nanos.plus(host.nanos(), Nanos.of(Duration.between(clock.instant(), until)));
  }
}
