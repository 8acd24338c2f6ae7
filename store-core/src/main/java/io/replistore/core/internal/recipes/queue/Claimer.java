package io.replistore.core.internal.recipes.queue;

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
import io.replistore.core.internal.recipes.queue.StoreClaim.Taken;
import io.replistore.core.internal.recipes.runtime.ConflictRetry;
import io.replistore.core.internal.recipes.runtime.Nonces;
import io.replistore.core.internal.recipes.runtime.RecipeStore;
import io.replistore.core.internal.recipes.runtime.RequestTimeouts;
import io.replistore.core.internal.recipes.runtime.Txns;
import io.replistore.core.internal.recipes.session.BoundSession;
import io.replistore.core.internal.recipes.session.FenceKey;
import io.replistore.core.internal.recipes.session.PendingDeletion;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Claims an item for one consumer. The item is reserved in the index meanwhile.
 *
 * <p>The value of a claim is a nonce and the name of this instance. The request is fenced by the
 * session's {@link FenceKey}, so if its outcome stays unknown, the claim is undone without
 * affecting the next one.
 *
 * <p>The same transaction counts the delivery, so the count includes consumers that crash. It
 * requires the item's key to be unchanged, because a stale index may have missed a delayed release.
 *
 * <p>A claim may use the reserve above the quota, so that consumers can drain a full store.
 */
final class Claimer {
  private final QueueStorage storage;
  private final QueueState queue;
  private final BoundSession session;
  private final Caller caller;
  private final Item item;
  private final Bytes own;

  /** Whether a request without a response may have created the claim, or still may. */
  private boolean isInDoubt;

  /** The revision up to which the item's state is known; zero if nothing is known. */
  private Revision settled = Revision.ZERO;

  /**
   * The call that wants an item.
   *
   * @param previous the last claim of a worker's thread, which the same write completes
   */
  record Caller(
      BoundSession session,
      RequestTimeouts timing,
      boolean isWorker,
      @Nullable StoreClaim previous) {}

  Claimer(QueueStorage storage, QueueState queue, Caller caller, Item item) {
    this.storage = storage;
    this.queue = queue;
    this.session = caller.session();
    this.caller = caller;
    this.item = item;
    String nonce = (caller.isWorker() ? QueueKeys.BY_WORKER : "") + Nonces.next();
    own = Bytes.utf8(nonce + " " + storage.instance());
  }

  /** The instance that the value of a claim names; empty before 0.5.0. */
  static String instanceIn(Bytes claim) {
    String[] fields = claim.utf8().split(" ", 2);
    return fields.length == 2 ? fields[1] : "";
  }

  /**
   * Claims the item, and deletes {@code place} with that. Null if another consumer was faster, or
   * if the item had no delivery left and so became a dead letter. Called once.
   */
  @Nullable StoreClaim claim(@Nullable Place place) {
    StoreClaim claim = null;
    try {
      session.checkUsable();
      claim = held(commit(place == null ? List.of() : place.deletion()));
    } catch (LeaseNotFoundException e) {
      throw session.leaseNotFound();
    } catch (IndeterminateException e) {
      throw new UnavailableException(
          "claiming the item failed; the attempt is being rolled back; safe to retry", e);
    } catch (Error e) {
      isInDoubt = true; // for example OutOfMemoryError, possibly after the claim was created
      throw e;
    } finally {
      if (isInDoubt && claim == null) {
        undo();
      }
      queue.unreserve(item.id(), settled);
    }
    if (claim != null && place != null) {
      place.onDeleted();
    }
    return claim == null || claim.releaseIfOverLimit() ? null : claim;
  }

  /**
   * Commits the claim, and retries once if the outcome is unknown. The retry creates the claim or
   * finds it. It also writes the gate, so the first request has no effect if it arrives later.
   */
  private TxnResult commit(List<Op> also) {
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

  private TxnResult commit(Revision gate, List<Op> also) {
    try {
      return commit(request(gate, also));
    } catch (IndeterminateException e) {
      isInDoubt = true;
      if (Thread.currentThread().isInterrupted()) {
        throw e;
      }
      List<Op> more = new ArrayList<>(also);
      more.add(session.fenceKey().move());
      return commit(request(gate, more));
    }
  }

  private TxnResult commit(TxnRequest request) {
    RecipeStore reserve = storage.store().withReserve();
    StoreClaim previous = caller.previous();
    return previous == null
        ? Txns.commit(reserve, request, caller.timing())
        : previous.completeWith(reserve, request, caller.timing());
  }

  private TxnRequest request(Revision gate, List<Op> also) {
    QueueKeys keys = storage.keys();
    Bytes claim = keys.claim(item.id());
    Op value = Op.get(keys.value(item.id()));
    return TxnRequest.when(
            session.fenceKey().unmoved(gate),
            Compare.notExists(claim),
            Compare.createRevision(keys.item(item.id())).isEqualTo(item.added()),
            Compare.modRevision(keys.item(item.id())).isEqualTo(item.modified()))
        .then(
            value,
            Op.put(claim, own, o -> o.lease(session.lease())),
            Op.put(keys.item(item.id()), item.deliveries().next().toBytes()),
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

  private @Nullable StoreClaim held(TxnResult result) {
    if (!result.succeeded() && !isOwn(result)) {
      settled = result.revision();
      return null;
    }
    // If the first request has created the claim, the retry has read the claim and the value.
    TxnResult read = result.succeeded() ? result : (TxnResult) result.results().get(2);
    Revision since =
        result.succeeded()
            ? result.revision()
            : Objects.requireNonNull(result.range(1).first()).createRevision();
    KeyValue value = read.range(0).first();
    Taken taken =
        new Taken(item, value == null ? Bytes.empty() : value.value(), since, caller.isWorker());
    StoreClaim claim = new StoreClaim(storage, queue, session, taken);
    claim.start();
    settled = since;
    return claim;
  }

  private void undo() {
    Bytes claim = storage.keys().claim(item.id());
    TxnRequest undo = TxnRequest.when(Compare.value(claim).isEqualTo(own)).then(Op.delete(claim));
    PendingDeletion.undo(session, Op.nested(undo));
  }
}
