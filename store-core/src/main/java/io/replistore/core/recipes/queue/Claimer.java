package io.replistore.core.recipes.queue;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.core.recipes.queue.QueueIndex.Item;
import io.replistore.core.recipes.request.ConflictRetry;
import io.replistore.core.recipes.request.Nonces;
import io.replistore.core.recipes.request.RequestTimeouts;
import io.replistore.core.recipes.session.BoundSession;
import io.replistore.core.recipes.session.FenceKey;
import io.replistore.core.recipes.session.PendingDeletion;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Claims an item for one consumer. The item is reserved in the index meanwhile.
 *
 * <p>The value of a claim is a unique mark and the name of this instance. The request is fenced by
 * the session's {@link FenceKey}, so if its outcome stays unknown, the claim is undone without
 * affecting the next one.
 *
 * <p>The same transaction counts the delivery, so the count includes consumers that crash. It
 * requires the item's key to be unchanged, because a stale index may have missed a delayed release.
 *
 * <p>A claim may use the reserve above the quota, so that consumers can drain a full store.
 */
final class Claimer {
  private final QueueStorage storage;
  private final QueueMonitor monitor;
  private final BoundSession session;
  private final RequestTimeouts timing;
  private final Item item;
  private final Piggyback piggyback;
  private final Bytes own;

  /** Whether a request without a response may have created the claim, or still may. */
  private boolean isInDoubt;

  /** The revision up to which the item's state is known; zero if nothing is known. */
  private Revision settled = Revision.ZERO;

  Claimer(
      QueueStorage storage,
      QueueMonitor monitor,
      BoundSession session,
      RequestTimeouts timing,
      Item item,
      Piggyback piggyback) {
    this.piggyback = piggyback;
    this.storage = storage;
    this.monitor = monitor;
    this.session = session;
    this.timing = timing;
    this.item = item;
    own = Bytes.utf8(Nonces.next() + " " + storage.store().cluster().self().name());
  }

  /** The instance that the value of a claim names; empty before 0.5.0. */
  static String instanceIn(Bytes claim) {
    String[] fields = claim.utf8().split(" ", 2);
    return fields.length == 2 ? fields[1] : "";
  }

  /**
   * Claims the item; empty if another consumer was faster. Called once.
   *
   * @param also operations for the same transaction
   */
  Optional<StoreClaim> claim(Op... also) {
    Optional<StoreClaim> claim = Optional.empty();
    try {
      session.checkUsable();
      claim = held(commit(also));
      return claim;
    } catch (LeaseNotFoundException e) {
      throw session.leaseNotFound();
    } catch (IndeterminateException e) {
      throw new UnavailableException(
          "claiming the item failed; the attempt is being rolled back; safe to retry", e);
    } catch (Error e) {
      isInDoubt = true; // for example OutOfMemoryError, possibly after the claim was created
      throw e;
    } finally {
      if (isInDoubt && claim.isEmpty()) {
        undo();
      }
      monitor.release(item.mark(), settled);
    }
  }

  /**
   * Commits the claim, and retries once if the outcome is unknown. The retry creates the claim or
   * finds it. It also writes the gate, so the first request has no effect if it arrives later.
   */
  private TxnResult commit(Op... also) {
    ConflictRetry retry = new ConflictRetry(storage::recipe);
    while (true) {
      Revision gate = session.fenceKey().revision();
      TxnResult result = commit(gate, also);
      if (result.succeeded() || isOwn(result) || FenceKey.of(result).equals(gate)) {
        return result;
      }
      session.fenceKey().isAt(FenceKey.of(result));
      retry.failed();
    }
  }

  private TxnResult commit(Revision gate, Op... also) {
    try {
      return piggyback.commit(storage.store().withReserve(), request(gate, also), timing);
    } catch (IndeterminateException e) {
      isInDoubt = true;
      if (Thread.currentThread().isInterrupted()) {
        throw e;
      }
      Op[] more = Arrays.copyOf(also, also.length + 1);
      more[also.length] = session.fenceKey().move();
      return piggyback.commit(storage.store().withReserve(), request(gate, more), timing);
    }
  }

  private TxnRequest request(Revision gate, Op... also) {
    QueueKeys keys = storage.keys();
    Bytes claim = keys.claim(item.mark());
    Op value = Op.get(keys.value(item.mark()));
    return TxnRequest.when(
            session.fenceKey().unmoved(gate),
            Compare.notExists(claim),
            Compare.createRevision(keys.item(item.mark())).isEqualTo(item.added()),
            Compare.modRevision(keys.item(item.mark())).isEqualTo(item.modified()))
        .then(
            value,
            Op.put(claim, own, o -> o.lease(session.lease())),
            Op.put(keys.item(item.mark()), item.deliveries().next().toBytes()),
            Op.nested(TxnRequest.when().then(also)))
        .orElse(
            session.fenceKey().check(),
            Op.get(claim),
            Op.nested(TxnRequest.when(Compare.value(claim).isEqualTo(own)).then(value)));
  }

  private boolean isOwn(TxnResult rejected) {
    KeyValue claim = rejected.range(1).first();
    return claim != null && claim.value().equals(own);
  }

  private Optional<StoreClaim> held(TxnResult result) {
    if (result.succeeded()) {
      return Optional.of(held(result.range(0).first(), result.revision()));
    }
    KeyValue claim = result.range(1).first();
    if (claim != null && claim.value().equals(own)) {
      TxnResult value = (TxnResult) result.results().get(2);
      return Optional.of(held(value.range(0).first(), claim.createRevision()));
    }
    settled = result.revision();
    return Optional.empty();
  }

  private StoreClaim held(@Nullable KeyValue value, Revision since) {
    Bytes content = value == null ? Bytes.empty() : value.value();
    StoreClaim claim =
        new StoreClaim(
            storage,
            monitor,
            session,
            new StoreClaim.Taken(item.mark(), content, item.added(), since, item.deliveries()));
    claim.start();
    settled = since;
    return claim;
  }

  private void undo() {
    Bytes claim = storage.keys().claim(item.mark());
    TxnRequest undo = TxnRequest.when(Compare.value(claim).isEqualTo(own)).then(Op.delete(claim));
    PendingDeletion.undo(session, Op.nested(undo));
  }
}
