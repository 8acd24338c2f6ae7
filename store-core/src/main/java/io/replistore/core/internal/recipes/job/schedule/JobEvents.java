package io.replistore.core.internal.recipes.job.schedule;

import io.replistore.api.error.StoreException;
import io.replistore.api.internal.Log;
import io.replistore.api.internal.MessageText;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.time.LogThrottle;
import io.replistore.core.internal.recipes.job.ownership.JobHost;
import io.replistore.core.internal.recipes.job.ownership.JobScope;
import io.replistore.core.internal.recipes.runtime.BlockedRecipes;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Counts and logs what happens to one job on this instance. Any thread may read it. */
public final class JobEvents {
  private static final Log log = Slf4jLog.of(JobEvents.class);

  /** A scheduler also rejects runs while the context closes, which needs no attention. */
  private static final Duration REJECTION_GRACE = Duration.ofMinutes(1);

  /** Two layouts meet in each deployment that changes the partitions. */
  private static final Duration LAYOUT_GRACE = Duration.ofMinutes(5);

  /** What became of a run that was due. */
  public enum Count {
    RAN,
    FAILED,
    SKIPPED,
    MISSED
  }

  private final String job;
  private final Map<Count, Long> counts = new ConcurrentHashMap<>();
  private final JobHost host;
  private final BlockedRecipes.Status status;
  private final LogThrottle missedLog;
  private NextRun.@Nullable Missed unlogged;
  private String missedReason = "";
  private @Nullable Long rejectedSinceNanos;
  private @Nullable Long waitingSinceNanos;
  private volatile boolean isRejected;
  private volatile boolean isWaiting;
  private volatile boolean hasEnded;
  private volatile @Nullable String problem;
  private volatile @Nullable String failure;

  JobEvents(String name, JobScope scope, JobHost host) {
    this.host = host;
    this.status = host.newStatus("the job", name);
    this.missedLog = new LogThrottle(host::nanos, Duration.ofSeconds(10));
    this.job = "job=" + MessageText.line(name, 300) + " " + scope;
  }

  public long count(Count what) {
    return counts.getOrDefault(what, 0L);
  }

  /** Why the runs are not started, keep failing, or are not recorded. */
  public Optional<String> problem() {
    if (hasEnded) {
      return Optional.of("has ended, because the scheduler's error handler threw");
    }
    return Stream.of(
            isRejected ? "is rejected by its scheduler" : null,
            isWaiting
                ? "waits until the instances that schedule it with other partitions have stopped"
                : null,
            failure,
            problem)
        .filter(Objects::nonNull)
        .findFirst();
  }

  /** Whether nothing is left to log, and there is no problem whose end must be reported. */
  boolean isSettled() {
    return unlogged == null && problem().isEmpty();
  }

  /** Passes the {@link #problem} on to the store's health. */
  void report() {
    problem().ifPresentOrElse(text -> status.onBlocked("it " + text), status::onWorking);
  }

  /** The job was cancelled. One that has ended by itself stays in health until then. */
  void close() {
    status.close();
  }

  /** Null once the job no longer keeps failing. */
  void onFailing(@Nullable String cause) {
    failure = cause == null ? null : "keeps failing on this instance: " + cause;
  }

  void onOutOfAttempts(Instant due, int attempts) {
    log.warn(
        "a run is not repeated, because it may be what kills its instances; rerun it once that is"
            + " fixed {} due={} attempts={}",
        job,
        due,
        attempts);
  }

  void onEnded(Throwable cause) {
    hasEnded = true;
    report();
    log.warn(
        "a job has ended on this instance, because the scheduler's error handler threw {}",
        job,
        cause);
  }

  void onRejected() {
    if (rejectedSinceNanos == null) {
      rejectedSinceNanos = host.nanos();
    } else if (!isRejected && host.nanos() - rejectedSinceNanos > REJECTION_GRACE.toNanos()) {
      isRejected = true;
      log.warn("a job does not run, because its scheduler has been shut down or is full {}", job);
    }
  }

  /** The scheduler has accepted a run, or there is none to submit. */
  void onAccepted() {
    rejectedSinceNanos = null;
    isRejected = false;
  }

  /** Whether this instance has a hold, but the job runs in another {@link Layout}. */
  void onLayoutTaken(boolean isTaken) {
    if (!isTaken) {
      waitingSinceNanos = null;
      isWaiting = false;
    } else if (waitingSinceNanos == null) {
      waitingSinceNanos = host.nanos();
      log.info("a job waits for the instances that schedule it with other partitions {}", job);
    } else {
      isWaiting = host.nanos() - waitingSinceNanos > LAYOUT_GRACE.toNanos();
    }
  }

  void add(Count what) {
    counts.merge(what, 1L, Long::sum);
  }

  void onMissed(NextRun.Missed missed, String reason) {
    counts.merge(Count.MISSED, (long) missed.count(), Long::sum);
    unlogged =
        unlogged == null
            ? missed
            : new NextRun.Missed(unlogged.count() + missed.count(), missed.dueTimes());
    missedReason = reason;
  }

  /** One line for all partitions. */
  void logMissed() {
    if (unlogged != null && missedLog.isDue()) {
      log.warn(
          "a job has missed runs {} runs={} lastDue={} reason=\"{}\"",
          job,
          unlogged.count(),
          unlogged.latest(),
          missedReason);
      unlogged = null;
    }
  }

  void onCatchingUp(int runs) {
    log.info("catching up on a missed or interrupted run {} runs={}", job, runs);
  }

  void onRerun(Instant due, int calls) {
    log.info("repeated a run on request {} due={} calls={}", job, due, calls);
  }

  void onRecordFromFuture(Instant updated) {
    log.warn(
        "a job's record is from the future; synchronize the clocks, or ticks can repeat {} written={}",
        job,
        updated);
  }

  void onUnrecorded(Throwable cause) {
    String reason = MessageText.line(StoreException.describe(cause), 300);
    if (problem == null) {
      log.warn(
          "cannot record the runs of a job, so its next owner may miss or repeat one {} reason=\"{}\"",
          job,
          reason);
    }
    problem = "cannot record its runs: " + reason;
  }

  /** A record was written, or there is none to write. */
  void onRecorded() {
    problem = null;
  }
}
