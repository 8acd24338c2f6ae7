package io.replistore.core.recipes.queue;

import io.replistore.api.Bytes;
import io.replistore.api.cluster.TimingListener.RecipeEvent;
import io.replistore.api.error.LimitExceededException;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.MessageText;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.core.recipes.queue.StoreClaim.Taken;
import io.replistore.core.recipes.request.RequestFailures;
import io.replistore.core.recipes.request.Txns;
import io.replistore.core.recipes.session.BoundSession;
import io.replistore.core.time.LogThrottle;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Returns a claimed item to its queue, or moves it to the dead-letter queue. */
final class ClaimRelease {
  private static final Logger log = LoggerFactory.getLogger(ClaimRelease.class);

  private final QueueStorage storage;
  private final Taken taken;
  private final boolean isDeadLetter;

  /** The release without what it only records. It needs less space, so it is the fallback. */
  private final List<Op> bare;

  private final LogThrottle warnings;
  private volatile List<Op> ops;

  private ClaimRelease(
      QueueStorage storage, Taken taken, boolean isDeadLetter, List<Op> ops, List<Op> bare) {
    this.storage = storage;
    this.taken = taken;
    this.isDeadLetter = isDeadLetter;
    this.ops = ops;
    this.bare = bare;
    this.warnings = new LogThrottle(storage.ticker()::nanos, Duration.ofSeconds(10));
  }

  /** Leaves the item in its queue, in {@code state}. */
  static ClaimRelease toQueue(QueueStorage storage, Taken taken, Deliveries state) {
    Op delete = Op.delete(storage.keys().claim(taken.mark()));
    List<Op> ops = List.of(Op.put(storage.keys().item(taken.mark()), state.toBytes()), delete);
    boolean isDelayed = state.notBeforeMillis() > storage.ticker().epochMillis();
    return new ClaimRelease(storage, taken, false, ops, isDelayed ? ops : List.of(delete));
  }

  static ClaimRelease toDeadLetters(
      QueueStorage storage, Taken taken, long deliveries, String error) {
    DeadLetterRecord record =
        DeadLetterRecord.of(
            deliveries, storage.ticker().epochMillis(), error, storage.prefix(taken.mark()));
    return new ClaimRelease(
        storage,
        taken,
        true,
        storage.deadLettering(taken.mark(), taken.value(), Deliveries.of(record).toBytes()),
        storage.deadLettering(taken.mark(), taken.value(), Bytes.empty()));
  }

  /**
   * Waits for one attempt, and continues in the background if that fails.
   *
   * @param onEnd runs once the store has responded
   */
  void commit(BoundSession session, QueueMonitor monitor, Runnable onEnd) {
    try {
      TxnResult result =
          Txns.commit(
              storage.store().withReserve(),
              request(),
              () -> Optional.of(session.gracePeriod().next()));
      if (result.succeeded()) {
        monitor.awaitBriefly(result.revision()); // Otherwise the next take could skip the item.
      }
      onResponse(result, onEnd);
    } catch (StoreException e) {
      if (isFallingBack(e)) {
        commit(session, monitor, onEnd);
        return;
      }
      session.gracePeriod().onNoResponse();
      send(session, onEnd);
    }
  }

  /** As {@link #commit}, without waiting. */
  void send(BoundSession session, Runnable onEnd) {
    new ClaimWrite(
            storage, session, this::request, result -> onResponse(result, onEnd), this::onFailure)
        .startNow();
  }

  private TxnRequest request() {
    Compare guard = taken.guard(storage.keys());
    return new TxnRequest(List.of(guard), ops, List.of());
  }

  private boolean isFallingBack(StoreException failure) {
    boolean isTooLarge =
        failure instanceof NoSpaceException || failure instanceof LimitExceededException;
    if (!isTooLarge || ops.equals(bare)) {
      return false;
    }
    ops = bare;
    return true;
  }

  private void onResponse(TxnResult result, Runnable onEnd) {
    if (result.succeeded() && isDeadLetter) {
      storage.sessions().context().events().report(RecipeEvent.DEAD_LETTER, this::logDeadLetter);
    }
    onEnd.run();
  }

  private void logDeadLetter() {
    log.warn(
        "queue '{}': moved the item added at revision {} to the dead-letter queue; deliveriesMax: {}",
        storage.printableName(),
        taken.added().value(),
        storage.deliveriesMax());
  }

  /** Unlike an outage, a rejection may last, and the item stays claimed meanwhile. */
  private void onFailure(StoreException cause) {
    if (!isFallingBack(cause) && !RequestFailures.isUnreached(cause) && warnings.isDue()) {
      log.warn(
          "queue '{}': cannot release the item added at revision {}; it stays claimed, retrying: {}",
          storage.printableName(),
          taken.added().value(),
          MessageText.line(StoreException.describe(cause)));
    }
  }
}
