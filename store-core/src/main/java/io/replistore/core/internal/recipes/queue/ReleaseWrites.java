package io.replistore.core.internal.recipes.queue;

import io.replistore.api.Bytes;
import io.replistore.api.Revision;
import io.replistore.api.cluster.TimingListener.RecipeEvent;
import io.replistore.api.internal.Log;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.recipes.queue.ClaimWrites.Write;
import io.replistore.core.internal.recipes.session.BoundSession;
import java.util.List;
import java.util.function.Consumer;

/**
 * Builds the writes that end the claim of revision {@code since} without completing its item.
 *
 * @param onReleased runs when such a write has its response
 */
record ReleaseWrites(
    QueueStorage storage,
    BoundSession session,
    Item item,
    Bytes value,
    Revision since,
    Compare isClaimed,
    Runnable onReleased) {
  private static final Log log = Slf4jLog.of(ReleaseWrites.class);

  Write toQueue(Deliveries next) {
    Op delete = Op.delete(storage.keys().claim(item.id()));
    List<Op> ops = List.of(Op.put(storage.keys().item(item.id()), next.toBytes()), delete);
    boolean isDelayed = next.notBeforeMillis() > storage.ticker().epochMillis();
    return write(ops, isDelayed ? ops : List.of(delete), result -> onReleased.run());
  }

  Write toDeadLetters(long deliveries, String error) {
    DeadLetterRecord record =
        DeadLetterRecord.of(
            deliveries, storage.ticker().epochMillis(), error, storage.order().prefix(item.id()));
    return write(
        storage.deadLettering(item.id(), value, Deliveries.of(record).toBytes()),
        storage.deadLettering(item.id(), value, Bytes.empty()),
        this::onDeadLettered);
  }

  private Write write(List<Op> ops, List<Op> bare, Consumer<TxnResult> onResponse) {
    TxnRequest guarded = TxnRequest.when(isClaimed);
    return new Write(session, since, guarded.then(ops), guarded.then(bare), onResponse);
  }

  private void onDeadLettered(TxnResult result) {
    Runnable warn =
        () ->
            log.warn(
                "queue '{}': moved the item added at revision {} to the dead-letter queue; deliveriesMax: {}",
                storage.printableName(),
                item.added().value(),
                storage.options().deliveriesMax());
    if (result.succeeded()) {
      session.context().events().report(RecipeEvent.DEAD_LETTER, warn);
    }
    onReleased.run();
  }
}
