package io.replistore.spring.internal.jobs.schedule;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.core.recipes.job.JobKeys;
import io.replistore.core.recipes.job.JobRecord;
import io.replistore.core.recipes.request.RequestFailures;
import io.replistore.core.recipes.session.RecipeKeys;
import io.replistore.core.util.Futures;
import io.replistore.spring.internal.jobs.ownership.JobHost;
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

  static final Duration RETRY_PAUSE = Duration.ofMillis(250);

  /** Thousands of partitions must leave room for the application's own writes. */
  private static final int IN_FLIGHT_MAX = 128;

  private record Write(long sinceNanos, CompletableFuture<Boolean> result) {}

  private final JobHost host;
  private final ReplicatedStore store;
  private final RecipeKeys keys;
  private final JobEvents events;
  private final Map<Slot, Write> waiting = new LinkedHashMap<>();
  private int inFlight;

  RecordWriter(JobHost host, ReplicatedStore store, RecipeKeys keys, JobEvents events) {
    this.host = host;
    this.store = store;
    this.keys = keys;
    this.events = events;
  }

  static boolean isWorthRetrying(Throwable cause) {
    return RequestFailures.isRetryable(cause) && !(cause instanceof NoSpaceException);
  }

  /** Completes on the loop, with whether the hold is still valid. Never fails. */
  CompletableFuture<Boolean> write(Slot slot) {
    slot.isDirty = false;
    Write write =
        waiting.computeIfAbsent(
            slot, absent -> new Write(System.nanoTime(), new CompletableFuture<>()));
    sendWaiting();
    return write.result();
  }

  private void sendWaiting() {
    while (inFlight < IN_FLIGHT_MAX && !waiting.isEmpty()) {
      Slot slot = waiting.keySet().iterator().next();
      inFlight++;
      send(slot, Objects.requireNonNull(waiting.remove(slot)));
    }
  }

  private void send(Slot slot, Write write) {
    JobRecord record = slot.record;
    Bytes key = JobKeys.record(keys, slot.hold.number());
    Bytes value = record.encode();
    // Writes can overtake each other, and one that has timed out can still be applied.
    TxnRequest unlessSuperseded =
        TxnRequest.when(
                Compare.modRevision(key).isGreaterThan(slot.foundRevision),
                Compare.value(key).isGreaterThan(value))
            .orElse(Op.put(key, value));
    commit(
        slot,
        Op.nested(unlessSuperseded),
        (result, failure) -> {
          if (failure == null) {
            slot.storedRun = record.last();
            events.onRecorded();
            finish(write, result.succeeded());
          } else {
            onFailure(slot, write, Futures.cause(failure));
          }
        });
  }

  private void onFailure(Slot slot, Write write, Throwable cause) {
    if (!slot.hold.isHeld()) {
      finish(write, false);
    } else if (isWorthRetrying(cause)
        && System.nanoTime() - write.sinceNanos() < RETRY_TIMEOUT.toNanos()) {
      host.after(RETRY_PAUSE, () -> send(slot, write));
    } else {
      events.onUnrecorded(cause);
      slot.isDirty = true;
      deleteIfOutdated(slot, write);
    }
  }

  /** The next owner would repeat a run that the record omits. A full store accepts deletes. */
  private void deleteIfOutdated(Slot slot, Write write) {
    if (Objects.equals(slot.storedRun, slot.record.last())) {
      finish(write, true);
      return;
    }
    commit(
        slot,
        Op.delete(JobKeys.record(keys, slot.hold.number())),
        (result, failure) -> finish(write, failure != null || result.succeeded()));
  }

  private void commit(Slot slot, Op op, BiConsumer<TxnResult, @Nullable Throwable> then) {
    CompletableFuture<?> unused =
        Futures.of(() -> store.async().txn(TxnRequest.when(slot.hold.fenced().guard()).then(op)))
            .whenComplete((result, failure) -> host.post(() -> then.accept(result, failure)));
  }

  private void finish(Write write, boolean isHeld) {
    inFlight--;
    write.result().complete(isHeld);
    sendWaiting();
  }
}
