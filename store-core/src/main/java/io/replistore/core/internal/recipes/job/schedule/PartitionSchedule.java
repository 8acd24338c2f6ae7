package io.replistore.core.internal.recipes.job.schedule;

import io.replistore.api.admin.JobSummary;
import io.replistore.core.internal.recipes.job.JobRecord;
import io.replistore.core.internal.recipes.job.LastRun;
import io.replistore.core.internal.recipes.job.Times;
import io.replistore.core.internal.recipes.job.ownership.Hold;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A job under one hold. It belongs to the host's loop, but any thread may read the record. */
final class PartitionSchedule {
  final Hold hold;

  /** The revision of the record that was found; later ones are this owner's. */
  final long foundRevision;

  /** When this instance took the job over. */
  final Instant since;

  private volatile JobRecord record;
  private NextRun plan;

  /** The last run that the store is known to have. */
  private @Nullable LastRun storedRun;

  /** The previous record, if the last change was the start of a run. */
  private @Nullable JobRecord beforeStart;

  private long writes;

  /** The value of {@link #writes} when the stored record was last deleted or kept as outdated. */
  private long outdatedAt = -1;

  private boolean isDirty;
  private boolean isAdopted;
  private boolean isDispatched;

  /** The dispatched runs that have not returned. Asynchronous methods can have several. */
  private int openRuns;

  private boolean isRerunning;
  private Instant lastDispatched = Times.NEVER;
  private @Nullable Downtime downtime;

  /** The time from the release of {@code found} until {@code end}. */
  record Downtime(JobRecord found, Instant end) {
    boolean hasRunIn(JobRecord current) {
      return !Objects.equals(current.last(), found.last());
    }

    boolean hasEndedRunIn(JobRecord current) {
      LastRun last = current.last();
      return last != null
          && hasRunIn(current)
          && last.end() != null
          && last.outcome() != JobSummary.Outcome.INTERRUPTED;
    }

    /**
     * Releases {@code current} as the earlier owner did, so that the next one finds this downtime
     * too.
     */
    JobRecord passOn(JobRecord current) {
      return current
          .adopted(found.token(), current.partitions(), found.updated())
          .released(found.updated());
    }
  }

  PartitionSchedule(Hold hold, long foundRevision, JobRecord record, NextRun plan) {
    this.hold = hold;
    this.foundRevision = foundRevision;
    this.since = record.updated();
    this.record = record;
    this.storedRun = record.last();
    this.plan = plan;
  }

  JobRecord record() {
    return record;
  }

  NextRun plan() {
    return plan;
  }

  /** Whether the next checkpoint must write the record. */
  boolean isDirty() {
    return isDirty;
  }

  boolean isAdopted() {
    return isAdopted;
  }

  boolean hasOpenRuns() {
    return openRuns > 0;
  }

  /** Whether a rerun is dispatched or running, which regular runs wait for. */
  boolean isRerunning() {
    return isRerunning;
  }

  /** The downtime before this tenure, until it is decided which of its runs are made. */
  @Nullable Downtime downtime() {
    return downtime;
  }

  void changed(JobRecord next) {
    record = next;
    beforeStart = null;
    isDirty = true;
  }

  void started(JobRecord next) {
    JobRecord before = record;
    changed(next);
    beforeStart = before;
  }

  /**
   * Forgets the start of a call that was never made, if the hold is lost. The next tenure of this
   * instance then owes that run, as another instance would.
   */
  boolean undoStart(Instant due) {
    if (beforeStart == null || hold.isHeld() || !record.isLastDueAt(due)) {
      return false;
    }
    changed(beforeStart);
    return true;
  }

  void writeRequested() {
    isDirty = false;
  }

  void written(JobRecord stored) {
    storedRun = stored.last();
    writes++;
  }

  /** How many records the store has accepted. */
  long writes() {
    return writes;
  }

  /** Whether the stored record omits a run, and has yet to be considered for deletion. */
  boolean isOutdatedInStore() {
    return outdatedAt != writes && !Objects.equals(storedRun, record.last());
  }

  void outdatedHandled(long writesBefore) {
    outdatedAt = writesBefore;
  }

  void writeFailed() {
    isDirty = true;
  }

  /** The store knows this owner, so that its crash cannot look like a hand-over. */
  void adopted() {
    isAdopted = true;
  }

  void downtimeFound(JobRecord found, Instant end) {
    downtime = new Downtime(found, end);
  }

  void downtimeSettled() {
    downtime = null;
  }

  void planned(NextRun next) {
    plan = next;
  }

  /** The scheduler has accepted the planned run. */
  void dispatched() {
    isDispatched = true;
    lastDispatched = plan.due();
    openRuns++;
  }

  /** The dispatched run was interrupted, and {@code repetition} replaces what would follow it. */
  void interrupted(NextRun repetition) {
    plan = repetition;
    isDispatched = false;
  }

  /** The scheduler can take the next run. Returns whether that run has yet to be planned. */
  boolean schedulerFreed() {
    boolean needsPlan = isDispatched;
    isDispatched = false;
    return needsPlan;
  }

  /** A dispatched run has returned, or will never be executed. */
  void ended() {
    openRuns--;
  }

  void rerunDispatched() {
    isRerunning = true;
  }

  void rerunEnded() {
    isRerunning = false;
  }

  /**
   * Whether a later run has started before the one that was {@code due}, as overlapping runs can.
   */
  boolean isOvertaken(Instant due) {
    LastRun last = record.last();
    return due.isBefore(lastDispatched) && last != null && due.isBefore(last.due());
  }
}
