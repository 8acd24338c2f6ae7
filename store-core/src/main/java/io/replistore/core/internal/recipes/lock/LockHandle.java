package io.replistore.core.internal.recipes.lock;

import io.replistore.api.KeyRange;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.coordination.Fenced;
import io.replistore.api.coordination.FencingToken;
import io.replistore.api.coordination.HeldLock;
import io.replistore.api.coordination.HeldPermits;
import io.replistore.api.coordination.LossListener;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.MessageText;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.DeleteResult;
import io.replistore.api.kv.GetResult;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.recipes.runtime.BlockingWaits;
import io.replistore.core.internal.recipes.session.BoundSession;
import io.replistore.core.internal.recipes.session.PendingDeletion;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** The application's handle on a successful acquisition. */
public abstract class LockHandle implements Fenced {
  private final String name;
  private final Acquisition acquisition;

  /**
   * Watches for the key's deletion; null until the application first checks or listens for loss.
   */
  private final AtomicReference<@Nullable KeyWatch> watch = new AtomicReference<>();

  public LockHandle(String name, Acquisition acquisition) {
    this.name = name;
    this.acquisition = acquisition;
  }

  public String name() {
    return name;
  }

  public Acquisition acquisition() {
    return acquisition;
  }

  @Override
  public FencingToken token() {
    return new FencingToken(acquisition.token().value());
  }

  @Override
  public Compare guard() {
    return acquisition
        .session()
        .store()
        .origin()
        .bind(Compare.createRevision(acquisition.key()).isEqualTo(acquisition.token()));
  }

  @Override
  public String toString() {
    return MessageText.line(name) + " with token " + token();
  }

  @Override
  public boolean isHeld() {
    if (watch.get() == null
        && acquisition.isHeld()
        && acquisition.session().context().async().isRemote()) {
      readKey();
    }
    watchKey();
    return acquisition.isHeld();
  }

  /**
   * Nothing has watched the key so far, and on a client the watch reports only later. An
   * application that checks once, after its work, would never learn of a deletion.
   */
  private void readKey() {
    BoundSession session = acquisition.session();
    Duration limit =
        BlockingWaits.requestTimeout(
            Deadline.after(Duration.ZERO, session.context().ticker()), session.store());
    try {
      GetResult now =
          session.store().kv().get(acquisition.key(), o -> o.serializable().timeout(limit));
      if (now.find().filter(key -> key.createRevision().equals(acquisition.token())).isEmpty()) {
        acquisition.lose(LossReason.DELETED);
      }
    } catch (StoreException e) {
      // The watch retries, and reports a rejection.
    }
  }

  /**
   * Starts watching for the key's deletion, if it is held. This is lazy because most locks are
   * released before anything checks them, and a watcher would add much to their latency.
   */
  private void watchKey() {
    if (watch.get() == null && acquisition.isHeld()) {
      KeyWatch next = new KeyWatch(acquisition);
      if (watch.compareAndSet(null, next)) {
        next.start();
      }
    }
  }

  @Override
  public Subscription onLost(LossListener listener) {
    Subscription added = acquisition.loss().add(listener);
    watchKey();
    return added;
  }

  /**
   * Releases it if it is held, on the caller's thread, which may be one that the store's futures
   * depend on.
   */
  public void close() {
    if (!acquisition.release()) {
      return;
    }
    BoundSession session = acquisition.session();
    try {
      DeleteResult result =
          session
              .store()
              .kv()
              .delete(
                  KeyRange.single(acquisition.key()), o -> o.timeout(session.gracePeriod().next()));
      acquisition.onReleased(result.deleted());
    } catch (StoreException e) {
      retryRelease();
    }
  }

  /** Like {@link #close}, without blocking. A release is never rejected for overload. */
  public CompletableFuture<Void> closeAsync() {
    if (!acquisition.release()) {
      return CompletableFuture.completedFuture(null);
    }
    BoundSession session = acquisition.session();
    CompletableFuture<Void> released = new CompletableFuture<>();
    session.send(
        TxnRequest.when().then(Op.delete(acquisition.key())),
        o -> o.timeout(session.gracePeriod().next()),
        (deleted, failure) -> {
          if (deleted != null) {
            acquisition.onReleased(((DeleteResult) deleted.results().getFirst()).deleted());
          } else {
            retryRelease();
          }
          session.context().async().threads().execute(() -> released.complete(null));
        });
    return released;
  }

  /** The delete failed or its outcome is unknown, so it is retried in the background. */
  private void retryRelease() {
    acquisition.session().gracePeriod().onNoResponse();
    PendingDeletion.remove(acquisition.session(), acquisition.key(), PendingDeletion.Doubt.OTHER);
  }

  /** Releases it if it is held, without blocking. */
  public final void abandon() {
    acquisition.discard();
  }

  /** A lock. */
  static final class Lock extends LockHandle implements HeldLock {
    Lock(String name, Acquisition acquisition) {
      super(name, acquisition);
    }
  }

  /** Some permits of a semaphore. */
  static final class Permits extends LockHandle implements HeldPermits {
    private final int permits;

    Permits(String name, Acquisition acquisition, int permits) {
      super(name, acquisition);
      this.permits = permits;
    }

    @Override
    public int permits() {
      return permits;
    }
  }
}
