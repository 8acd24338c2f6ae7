package io.replistore.core.internal.recipes.job.schedule;

import io.replistore.api.Bytes;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.core.internal.common.time.Backoff;
import io.replistore.core.internal.common.util.Futures;
import io.replistore.core.internal.recipes.job.JobKeys;
import io.replistore.core.internal.recipes.job.JobRecord;
import io.replistore.core.internal.recipes.job.ownership.JobHost;
import io.replistore.core.internal.recipes.runtime.RequestFailures;
import io.replistore.core.internal.recipes.session.RecipeKeys;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Writes the records of one job, each under the guard of its hold. They use the reserve above the
 * quota, because jobs often fail when the store is full. A rejected record does not stop the job.
 * The state belongs to the host's loop.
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
  private final OutdatedRecords outdated;
  private int inFlight;

  RecordWriter(JobHost host, RecipeKeys keys, JobEvents events) {
    this.host = host;

    this.keys = keys;
    this.events = events;
    this.outdated = new OutdatedRecords(host, keys);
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
    partition.writeRequested();
    Write write =
        waiting.computeIfAbsent(
            partition, absent -> new Write(host.nanos(), backoff(), new CompletableFuture<>()));
    sendWaiting();
    return write.result();
  }

  boolean isIdle() {
    return inFlight == 0;
  }

  private void sendWaiting() {
    while (inFlight < IN_FLIGHT_MAX && !waiting.isEmpty()) {
      PartitionSchedule partition = waiting.keySet().iterator().next();
      inFlight++;
      send(partition, Objects.requireNonNull(waiting.remove(partition)));
    }
  }

  private void send(PartitionSchedule partition, Write write) {
    JobRecord sent = partition.record(); // A retry may send a later one.
    var _ =
        host.retry(() -> put(partition), cause -> pauseAfter(cause, partition, write))
            .whenComplete((isHeld, failure) -> {
              if (failure == null) {
                partition.written(sent);
                events.onRecorded();
                finish(write, isHeld);
              } else if (!partition.hold.isHeld()) {
                finish(write, false);
              } else {
                events.onUnrecorded(Futures.cause(failure));
                partition.writeFailed();
                deleteIfOutdated(partition, write);
              }
            });
  }

  private void deleteIfOutdated(PartitionSchedule partition, Write write) {
    if (!partition.isOutdatedInStore()) {
      finish(write, true);
      return;
    }
    long writes = partition.writes();
    var _ =
        outdated
            .delete(partition.hold, partition.record())
            .thenAccept(isDone -> {
              if (isDone) {
                partition.outdatedHandled(writes);
              }
              finish(write, partition.hold.isHeld());
            });
  }

  private CompletableFuture<Boolean> put(PartitionSchedule partition) {
    JobRecord record = partition.record();
    Bytes key = JobKeys.record(keys, partition.hold.number());
    Bytes value = record.encode();
    // Writes can overtake each other, and one that has timed out can still be applied.
    TxnRequest unlessSuperseded =
        TxnRequest.when(
                Compare.modRevision(key).isGreaterThan(partition.foundRevision),
                Compare.value(key).isGreaterThan(value))
            .orElse(Op.put(key, value));
    return host.store()
        .withReserve()
        .async()
        .txn(TxnRequest.when(partition.hold.fenced().guard()).then(Op.nested(unlessSuperseded)))
        .thenApply(TxnResult::succeeded);
  }

  private Optional<Duration> pauseAfter(Throwable cause, PartitionSchedule partition, Write write) {
    boolean isRetried =
        partition.hold.isHeld()
            && isWorthRetrying(cause)
            && host.nanos() - write.sinceNanos() < RETRY_TIMEOUT.toNanos();
    return isRetried ? Optional.of(write.backoff().next()) : Optional.empty();
  }

  private void finish(Write write, boolean isHeld) {
    inFlight--;
    write.result().complete(isHeld);
    sendWaiting();
  }
}
