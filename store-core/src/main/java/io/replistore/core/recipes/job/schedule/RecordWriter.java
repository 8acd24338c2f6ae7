package io.replistore.core.recipes.job.schedule;

import io.replistore.api.Bytes;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.core.recipes.job.JobKeys;
import io.replistore.core.recipes.job.JobRecord;
import io.replistore.core.recipes.job.ownership.JobHost;
import io.replistore.core.recipes.request.RequestFailures;
import io.replistore.core.recipes.session.RecipeKeys;
import io.replistore.core.time.Backoff;
import io.replistore.core.util.Futures;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes the records of one job, each under the guard of its hold. A record that the store rejects
 * does not stop the job. The state belongs to the host's loop.
 */
final class RecordWriter {
  /** How long a write is retried. In an outage, the hold is normally lost before. */
  static final Duration RETRY_TIMEOUT = Duration.ofSeconds(30);

  /** Thousands of partitions must leave room for the application's own writes. */
  private static final int IN_FLIGHT_MAX = 128;

  private record Write(long sinceNanos, Backoff backoff, CompletableFuture<Boolean> result) {}

  private final JobHost host;

  private final RecipeKeys keys;
  private final JobEvents events;
  private final Map<PartitionSchedule, Write> waiting = new LinkedHashMap<>();
  private int inFlight;

  RecordWriter(JobHost host, RecipeKeys keys, JobEvents events) {
    this.host = host;

    this.keys = keys;
    this.events = events;
  }

  /** Shorter than the default, because a run or a hand-over waits for the request. */
  static Backoff backoff() {
    return new Backoff(Duration.ofMillis(100), Duration.ofMillis(500));
  }

  static boolean isWorthRetrying(Throwable cause) {
    return RequestFailures.isRetryable(cause) && !(cause instanceof NoSpaceException);
  }

  /** Completes on the loop, with whether the hold is still valid. Never fails. */
  CompletableFuture<Boolean> write(PartitionSchedule partition) {
    partition.isDirty = false;
    Write write =
        waiting.computeIfAbsent(
            partition, absent -> new Write(host.nanos(), backoff(), new CompletableFuture<>()));
    sendWaiting();
    return write.result();
  }

  private void sendWaiting() {
    while (inFlight < IN_FLIGHT_MAX && !waiting.isEmpty()) {
      PartitionSchedule partition = waiting.keySet().iterator().next();
      inFlight++;
      send(partition, Objects.requireNonNull(waiting.remove(partition)));
    }
  }

  private void send(PartitionSchedule partition, Write write) {
    JobRecord record = partition.record;
    Bytes key = JobKeys.record(keys, partition.hold.number());
    Bytes value = record.encode();
    // Writes can overtake each other, and one that has timed out can still be applied.
    TxnRequest unlessSuperseded =
        TxnRequest.when(
                Compare.modRevision(key).isGreaterThan(partition.foundRevision),
                Compare.value(key).isGreaterThan(value))
            .orElse(Op.put(key, value));
    commit(
        partition,
        Op.nested(unlessSuperseded),
        (result, failure) -> {
          if (failure == null) {
            partition.storedRun = record.last();
            events.onRecorded();
            finish(write, result.succeeded());
          } else {
            onFailure(partition, write, Futures.cause(failure));
          }
        });
  }

  private void onFailure(PartitionSchedule partition, Write write, Throwable cause) {
    if (!partition.hold.isHeld()) {
      finish(write, false);
    } else if (isWorthRetrying(cause)
        && host.nanos() - write.sinceNanos() < RETRY_TIMEOUT.toNanos()) {
      host.after(write.backoff().next(), () -> send(partition, write));
    } else {
      events.onUnrecorded(cause);
      partition.isDirty = true;
      deleteIfOutdated(partition, write);
    }
  }

  /** The next owner would repeat a run that the record omits. A full store accepts deletes. */
  private void deleteIfOutdated(PartitionSchedule partition, Write write) {
    if (Objects.equals(partition.storedRun, partition.record.last())) {
      finish(write, true);
      return;
    }
    commit(
        partition,
        Op.delete(JobKeys.record(keys, partition.hold.number())),
        (result, failure) -> finish(write, failure != null || result.succeeded()));
  }

  private void commit(
      PartitionSchedule partition, Op op, BiConsumer<TxnResult, @Nullable Throwable> then) {
    CompletableFuture<?> unused =
        Futures.of(
                () ->
                    host.store()
                        .async()
                        .txn(TxnRequest.when(partition.hold.fenced().guard()).then(op)))
            .whenComplete((result, failure) -> host.post(() -> then.accept(result, failure)));
  }

  private void finish(Write write, boolean isHeld) {
    inFlight--;
    write.result().complete(isHeld);
    sendWaiting();
  }
}
