package io.replistore.core.internal.recipes.job.schedule;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.core.internal.recipes.job.Failures;
import io.replistore.core.internal.recipes.job.JobKeys;
import io.replistore.core.internal.recipes.job.JobRecord;
import io.replistore.core.internal.recipes.job.LastRun;
import io.replistore.core.internal.recipes.job.RerunRequest;
import io.replistore.core.internal.recipes.job.StoredJob;
import io.replistore.core.internal.recipes.job.Times;
import io.replistore.core.internal.recipes.job.ownership.Hold;
import io.replistore.core.internal.recipes.job.ownership.JobHost;
import io.replistore.core.internal.recipes.job.ownership.JobScope;
import io.replistore.core.internal.recipes.session.RecipeKeys;
import io.replistore.core.internal.recipes.session.RecipeKind;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How a job is divided: not at all, or into so many partitions. The job runs in one layout at a
 * time, that of its latest record. When no instance has that layout any more, an owner in another
 * one merges the records into the job's origin, from which each of its partitions starts.
 *
 * <p>A group keeps different counts apart by itself. A plain job's election and its group know
 * nothing of each other, so each is the other's rival, and waits for it here. The exception is two
 * jobs with one name that run side by side, as release 0.6.0 allows. Thread-safe.
 */
final class Layout {
  /** A layout that is this overdue while the other one runs has been replaced by it. */
  private static final Duration REPLACED_AFTER = Duration.ofDays(1);

  private final JobHost host;
  private final JobScope scope;
  private final RecipeKeys keys;
  private final Cadence cadence;

  /** Null under Spring, where another annotation makes another job. */
  private final @Nullable Rival rival;

  private record Rival(JobScope scope, String id) {
    RecipeKeys keys() {
      return RecipeKind.JOB.keys(id);
    }
  }

  /** The keys of a job's directory, as of one read. */
  private record Directory(RecipeKeys keys, List<KeyValue> stored, StoredJob job) {
    /** Tokens would mislead: that of a leader can be older than a group that has come and gone. */
    long lastRecorded() {
      return job.records().isEmpty()
          ? 0
          : recordKeys().mapToLong(key -> key.modRevision().value()).max().orElse(0);
    }

    long firstRecorded() {
      return recordKeys()
          .mapToLong(key -> key.createRevision().value())
          .min()
          .orElse(Long.MAX_VALUE);
    }

    private Stream<KeyValue> recordKeys() {
      return stored.stream().filter(key -> JobKeys.isRecord(key.key().utf8()));
    }

    Instant latest(Function<JobRecord, Instant> time) {
      return job.records().values().stream().map(time).reduce(Instant.EPOCH, Times::max);
    }

    boolean isOwnedByOneOf(List<KeyValue> holds) {
      Set<Long> tokens = new HashSet<>();
      holds.forEach(hold -> tokens.add(hold.createRevision().value()));
      return job.records().values().stream()
          .anyMatch(record -> !record.isReleased() && tokens.contains(record.token()));
    }

    Compare isUnchanged() {
      return JobKeys.isUnchanged(keys.all(), stored);
    }
  }

  Layout(JobSetup setup, RecipeKeys keys, Cadence cadence) {
    this.host = setup.ownership().host();
    this.scope = setup.ownership().scope();
    this.keys = keys;
    this.cadence = cadence;
    JobScope other = scope.ofOtherKind();
    this.rival =
        setup.store().isPlain() ? new Rival(other, JobStore.idOf(other, setup.name())) : null;
  }

  /** Makes this the job's layout. Returns false while the rival has the job. Blocks. */
  boolean claim(List<Hold> holds) {
    // With any other than the oldest, two new layouts could each wait for the other.
    Hold hold =
        Collections.min(holds, Comparator.comparingLong(one -> one.fenced().token().value()));
    if (rival != null) {
      try {
        return claimFrom(rival, hold);
      } catch (NotPermittedException e) {
        // A client's role may cover only its own layout.
      }
    }
    return claimCount(read(keys), hold);
  }

  /** A concurrent claim moves data from each read to a later one, so the order matters. */
  private boolean claimFrom(Rival other, Hold hold) {
    List<KeyValue> holds = host.store().kv().stream(other.scope().holds()).toList();
    Directory theirs = read(other.keys());
    Directory own = read(keys);
    if (theirs.lastRecorded() > own.lastRecorded() && !coexist(own, theirs, holds)) {
      if (!holds.isEmpty()) {
        return false;
      }
      if (copyRequests(theirs.job(), own.job(), hold)) {
        return claimFrom(other, hold);
      }
      return inherit(
          theirs.job(),
          hold,
          List.of(
              Compare.notExists(other.scope().candidates()),
              theirs.isUnchanged(),
              own.isUnchanged()),
          List.of(Op.delete(other.keys().all())));
    }
    if (own.job().records().isEmpty()) {
      // A new job goes to the oldest hold.
      long token = hold.fenced().token().value();
      return holds.stream().allMatch(key -> key.createRevision().value() > token);
    }
    return claimCount(own, hold);
  }

