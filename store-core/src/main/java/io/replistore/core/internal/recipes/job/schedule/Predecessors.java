package io.replistore.core.internal.recipes.job.schedule;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.core.internal.recipes.job.JobKeys;
import io.replistore.core.internal.recipes.job.JobRecord;
import io.replistore.core.internal.recipes.job.LastRun;
import io.replistore.core.internal.recipes.job.StoredJob;
import io.replistore.core.internal.recipes.job.Times;
import io.replistore.core.internal.recipes.job.ownership.Hold;
import io.replistore.core.internal.recipes.job.ownership.OtherOwners;
import io.replistore.core.internal.recipes.job.ownership.Ownership;
import io.replistore.core.internal.recipes.session.RecipeKeys;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What the store says about the previous owners of a job, read once for all new holds. */
final class Predecessors {
  /** A restore advances the revision by more than this, also that of etcd if done as advised. */
  private static final long RESTORE_REVISIONS_MIN = 1_000_000_000;

  private final String id;
  private final RecipeKeys keys;
  private final Ownership ownership;
  private final Map<Bytes, KeyValue> records = new HashMap<>();
  private final Map<Integer, OtherOwners.Predecessor> seen = new HashMap<>();
  private final Map<String, InstanceStates.State> states = new HashMap<>();

  /** The records whose last run has crashed. */
  private final List<JobRecord> crashed = new ArrayList<>();

  private final Instant acquired;
  private Map<Integer, JobRecord> current = Map.of();
  private boolean isRead;

  /** Every release with plain jobs records them, even on an instance that has yet to declare it. */
  private boolean isAlwaysRecorded;

  private boolean wasSwitchedOffHere;

  Predecessors(
      String id, RecipeKeys keys, Ownership ownership, List<Hold> holds, Instant acquired) {
    this.id = id;
    this.keys = keys;
    this.ownership = ownership;
    this.acquired = acquired;
    for (Hold hold : holds) {
      ownership.others().of(hold.number()).ifPresent(owner -> seen.put(hold.number(), owner));
    }
  }

  /** Blocks. The result is final, because the guards of the previous owners no longer hold. */
  void read(JobStore store) {
    store.store().kv().stream(keys.all()).forEach(record -> records.put(record.key(), record));
    seen.values().forEach(owner -> states.computeIfAbsent(owner.name(), store.instances()::read));
    wasSwitchedOffHere = store.instances().wasSwitchedOff(id);
    current = StoredJob.of(records.values().stream()).records();
    for (JobRecord record : current.values()) {
      LastRun last = record.last();
      if (last != null && record.crashesAt(last.due()) > 0) {
        crashed.add(record);
      }
    }
    isAlwaysRecorded = store.isPlain();
    isRead = true;
  }

  /**
   * Whether the run that was {@code due} must be left to an operator: it has crashed in all its
   * {@code attempts} for this partition, or for two others, and so would for all.
   */
  boolean isFatal(JobRecord own, Instant due, int attempts) {
    return own.crashesAt(due) >= attempts
        || crashed.stream().filter(one -> one.crashesAt(due) >= attempts).count() >= 2;
  }

  long revisionOf(Hold hold) {
    return stored(hold).map(key -> key.modRevision().value()).orElse(isRead ? 0 : Long.MAX_VALUE);
  }

  private Optional<KeyValue> stored(Hold hold) {
    return Optional.ofNullable(records.get(JobKeys.record(keys, hold.number())));
  }

  /**
   * @param former this instance's previous tenure of the partition
   * @param started when the job was scheduled on this instance
   * @param sampling the time between two records of a frequent job; otherwise zero
   */
  Takeover takeover(
      Hold hold,
      @Nullable PartitionSchedule former,
      Instant started,
      Duration sampling,
      Instant now) {
    JobRecord record = current.get(hold.number());
    Duration lag = record == null || record.isReleased() ? Duration.ZERO : sampling;
    OtherOwners.Predecessor other = seen.get(hold.number());
    Instant scheduled = Times.min(started, now);
    Instant waitingSince = acquired.minus(ownership.host().undecidedWait());
    Instant vacant = Times.max(scheduled, waitingSince);
    if (other != null) {
      vacant = Times.max(vacant, acquired.minus(other.goneFor()));
    }
    long lastToken = record != null ? record.token() : other != null ? other.token() : -1;
    boolean isOwnRecord = false;
    if (former != null && lastToken <= former.record().token()) {
      record = former.record(); // It has what an outage kept from the store.
      isOwnRecord = true;
      lag = Duration.ZERO;
    }
    Duration released = record != null && record.isReleased() ? ageOf(record, other, now) : null;
    boolean followsDowntime =
        record != null
            && !stoodBy(released != null ? released : Duration.between(record.next(), now));
    // A job that is scheduled again, as after a refresh of its bean, finds a record of this hold.
    boolean isFirstTenure = former == null && lastToken != hold.fenced().token().value();
    Takeover.From from = Takeover.From.RECORDING;
    if (other != null
        && !isAlwaysRecorded
        && (record == null || record.token() < other.token())
        && stateOf(other).recordingUntil() < other.token()) {
      from = Takeover.From.UNRECORDED;
    } else if (released != null && ownership.hasRestartedWithin(released)) {
      from = Takeover.From.PAUSE;
    } else if (isFirstTenure && ownership.others().isEmpty()) {
      from = Takeover.From.STARTUP;
    }
    Instant switchedOffUntil = wasSwitchedOffHere ? scheduled : Instant.EPOCH;
    if (other != null && stateOf(other).isSwitchedOff(id)) {
      switchedOffUntil = Times.max(switchedOffUntil, now.minus(other.goneFor()));
    }
    boolean isNextUnstarted =
        record != null && sampling.isZero() && isUnstarted(record, isOwnRecord, hold, other);
    return new Takeover(
        record, from, vacant, followsDowntime, isNextUnstarted, switchedOffUntil, lag, now);
  }

  /**
   * An owner records a start before it calls the job. But it calls the job anyway when it has tried
   * that for too long, and a restore loses records.
   */
  private boolean isUnstarted(
      JobRecord record, boolean isOwnRecord, Hold hold, OtherOwners.@Nullable Predecessor other) {
    if (hold.fenced().token().value() - revisionOf(hold) >= RESTORE_REVISIONS_MIN) {
      return false;
    }
    Instant givenUp = record.next().plus(RecordWriter.RETRY_TIMEOUT);
    if (other != null && other.token() >= record.token()) {
      return acquired.minus(other.goneFor()).isBefore(givenUp);
    }
    // That owner's end was not observed, but a short session ends before the retries do.
    return isOwnRecord
        || acquired.isBefore(givenUp)
        || ownership.host().sessionTtl().compareTo(RecordWriter.RETRY_TIMEOUT) <= 0;
  }

  /** The time since a release. Clocks decide only if that owner was not observed. */
  private static Duration ageOf(
      JobRecord released, OtherOwners.@Nullable Predecessor other, Instant now) {
    return other != null && other.token() == released.token()
        ? other.goneFor()
        : Duration.between(released.updated(), now);
  }

  /** Whether this instance could take over that long {@code ago}. */
  private boolean stoodBy(Duration ago) {
    return ago.compareTo(ownership.joinedFor()) <= 0
        && ago.compareTo(ownership.host().undecidedWait()) <= 0;
  }

  private InstanceStates.State stateOf(OtherOwners.Predecessor owner) {
    return states.getOrDefault(owner.name(), InstanceStates.State.UNKNOWN);
  }
}
