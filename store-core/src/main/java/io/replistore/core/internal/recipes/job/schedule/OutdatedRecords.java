package io.replistore.core.internal.recipes.job.schedule;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.core.internal.recipes.job.JobKeys;
import io.replistore.core.internal.recipes.job.JobRecord;
import io.replistore.core.internal.recipes.job.StoredJob;
import io.replistore.core.internal.recipes.job.ownership.Hold;
import io.replistore.core.internal.recipes.job.ownership.JobHost;
import io.replistore.core.internal.recipes.session.RecipeKeys;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/**
 * Deletes the records that the store has refused to update, because the next owner would repeat the
 * runs that they omit. A full store accepts deletes, but no put of any size. A record with open
 * failures usually stays, because it is their only list. The state belongs to the host's loop.
 */
final class OutdatedRecords {
  private record Rejection(Hold hold, JobRecord record, CompletableFuture<Boolean> result) {}

  private final JobHost host;
  private final RecipeKeys keys;
  private final List<Rejection> waiting = new ArrayList<>();
  private boolean isBusy;

  OutdatedRecords(JobHost host, RecipeKeys keys) {
    this.host = host;
    this.keys = keys;
  }

  /** Completes on the loop, with false if the attempt must be repeated. Never fails. */
  CompletableFuture<Boolean> delete(Hold hold, JobRecord rejected) {
    Rejection rejection = new Rejection(hold, rejected, new CompletableFuture<>());
    waiting.add(rejection);
    deleteWaiting();
    return rejection.result();
  }

  /** Partitions are usually rejected together, and then share one read. */
  private void deleteWaiting() {
    if (isBusy || waiting.isEmpty()) {
      return;
    }
    isBusy = true;
    List<Rejection> batch = List.copyOf(waiting);
    waiting.clear();
    var _ =
        host.retry(
                () -> CompletableFuture.supplyAsync(() -> deleteAll(batch), host::offload),
                cause -> Optional.empty())
            .whenComplete((isDone, failure) -> {
              isBusy = false;
              batch.forEach(one -> one.result().complete(failure == null && isDone));
              deleteWaiting();
            });
  }

  /** Blocks. */
  private boolean deleteAll(List<Rejection> batch) {
    Map<Bytes, KeyValue> stored = new HashMap<>();
    host.store().kv().stream(keys.all()).forEach(key -> stored.put(key.key(), key));
    StoredJob job = StoredJob.of(stored.values().stream());
    List<Rejection> outdated = batch.stream().filter(one -> isDeletable(job, one)).toList();
    if (outdated.isEmpty()) {
      return true;
    }
    boolean isDone = true;
    KeyValue origin = stored.get(JobKeys.origin(keys));
    if (origin != null) {
      // The origin would replace a deleted record, and the records before it would replace it.
      if (listsFailures(origin, job, stored)) {
        return true;
      }
      Hold hold = outdated.getFirst().hold();
      for (KeyValue key : List.copyOf(stored.values())) {
        if (JobKeys.isRecord(key.key().utf8()) && isOlder(key, origin)) {
          isDone &= delete(hold, key);
          stored.remove(key.key());
        }
      }
      isDone &= delete(hold, origin);
    }
    for (Rejection one : outdated) {
      KeyValue record = stored.get(JobKeys.record(keys, one.hold().number()));
      isDone &= record == null || delete(one.hold(), record);
    }
    return isDone;
  }

  private static boolean isDeletable(StoredJob job, Rejection rejection) {
    int partition = rejection.hold().number();
    JobRecord found = job.records().get(partition);
    JobRecord rejected = rejection.record();
    // A write that has timed out, or a later one, may have been applied.
    return found != null
        && (found.token() != rejected.token() || found.sequence() < rejected.sequence())
        && !mustStay(job, partition);
  }

  /** After a recorded hand-over, the next owner would repeat ticks even without {@code catchUp}. */
  private static boolean mustStay(StoredJob job, int partition) {
    JobRecord found = job.records().get(partition);
    return found != null && !found.isReleased() && job.hasOpenFailures(partition);
  }

  /** Whether a partition has no record of its own, and open failures in the origin. */
  private boolean listsFailures(KeyValue origin, StoredJob job, Map<Bytes, KeyValue> stored) {
    return IntStream.range(0, job.count())
        .filter(partition -> mustStay(job, partition))
        .mapToObj(partition -> Optional.ofNullable(stored.get(JobKeys.record(keys, partition))))
        .anyMatch(record -> record.isEmpty() || isOlder(record.get(), origin));
  }

  private static boolean isOlder(KeyValue key, KeyValue other) {
    return key.modRevision().value() < other.modRevision().value();
  }

  private boolean delete(Hold hold, KeyValue key) {
    Compare isUnchanged = Compare.modRevision(key.key()).isEqualTo(key.modRevision().value());
    return host.store()
        .txn()
        .when(hold.fenced().guard(), isUnchanged)
        .then(Op.delete(key.key()))
        .commit()
        .succeeded();
  }
}
