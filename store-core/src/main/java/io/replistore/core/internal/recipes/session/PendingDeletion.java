package io.replistore.core.internal.recipes.session;

import io.replistore.api.Bytes;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.error.StoreException;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * A key that has to be deleted. If it is not certain that this has worked, the deletion is repeated
 * after each renewal of the lease. It ends when the deletion is certain, or when the lease ends,
 * because that deletes the key too.
 */
public final class PendingDeletion implements SessionLease.Dependent {
  private static final int OVER = -1;

  private final BoundSession session;
  private final Op deletion;
  private final Doubt doubt;
  private final Runnable onUnused;

  /**
   * The number of deletions sent, or {@link #OVER} once no more will be. If only one was sent, none
   * is in flight when its response arrives, and the key may be reused.
   */
  private final AtomicInteger deletions = new AtomicInteger();

  /** Which request may still be in flight. */
  public enum Doubt {
    /** None. */
    NONE,
    /**
     * The request that creates the key. So the gate of the session is written as well, and that
     * request fails (see {@link FenceKey}).
     */
    CREATION,
    /** Any other request that changes the key. Nothing fences it, so the key is never reused. */
    OTHER
  }

  /**
   * A key to be deleted.
   *
   * @param onUnused runs once the key is gone, if no other deletion is in flight
   */
  private PendingDeletion(BoundSession session, Op deletion, Doubt doubt, Runnable onUnused) {
    this.session = session;
    this.deletion = deletion;
    this.doubt = doubt;
    this.onUnused = onUnused;
  }

  public static void remove(BoundSession session, Bytes key, Doubt doubt) {
    Runnable onUnused =
        doubt != Doubt.OTHER ? () -> session.sessionLease().tickets().release(key) : () -> {};
    new PendingDeletion(session, Op.delete(key), doubt, onUnused).begin();
  }

  /** Uses {@code deletion} to undo a gated request that may still be in flight. Does not block. */
  public static void undo(BoundSession session, Op deletion) {
    new PendingDeletion(session, deletion, Doubt.CREATION, () -> {}).begin();
  }

  private void begin() {
    session.sessionLease().add(this);
    send();
  }

  private void send() {
    if (deletions.getAndUpdate(count -> count == OVER ? OVER : count + 1) == OVER) {
      return;
    }
    TxnRequest request =
        doubt == Doubt.CREATION
            ? TxnRequest.when().then(session.fenceKey().move(), deletion)
            : TxnRequest.when().then(deletion);
    session.send(request, this::onResponse);
  }

  private void onResponse(@Nullable TxnResult done, @Nullable StoreException failure) {
    if (done != null || failure instanceof LeaseNotFoundException) {
      end();
    } else if (failure instanceof NoSpaceException) {
      // Only the gate needs quota. Delete the key without it now, so that others need not wait.
      session.send(TxnRequest.when().then(deletion), (deleted, rejected) -> {});
    }
  }

  private void end() {
    session.sessionLease().remove(this);
    if (deletions.getAndSet(OVER) == 1) {
      onUnused.run();
    }
  }

  @Override
  public boolean awaitsRenewal() {
    return true;
  }

  @Override
  public void onLeaseRenewed() {
    send();
  }

  @Override
  public void onLeaseEnd(LossReason reason) {
    // The end of the lease deleted the key, and a late request to create it is rejected.
    end();
  }
}
