package io.replistore.examples;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.HeldPartition;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.coordination.PartitionListener;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;

/** Drains the partitions of an outbox that this instance owns; see docs/guide/partitions.md. */
final class OutboxWorker implements PartitionListener, AutoCloseable {
  private final ReplicatedStore store;
  private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
  private final Map<Integer, Future<?>> tasks = new ConcurrentHashMap<>();

  OutboxWorker(ReplicatedStore store) {
    this.store = store;
  }

  @Override
  public void onAssigned(HeldPartition held) {
    tasks.put(held.number(), thread.scheduleWithFixedDelay(() -> poll(held), 0, 200, MILLISECONDS));
  }

  @Override
  public CompletionStage<?> onRevoked(HeldPartition held) {
    cancel(held);
    return CompletableFuture.runAsync(() -> {}, thread); // completes after the item in progress
  }

  @Override
  public void onLost(HeldPartition held, LossReason reason) {
    cancel(held); // the guard rejects the item in progress
  }

  private void cancel(HeldPartition held) {
    Optional.ofNullable(tasks.remove(held.number())).ifPresent(task -> task.cancel(false));
  }

  private void poll(HeldPartition held) {
    try {
      KeyRange items = KeyRange.prefix("/outbox/" + held.number() + "/");
      store.kv().range(items, o -> o.limit(1)).keyValues().forEach(item -> send(held, item));
    } catch (RuntimeException e) {
      System.err.println(held + " will be retried: " + e); // an exception would end the schedule
    }
  }

  private void send(HeldPartition held, KeyValue item) {
    // The guard stops a former owner. The second condition stops a retry after a timeout.
    store
        .txn()
        .when(held.guard(), Compare.exists(item.key()))
        .then(Op.delete(item.key()), Op.put("/sent/" + item.value().utf8(), "yes"))
        .commit();
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
