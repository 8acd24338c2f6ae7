package io.replistore.core.internal.recipes.lock;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.error.StoreException;
import io.replistore.api.kv.GetOptions;
import io.replistore.api.kv.GetResult;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.WatchSignal;
import io.replistore.core.internal.recipes.runtime.BlockedRecipes;
import io.replistore.core.internal.recipes.runtime.ListWatch;
import io.replistore.core.internal.recipes.runtime.RequestFailures;
import io.replistore.core.internal.recipes.session.BoundSession;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Ends an acquisition when its key was deleted, as soon as this member has applied the deletion. It
 * retries for as long as the acquisition is held, and health shows while it is rejected.
 */
final class KeyWatch implements ListWatch.Handler {
  private final Acquisition held;
  private final BoundSession session;
  private final Bytes key;
  private final ListWatch listWatch;
  private final BlockedRecipes.Status status;
  private final AtomicBoolean ended = new AtomicBoolean();

  KeyWatch(Acquisition held) {
    this.held = held;
    session = held.session();
    key = held.key();
    status = session.context().blocked().add("the watcher of held key", key);
    listWatch =
        new ListWatch(
            session.store()::watch, KeyRange.single(key), session.context().ticker(), this);
  }

  /** Does not block. On a member, a key that is already gone is reported before this returns. */
  void start() {
    listWatch.start();
  }

  @Override
  public CompletableFuture<WatchOptions> list() {
    return session.context().async().isRemote()
        ? session.store().async().kv().get(key, GetOptions::serializable).thenApply(this::onRead)
        : CompletableFuture.completedFuture(
            onRead(session.store().kv().get(key, GetOptions::serializable)));
  }

  private WatchOptions onRead(GetResult now) {
    if (now.find().filter(found -> found.createRevision().equals(held.token())).isEmpty()) {
      end(LossReason.DELETED);
    }
    return WatchOptions.DEFAULT.from(now.revision().next()).withoutPuts();
  }

  @Override
  public boolean onFailure(StoreException failure) {
    if (RequestFailures.isFinal(failure)) {
      end(LossReason.STORE_CLOSED);
    } else if (held.isEnded()) {
      end(LossReason.CLOSED);
    } else {
      status.onFailure(failure);
    }
    return !ended.get();
  }

  @Override
  public void onWatching() {
    status.onWorking();
  }

  @Override
  public void onEvents(WatchSignal.Events events) {
    end(LossReason.DELETED);
  }

  @Override
  public void onClosed(WatchSignal.Closed signal) {
    if (held.isEnded()) {
      end(LossReason.CLOSED);
    } else {
      listWatch.restart(); // ends this watch if the store is closed
    }
  }

  private void end(LossReason reason) {
    if (!ended.getAndSet(true)) {
      listWatch.close();
      status.close();
      held.lose(reason);
    }
  }
}
