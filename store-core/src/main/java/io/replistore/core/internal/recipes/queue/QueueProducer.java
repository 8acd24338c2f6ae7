package io.replistore.core.internal.recipes.queue;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.coordination.QueueAddition;
import io.replistore.api.coordination.QueueOptions;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.QueueFullException;
import io.replistore.api.error.StoreException;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.core.internal.recipes.runtime.ConflictRetry;
import io.replistore.core.internal.recipes.runtime.Nonces;
import io.replistore.core.internal.recipes.runtime.Origin;
import io.replistore.core.internal.recipes.runtime.RecipeStore;
import io.replistore.core.internal.recipes.runtime.RequestTimeouts;
import io.replistore.core.internal.recipes.runtime.RevisionStamps;
import io.replistore.core.internal.recipes.runtime.Txns;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Adds items to a queue, within its bound. {@link QueueCount} explains how that is enforced. A
 * queue without one has the {@link BacklogLimit}.
 */
final class QueueProducer {
  private final QueueStorage queue;
  private final QueueKeys keys;
  private final long sizeMax;

  QueueProducer(QueueStorage queue) {
    this.queue = queue;
    this.keys = queue.keys();
    this.sizeMax = queue.options().sizeMax();
  }

  /** The item ID for an item that is about to be added; it starts with {@code prefix}. */
  private String newItemId(String prefix) {
    long known = queue.sessions().context().revision().getAsLong();
    return prefix + RevisionStamps.next(known) + Nonces.next();
  }

  /** Adds an item whose item ID starts with {@code prefix}. */
  Revision add(String prefix, Bytes value) {
    queue.sessions().checkPermitted("add");
    checkBacklog(value);
    String id = newItemId(prefix);
    RequestTimeouts timing = queue.timeoutsOfCall();
    try {
      return withinBound(guard -> commit(queue.store(), guard, puts(id, value))).revision();
    } catch (IndeterminateException e) {
      if (!Thread.currentThread().isInterrupted()) {
        return find(id, timing, e).orElseThrow(() -> e);
      }
      throw e;
    }
  }

  /** The parts of a transaction that does the same as {@link #add}. */
  QueueAddition addition(String prefix, Bytes value) {
    queue.sessions().checkPermitted("addition");
    checkBacklog(value);
    String id = newItemId(prefix);
    List<Compare> guard = new ArrayList<>(List.of(Compare.notExists(keys.item(id))));
    if (isBounded()) {
      guard.addAll(guardOfAddition());
    }
    Origin origin = queue.store().origin();
    return new QueueAddition(
        guard.stream().map(origin::bind).toList(), origin.bind(counted(puts(id, value))));
  }

  /** A dead-letter queue accepts every item. */
  private void checkBacklog(Bytes value) {
    if (!isBounded() && queue.parent() == null) {
      BacklogLimit.of(queue).check(queue, value);
    }
  }

  /** The caller retries a false guard, so the latest count is checked here instead of there. */
  private List<Compare> guardOfAddition() {
    QueueCounter counter = QueueCounter.of(queue);
    return counter
        .latest()
        .filter(count -> count.isLasting(sizeMax))
        .flatMap(count ->
            queue
                .store()
                .kv()
                .get(keys.added())
                .find()
                .flatMap(added -> count.advancedTo(added, sizeMax)))
        .map(count -> count.freshGuard(keys.added(), sizeMax))
        .orElseGet(() -> freshGuard(counter));
  }

  /**
   * Adds a dead letter to this queue again, and applies {@code removal}, if {@code claim} holds. It
   * uses the reserve, as the move to the dead-letter queue does, so that whatever could leave the
   * queue can return.
   *
   * @throws QueueFullException if the queue is full
   */
  TxnResult readmit(
      @Nullable DeadLetterRecord record, Bytes value, Compare claim, List<Op> removal) {
    String former = record == null ? "" : record.prefix();
    List<Op> ops = new ArrayList<>(removal);
    ops.addAll(
        puts(
            newItemId(queue.order().prefixOfRedrive(former, queue.ticker().epochMillis())), value));
    List<Op> move = List.of(Op.nested(TxnRequest.when(claim).then(ops)));
    return (TxnResult)
        withinBound(guard -> commit(queue.store().withReserve(), guard, move)).results().getFirst();
  }

  private TxnResult commit(RecipeStore store, List<Compare> guard, List<Op> ops) {
    return Txns.commit(store, new TxnRequest(guard, counted(ops), List.of()));
  }

  private boolean isBounded() {
    return sizeMax != QueueOptions.UNLIMITED;
  }

  private List<Op> puts(String id, Bytes value) {
    return List.of(Op.put(keys.item(id), Bytes.empty()), Op.put(keys.value(id), value));
  }

  /** An add without a limit makes the bounded producers count again. */
  private List<Op> counted(List<Op> ops) {
    Op count = isBounded() ? Op.put(keys.added(), Bytes.empty()) : Op.delete(keys.added());
    return Stream.concat(ops.stream(), Stream.of(count)).toList();
  }

  /** Calls {@code write} with conditions that keep the bound, until they hold. */
  private TxnResult withinBound(Function<List<Compare>, TxnResult> write) {
    if (!isBounded()) {
      return write.apply(List.of());
    }
    QueueCounter counter = QueueCounter.of(queue);
    List<Compare> guard =
        counter
            .latest()
            .filter(count -> count.isLasting(sizeMax))
            .map(count -> count.lastingGuard(keys.added(), sizeMax))
            .orElseGet(() -> freshGuard(counter));
    ConflictRetry retry = new ConflictRetry(queue::recipe);
    while (true) {
      TxnResult result = write.apply(guard);
      if (result.succeeded()) {
        return result;
      }
      retry.failed();
      guard = freshGuard(counter);
    }
  }

  private List<Compare> freshGuard(QueueCounter counter) {
    QueueCount count = counter.fresh();
    if (count.items() >= sizeMax) {
      throw new QueueFullException(queue.recipe(), sizeMax);
    }
    return count.freshGuard(keys.added(), sizeMax);
  }

  /**
   * Looks up the item. Absence is inconclusive: it may have been consumed, or still be in flight.
   */
  private Optional<Revision> find(String id, RequestTimeouts timing, IndeterminateException lost) {
    try {
      return queue
          .store()
          .kv()
          .get(keys.item(id), o -> timing.next().map(o::timeout).orElse(o))
          .find()
          .map(KeyValue::createRevision);
    } catch (StoreException e) {
      lost.addSuppressed(e);
      return Optional.empty();
    }
  }
}
