package io.replistore.core.internal.recipes.lock;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.core.internal.recipes.session.BoundSession;
import io.replistore.core.internal.recipes.session.FenceKey;
import io.replistore.core.internal.recipes.session.PendingDeletion;
import io.replistore.core.internal.recipes.session.RecipeName;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The transactions with which a key takes its place in a queue, and finds out which other keys are
 * before it.
 *
 * @param session the session that the key belongs to
 * @param key the key, which is unique
 * @param value the value of the key
 * @param predecessors decides which other keys it has to wait for
 */
public record QueuedKey(BoundSession session, Bytes key, Bytes value, Predecessors predecessors) {
  /** What to do if a place is not free. */
  public enum Mode {
    /** Take the place and wait. */
    WAIT,
    /** Take the place only if there is no other key at all. */
    IF_EMPTY,
    /**
     * Take the place, but give it up again if it would have to wait. Its key must be in the range
     * of its predecessors, or the watcher might not report in time that it has to.
     */
    IMMEDIATE
  }

  /**
   * Creates the key if there is no other. The failure branch reads the gate for {@link
   * FenceKey#of}.
   *
   * @param gate the expected revision of the gate
   */
  TxnRequest enterIfEmpty(Revision gate) {
    return TxnRequest.when(isFree(gate)).then(put()).orElse(session.fenceKey().check());
  }

  /**
   * Creates the key and detects whether there are others. It does not read them, because the cost
   * on every member would grow with the queue.
   */
  TxnRequest enter(Revision gate) {
    List<Compare> compares = new ArrayList<>(List.of(session.fenceKey().unmoved(gate), isAbsent()));
    List<Op> reads = new ArrayList<>(List.of(session.fenceKey().check()));
    for (KeyRange conflict : predecessors.conflicts()) {
      compares.add(Compare.notExists(conflict));
      reads.add(Op.range(conflict, o -> o.keysOnly().limit(1)));
    }
    return TxnRequest.when(isFree(gate))
        .then(put())
        .orElse(Op.nested(new TxnRequest(compares, List.of(put()), reads)));
  }

  /** The queue is usually empty, and then every additional compare wastes time on every member. */
  private Compare[] isFree(Revision gate) {
    Compare isEmpty = Compare.notExists(predecessors.range());
    Compare unmoved = session.fenceKey().unmoved(gate);
    return predecessors.range().contains(key)
        ? new Compare[] {isEmpty, unmoved}
        : new Compare[] {isEmpty, unmoved, isAbsent()};
  }

  private Compare isAbsent() {
    return Compare.notExists(key);
  }

  private Op put() {
    return Op.put(key, value, o -> o.lease(session.lease()));
  }

  TxnRequest check() {
    return TxnRequest.when().then(Op.get(key));
  }

  /** Whether the key still exists, from the result of {@link #check}. */
  static boolean stillExists(TxnResult seen, Revision token) {
    return seen.range(0).keyValues().stream().anyMatch(own -> own.createRevision().equals(token));
  }

  /**
   * Takes a place in a queue. Tries again if the {@link FenceKey} of the session has moved. There
   * is one attempt at a time.
   */
  static final class Enqueue {
    /**
     * The largest number of attempts. The gate changes whenever another attempt of the same session
     * is undone.
     */
    private static final int ATTEMPTS_MAX = 10;

    private final Acquisition acquisition;
    private final QueuedKey queued;
    private final boolean onlyIfFree;
    private final BoundSession session;
    private final Sender sender;
    private int attempts;
    private Revision gate = Revision.ZERO;

    /** Commits a transaction and passes its response or failure to a callback. */
    interface Sender {
      void send(TxnRequest request, BiConsumer<@Nullable TxnResult, @Nullable StoreException> then);
    }

    Enqueue(Acquisition acquisition, QueuedKey queued, Mode mode, Sender sender) {
      this.sender = sender;
      this.acquisition = acquisition;
      this.queued = queued;
      this.onlyIfFree = mode == Mode.IF_EMPTY;
      this.session = queued.session();
    }

    void send() {
      attempts++;
      gate = session.fenceKey().revision();
      sender.send(onlyIfFree ? queued.enterIfEmpty(gate) : queued.enter(gate), this::onResponse);
    }

    private void onResponse(@Nullable TxnResult response, @Nullable StoreException failure) {
      if (response == null) {
        onFailure(failure);
      } else if (response.succeeded()) {
        acquisition.onEntered(response.revision(), true);
      } else if (onlyIfFree) {
        onRejected(FenceKey.of(response));
      } else {
        onContended((TxnResult) response.results().getFirst());
      }
    }

    private void onContended(TxnResult behind) {
      if (behind.succeeded()) {
        acquisition.onEntered(behind.revision(), false);
        return;
      }
      for (int read = 1; read < behind.results().size(); read++) {
        KeyValue conflicting = behind.range(read).first();
        if (conflicting != null) {
          onFailure(queued.predecessors().conflict(conflicting.key()));
          return;
        }
      }
      onRejected(FenceKey.of(behind));
    }

    private void onFailure(@Nullable StoreException failure) {
      if (failure instanceof LeaseNotFoundException) {
        session.sessionLease().end(LossReason.EXPIRED);
      } else if (failure instanceof IndeterminateException) {
        PendingDeletion.remove(session, queued.key(), PendingDeletion.Doubt.CREATION);
        acquisition.abandon(
            new UnavailableException(
                RecipeName.of(queued.key())
                    + ": acquisition failed; the attempt is being rolled back; safe to retry",
                failure));
      } else if (failure != null) {
        acquisition.releaseTicket();
        acquisition.abandon(failure);
      }
    }

    private void onRejected(Revision actual) {
      boolean hasMoved = !actual.equals(gate);
      if (hasMoved && attempts < ATTEMPTS_MAX && !acquisition.isEnded()) {
        session.fenceKey().isAt(actual);
        send();
        return;
      }
      if (hasMoved || onlyIfFree) { // otherwise another writer has created this exact key
        acquisition.releaseTicket();
      }
      if (onlyIfFree && !hasMoved) {
        acquisition.onNotFree();
      } else {
        acquisition.abandon(
            new UnavailableException(
                RecipeName.of(queued.key())
                    + ": acquisition failed while other attempts of this session were being rolled back; safe to retry"));
      }
    }
  }
}
