package io.replistore.core.internal.recipes.job.ownership;

import io.replistore.api.error.StoreException;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.time.Backoff;
import io.replistore.core.internal.recipes.job.ownership.Fitness.Defect;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps this instance out of an election or group while it cannot work and another instance has
 * joined. If all are unfit, one stays, because a job that may fail is better than none. The state
 * belongs to the host's loop.
 */
final class Standby {
  private static final Log log = Slf4jLog.of(Standby.class);

  private static final Duration POLL = Duration.ofSeconds(1);

  /** How long the other instances get the jobs after a run has timed out here. */
  private static final Duration TIMEOUT_PENALTY = Duration.ofMinutes(1);

  private final Ownership ownership;
  private final JobHost host;
  private final List<Runnable> interrupts = new ArrayList<>();
  private int penalties;
  private boolean isPolling;
  private boolean isClosed;

  /** When the runs of a broken instance are interrupted. It belongs to the one poll in progress. */
  private @Nullable Long evictAtNanos;

  Standby(Ownership ownership, JobHost host) {
    this.ownership = ownership;
    this.host = host;
  }

  /**
   * Calls {@code interrupt} after the next decision, or the freed thread would start another run.
   */
  void onTimeout(Runnable interrupt) {
    interrupts.add(interrupt);
    penalties++;
    host.after(TIMEOUT_PENALTY, () -> penalties--);
    check();
  }

  /** Polls until this instance is fit and has joined again. */
  void check() {
    boolean isFit = defect() == null;
    if (isPolling || isClosed || (isFit && !ownership.isSuspended() && !ownership.isPaused())) {
      return;
    }
    isPolling = true;
    if (isFit) {
      decide(null, 0);
    } else {
      host.offload(this::countCandidates);
    }
  }

  private void countCandidates() {
    try {
      long candidates =
          host.store()
              .kv()
              .range(ownership.scope().candidates(), o -> o.serializable().countOnly())
              .count();
      host.post(() -> decide(defect(), candidates));
    } catch (RuntimeException e) {
      log.debug("cannot count the instances {}", ownership.scope(), e);
      host.post(() -> execute(() -> {}));
    }
  }

  void close() {
    isClosed = true;
  }

  private void checkAgain() {
    isPolling = false;
    check();
  }

  /** A leadership without scheduled jobs may serve requests, so it stays. */
  private @Nullable Defect defect() {
    Defect general = ownership.hasSchedules() ? host.fitness().defect() : null;
    if (general != null) {
      return general;
    }
    if (penalties > 0) {
      return Defect.TIMED_OUT;
    }
    return ownership.hasFailingJob() ? Defect.FAILING : null;
  }

  /** One step of the loop, so that a failing job begins its backoff whenever it is given up. */
  private void decide(@Nullable Defect defect, long candidates) {
    Runnable change;
    if (ownership.isSuspended()) {
      change = defect == null || candidates == 0 ? this::resume : () -> {};
    } else if (defect == null || candidates <= 1) {
      change = () -> ownership.setPaused(false);
    } else if (mayLeave(defect)) {
      if (defect == Defect.FAILING) {
        ownership.onSteppedBack();
      }
      change = () -> suspend(defect);
    } else {
      change = () -> {};
    }
    execute(() -> {
      change.run();
      evictIfDue(defect);
    });
  }

  /** Joining and leaving may wait for a lock, so they run outside the loop. */
  private void execute(Runnable change) {
    List<Runnable> due = List.copyOf(interrupts);
    interrupts.clear();
    host.offload(() -> {
      try {
        change.run();
      } catch (StoreException e) {
        log.debug("cannot join again {}", ownership.scope(), e);
      } finally {
        due.forEach(Runnable::run);
        // The jitter separates unfit instances that leave and join at the same time.
        host.after(Backoff.jittered(POLL), this::checkAgain);
      }
    });
  }

  /**
   * Leaving cannot be undone, and stops all jobs of an election until its longest run has returned.
   * So a leader first only pauses its schedules, in case the defect ends before that run.
   */
  private boolean mayLeave(Defect defect) {
    if (ownership.scope().kind() != JobKind.LEADER) {
      return true;
    }
    boolean isIdle = !ownership.hasSoundRuns();
    // One failing job must not stop the others during a long run.
    ownership.setPaused(isIdle || defect != Defect.FAILING);
    return isIdle;
  }

  private void resume() {
    if (ownership.resume()) {
      log.info("this instance takes jobs again {}", ownership.scope());
    }
  }

  private void suspend(Defect defect) {
    if (ownership.suspend()) {
      log.warn(
          "handing jobs over to another instance {} reason=\"{}\"", ownership.scope(), defect.text);
    }
  }

  private void evictIfDue(@Nullable Defect defect) {
    if (defect != Defect.BROKEN || !(ownership.isPaused() || ownership.isSuspended())) {
      evictAtNanos = null;
    } else if (evictAtNanos == null) {
      evictAtNanos = host.nanos() + JobShutdown.STOP_TIMEOUT.toNanos();
    } else if (host.nanos() - evictAtNanos >= 0) {
      suspend(defect);
      ownership.evictRuns(defect.text);
    }
  }
}
