package io.replistore.core.internal.recipes.job.schedule;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.Log;
import io.replistore.api.internal.MessageText;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.kv.RangeResult;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.recipes.job.JobKeys;
import io.replistore.core.internal.recipes.job.JobRecord;
import io.replistore.core.internal.recipes.job.RerunRequest;
import io.replistore.core.internal.recipes.job.StoredJob;
import io.replistore.core.internal.recipes.job.Times;
import io.replistore.core.internal.recipes.job.ownership.JobHost;
import io.replistore.core.internal.recipes.job.ownership.JobKind;
import io.replistore.core.internal.recipes.job.ownership.JobScope;
import io.replistore.core.internal.recipes.job.ownership.JobShutdown;
import io.replistore.core.internal.recipes.runtime.RecipeStore;
import io.replistore.core.internal.recipes.session.RecipeKeys;
import io.replistore.core.internal.recipes.session.RecipeKind;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** The keys of the scheduled jobs in one store. Thread-safe. */
public final class JobStore {
  private static final Log log = Slf4jLog.of(JobStore.class);

  /** How overdue a record must be. Other applications, and a rollback, may have the job. */
  static final Duration RECORD_RETENTION = Duration.ofDays(30);

  private static final Duration FIRST_SWEEP = Duration.ofMinutes(1);
  private static final Duration SWEEP_INTERVAL = Duration.ofDays(1);

  /** A scrape must not hang with a client's endpoint. It then uses the previous read. */
  private static final Duration READ_WAIT = Duration.ofMillis(250);

  private final JobHost host;
  private final boolean isPlain;
  private final InstanceStates instances;

  /** The number of partitions of each job of this instance, by ID. */
  private final Map<String, Integer> declared = new ConcurrentHashMap<>();

  private volatile CompletableFuture<?> overdueRead = CompletableFuture.completedFuture(null);

  /** For the jobs of the Spring Boot starter. */
  public JobStore(JobHost host) {
    this(host, /* isPlain= */ false);
  }

  /** For plain jobs. Their host may have the same name as that of the starter. */
  public static JobStore plain(JobHost host) {
    return new JobStore(host, /* isPlain= */ true);
  }

  private JobStore(JobHost host, boolean isPlain) {
    this.isPlain = isPlain;
    this.host = host;
    this.instances = new InstanceStates(host, isPlain ? "plain" : "state");
    host.declare(declared.keySet());
    host.after(FIRST_SWEEP, () -> host.offload(this::maintain));
  }

  boolean isPlain() {
    return isPlain;
  }

  RecipeStore store() {
    return host.store();
  }

  public static String idOf(JobScope scope, String name) {
    return JobKeys.id(scope.kind() == JobKind.PARTITIONS, scope.name(), name);
  }

  /** The directory of a job's records, which this instance then never sweeps. */
  RecipeKeys declare(String id, int count) {
    declared.put(id, count);
    return RecipeKind.JOB.keys(id);
  }

  /** The job has ended on this instance, so its records may expire. */
  public void undeclare(String id) {
    declared.remove(id);
  }

  /** The revision of a read that has found no rerun request; empty if there is one. Blocks. */
  Optional<Revision> revisionWithoutReruns(RecipeKeys keys) {
    RangeResult first =
        store().kv().range(JobKeys.requests(keys).all(), o -> o.serializable().limit(1));
    return first.keyValues().isEmpty() ? Optional.of(first.revision()) : Optional.empty();
  }

  /** The requests that a partition has yet to finish, oldest first. Deletes the others. Blocks. */
  List<RerunRequest> pendingReruns(RecipeKeys keys) {
    if (revisionWithoutReruns(keys).isPresent()) {
      return List.of();
    }
    StoredJob job = StoredJob.of(store().kv().stream(keys.all()));
    List<RerunRequest> pending = new ArrayList<>();
    for (RerunRequest request : job.requests()) {
      if (job.isPending(request)) {
        pending.add(request);
      } else {
        delete(request.key(), request.revision());
      }
    }
    return List.copyOf(pending);
  }

  /** Waits briefly for a read of the status. While one is overdue, further jobs do not wait. */
  void awaitRead(CompletableFuture<?> read, Runnable ifStale) {
    JobShutdown.await(
        read,
        overdueRead.isDone() ? READ_WAIT : Duration.ZERO,
        () -> {
          if (overdueRead.isDone()) {
            overdueRead = read;
          }
          ifStale.run();
        });
  }

  public InstanceStates instances() {
    return instances;
  }

  private void maintain() {
    try {
      sweep(host.now());
    } catch (StoreClosedException e) {
      // The next start sweeps again.
    } catch (StoreException e) {
      log.warn("cannot delete the records of removed jobs; will retry in a day", e);
    }
    if (instances.isInUse()) {
      host.after(
          SWEEP_INTERVAL,
          () -> {
            instances.refresh();
            host.offload(this::maintain);
          });
    }
  }

  /** Deletes the keys of jobs and instances that no longer exist. */
  void sweep(Instant now) {
    Set<String> removed = new TreeSet<>();
    store().kv().stream(RecipeKind.JOB.all())
        .filter(key -> isAbandoned(key, now) && delete(key))
        .forEach(key -> removed.add(RecipeKind.JOB.nameOf(key.key())));
    removed.removeAll(declared.keySet()); // They have only lost the records of an earlier layout.
    removed.forEach(id ->
        log.info(
            "deleted the records of a job that no longer runs job={}", MessageText.line(id, 300)));
    // No owner deletes dismissals, or the rerun requests of a removed job.
    store().kv().stream(RecipeKind.JOB.all(), RangeOptions::keysOnly)
        .map(key -> RecipeKind.JOB.nameOf(key.key()))
        .filter(id -> !id.isEmpty())
        .distinct()
        .map(RecipeKind.JOB::keys)
        .forEach(this::deleteFinishedRequests);
    store().kv().stream(RecipeKind.JOB_INSTANCE.all())
        .filter(key -> InstanceStates.State.of(key).isGone(now))
        .forEach(this::delete);
  }

  private void deleteFinishedRequests(RecipeKeys keys) {
    pendingReruns(keys);
    StoredJob.of(store().kv().stream(keys.all()))
        .obsoleteDismissals()
        .forEach(dismissal -> delete(dismissal.key(), dismissal.revision()));
  }

  private boolean isAbandoned(KeyValue stored, Instant now) {
    String id = RecipeKind.JOB.nameOf(stored.key());
    Integer count = declared.get(id);
    if (count != null
        && stored.key().compareTo(JobKeys.record(RecipeKind.JOB.keys(id), count)) < 0) {
      return false;
    }
    return JobRecord.decode(stored.value())
        // A job whose next run is years away would otherwise stay for as long.
        .map(record ->
            Times.min(
                Times.max(record.next(), record.updated()),
                record.updated().plus(Duration.ofDays(366))))
        .filter(expected -> expected.plus(RECORD_RETENTION).isBefore(now))
        .isPresent();
  }

  private boolean delete(KeyValue key) {
    return delete(key.key(), key.modRevision().value());
  }

  private boolean delete(Bytes key, long revision) {
    return store()
        .txn()
        .when(Compare.modRevision(key).isEqualTo(revision))
        .then(Op.delete(key))
        .commit()
        .succeeded();
  }
}
