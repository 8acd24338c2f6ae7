package io.replistore.core.internal.recipes.job.ownership;

import io.replistore.api.cluster.Subscription;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Notices that a wall clock was set, with one timer for all jobs of a host. Their own timers follow
 * the monotonic clock. The state belongs to the host's loop.
 */
final class ClockWatch {
  /** Less than the second from which a job takes a difference for a jump instead of drift. */
  private static final Duration TOLERANCE = Duration.ofMillis(250);

  private final JobHost host;

  /** Usually one. Under Spring, each scheduler can have its own. */
  private final List<Watched> clocks = new ArrayList<>();

  private boolean isScheduled;

  ClockWatch(JobHost host) {
    this.host = host;
  }

  /** Calls {@code onSet}, which must only post, whenever {@code clock} was set or has drifted. */
  Subscription add(InstantSource clock, Runnable onSet) {
    Watched watched = watched(clock);
    watched.check(); // Otherwise a second jump could hide the one that the caller has seen.
    watched.listeners.add(onSet);
    schedule();
    return () -> watched.listeners.remove(onSet);
  }

  private Watched watched(InstantSource clock) {
    for (Watched known : clocks) {
      if (known.clock.equals(clock)) {
        return known;
      }
    }
    Watched added = new Watched(clock);
    clocks.add(added);
    return added;
  }

  private void schedule() {
    if (!isScheduled && !clocks.isEmpty()) {
      isScheduled = true;
      host.after(JobHost.CLOCK_CHECK, this::checkAll);
    }
  }

  private void checkAll() {
    isScheduled = false;
    clocks.removeIf(watched -> watched.listeners.isEmpty());
    schedule();
    // Each in a task of its own, because the application's clock may throw.
    clocks.forEach(watched -> host.post(watched::check));
  }

  private final class Watched {
    final InstantSource clock;
    final Set<Runnable> listeners = new LinkedHashSet<>();

    /** What the clock showed at the monotonic time zero, as of the last notification. */
    private Instant origin;

    Watched(InstantSource clock) {
      this.clock = clock;
      this.origin = readOrigin();
    }

    private Instant readOrigin() {
      return clock.instant().minusNanos(host.nanos());
    }

    void check() {
      Instant current = readOrigin();
      if (Duration.between(origin, current).abs().compareTo(TOLERANCE) > 0) {
        origin = current;
        List.copyOf(listeners).forEach(Runnable::run);
      }
    }
  }
}
