package io.replistore.core.recipes.job.schedule;

import io.replistore.api.admin.JobSummary;
import io.replistore.core.recipes.job.JobRecord;
import io.replistore.core.recipes.job.LastRun;
import io.replistore.core.recipes.job.Times;
import io.replistore.core.recipes.job.ownership.Hold;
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

  volatile JobRecord record;
  NextRun plan;

  /** The last run according to the store. */
  @Nullable LastRun storedRun;

  /** Whether the next checkpoint must write the record. */
  boolean isDirty;

  /** Whether the store knows this owner, so that its crash cannot look like a hand-over. */
  boolean isAdopted;

  /** Whether the plan is with the scheduler. */
  boolean isDispatched;

  /** The dispatched runs that have not returned. Asynchronous methods can have several. */
  int openRuns;

  /** Whether a rerun is dispatched or running, which regular runs wait for. */
  boolean isRerunning;

  Instant lastDispatched = Times.NEVER;

  /** The downtime before this tenure, until it is decided which of its runs are made. */
  @Nullable Downtime downtime;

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
    this.plan = plan;
    this.storedRun = record.last();
  }

  /**
   * Whether a later run has started before the one that was {@code due}, as overlapping runs can.
   */
  boolean isOvertaken(Instant due) {
    LastRun last = record.last();
    return due.isBefore(lastDispatched) && last != null && due.isBefore(last.due());
  }
}