  /**
   * Whether these are two jobs. A change of layout deletes the old directory before the new one has
   * a record, so it never leaves both owned, or one written while the other exists. Only the latter
   * shows after a hand-over or a restart.
   */
  private boolean coexist(Directory own, Directory theirs, List<KeyValue> theirHolds) {
    Instant expected = Times.max(own.latest(JobRecord::next), own.latest(JobRecord::updated));
    if (own.lastRecorded() > theirs.firstRecorded()
        && theirs.latest(JobRecord::updated).minus(REPLACED_AFTER).isBefore(expected)) {
      return true;
    }
    return !own.job().records().isEmpty()
        && theirs.isOwnedByOneOf(theirHolds)
        && own.isOwnedByOneOf(host.store().kv().stream(scope.holds()).toList());
  }

  /**
   * Copies the rerun requests that are still owed, and returns whether there were any to copy. Each
   * is a write of its own, because owners tell requests apart by their revisions.
   */
  private boolean copyRequests(StoredJob former, StoredJob own, Hold hold) {
    Map<Bytes, Long> copied = new HashMap<>();
    own.requests().forEach(request -> copied.put(request.key(), request.revision()));
    boolean isChanged = false;
    try {
      for (RerunRequest request : former.awaitedRequests()) {
        Bytes key = JobKeys.request(keys, request.due());
        if (copied.getOrDefault(key, 0L) < request.revision()) {
          isChanged |= copy(request, key, hold);
        }
      }
    } catch (NoSpaceException e) {
      // The job must run in a full store too, and the failures stay listed.
    }
    return isChanged;
  }

  private boolean copy(RerunRequest request, Bytes key, Hold hold) {
    return host.store()
        .txn()
        .when(
            hold.fenced().guard(),
            Compare.exists(request.key()),
            Compare.modRevision(key).isLessThan(request.revision()))
        .then(Op.put(key, Bytes.empty()))
        .commit()
        .succeeded();
  }

  /** The old records stay, because release 0.6.0 continues from them. */
  private boolean claimCount(Directory own, Hold hold) {
    return own.job().records().isEmpty()
        || own.job().count() == scope.count()
        || inherit(own.job(), hold, List.of(own.isUnchanged()), List.of());
  }

  private Directory read(RecipeKeys directory) {
    List<KeyValue> stored = host.store().kv().stream(directory.all()).toList();
    return new Directory(directory, stored, StoredJob.of(stored.stream()));
  }

  private boolean inherit(StoredJob former, Hold hold, List<Compare> conditions, List<Op> cleanup) {
    List<Compare> guarded = new ArrayList<>(conditions);
    guarded.add(hold.fenced().guard());
    List<Op> writes = new ArrayList<>(cleanup);
    writes.add(Op.put(JobKeys.origin(keys), merged(former, hold).encode()));
    try {
      return host.store().withReserve().txn().when(guarded).then(writes).commit().succeeded();
    } catch (NoSpaceException | NotPermittedException e) {
      return true; // The job runs without records too, and its first record reports the cause.
    }
  }

  /**
   * The work of an old partition may belong to any new one. So the job continues after the most
   * advanced partition, and what any partition has failed or omitted is listed for all.
   */
  private JobRecord merged(StoredJob former, Hold hold) {
    Collection<JobRecord> found = former.records().values();
    List<JobRecord> records =
        isOneTickUnfinished(found)
            ? List.copyOf(found)
            : found.stream().map(this::withoutCatchUp).toList();
    JobRecord ahead = Collections.max(records, Comparator.comparing(JobRecord::next));
    Instant behind = Collections.min(records, Comparator.comparing(JobRecord::next)).next();
    Failures failures =
        former
            .openFailures(records, ahead.failures().crashes())
            .withMissed(cadence.ticksBetween(behind, ahead.next()), host.name());
    return new JobRecord(
        ahead.sequence(),
        hold.fenced().token().value(),
        found.stream().allMatch(JobRecord::isReleased),
        Collections.max(found, Comparator.comparing(JobRecord::updated)).updated(),
        ahead.next(),
        ahead.created(),
        former.lastSuccess().orElse(null),
        scope.count(),
        failures,
        ahead.last());
  }

  /** Only then can catchUp repeat a tick for all partitions, and leave no other one unlisted. */
  private static boolean isOneTickUnfinished(Collection<JobRecord> records) {
    return records.stream().allMatch(JobRecord::isUnfinished)
        && records.stream().map(one -> Objects.requireNonNull(one.last()).due()).distinct().count()
            == 1;
  }

  /** Lists an unfinished run as failed. Repeating it would repeat the other partitions too. */
  private JobRecord withoutCatchUp(JobRecord record) {
    if (!record.isUnfinished()) {
      return record;
    }
    LastRun last = Objects.requireNonNull(record.last());
    Instant updated = record.updated();
    return record
        .adopted(record.token(), record.partitions(), updated)
        .withNext(Times.max(record.next(), cadence.following(last.due(), updated)), updated);
  }
}
