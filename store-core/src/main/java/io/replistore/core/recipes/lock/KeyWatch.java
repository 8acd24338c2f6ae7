package io.replistore.core.recipes.lock;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.Revision;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.error.StoreException;
import io.replistore.api.kv.GetOptions;
import io.replistore.api.kv.GetResult;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.WatchSignal;
import io.replistore.core.recipes.request.ListWatch;
import io.replistore.core.recipes.request.RequestFailures;
import io.replistore.core.recipes.session.BoundSession;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** Reports once that a key was deleted, as soon as this member has applied the deletion. */
final class KeyWatch implements ListWatch.Handler {
  private final BoundSession session;
  private final Bytes key;
  private final Revision created;
  private final Consumer<LossReason> onGone;
  private final ListWatch listWatch;
  private final AtomicBoolean ended = new AtomicBoolean();

  /** A watch of the {@code key} that was created at revision {@code created}. */
  KeyWatch(BoundSession session, Bytes key, Revision created, Consumer<LossReason> onGone) {
    this.session = session;
    this.key = key;
    this.created = created;
    this.onGone = onGone;
    this.listWatch =
        new ListWatch(
            session.part()::watch, KeyRange.single(key), session.context().ticker(), this);
  }

  /** Does not block. On a member, a key that is already gone is reported before this returns. */
  void start() {
    listWatch.start();
  }

  @Override
  public CompletableFuture<WatchOptions> list() {
    return session.context().async().isRemote()
        ? session.part().async().kv().get(key, GetOptions::serializable).thenApply(this::onRead)
        : CompletableFuture.completedFuture(
            onRead(session.part().kv().get(key, GetOptions::serializable)));
  }

  private WatchOptions onRead(GetResult now) {
    if (now.find().filter(found -> found.createRevision().equals(created)).isEmpty()) {
      end(LossReason.DELETED);
    }
    return WatchOptions.DEFAULT.from(now.revision().next()).withoutPuts();
  }

  @Override
  public boolean onFailure(StoreException failure) {
    if (!RequestFailures.isRetryable(failure)) {
      end(LossReason.STORE_CLOSED);
    }
    return !ended.get();
  }

  @Override
  public void onEvents(WatchSignal.Events events) {
    end(LossReason.DELETED);
  }

  @Override
  public void onClosed(WatchSignal.Closed signal) {
    start(); // ends this watch if the store is closed
  }

  private void end(LossReason reason) {
    if (!ended.getAndSet(true)) {
      listWatch.close();
      onGone.accept(reason);
    }
  }
}
