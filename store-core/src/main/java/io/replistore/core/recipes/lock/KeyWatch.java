package io.replistore.core.recipes.lock;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.Revision;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.error.StoreException;
import io.replistore.api.kv.GetOptions;
import io.replistore.api.watch.WatchHandler;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.WatchSignal;
import io.replistore.api.watch.Watcher;
import io.replistore.core.recipes.request.RequestFailures;
import io.replistore.core.recipes.session.BoundSession;
import io.replistore.core.time.Backoff;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reports once that a key was deleted, as soon as this member has applied the deletion. */
final class KeyWatch implements WatchHandler {
  private final BoundSession session;
  private final Bytes key;
  private final Revision created;
  private final Consumer<LossReason> onGone;
  private final Backoff retries = new Backoff();
  private final AtomicBoolean ended = new AtomicBoolean();
  private volatile @Nullable Watcher watcher;

  /** A watch of the {@code key} that was created at revision {@code created}. */
  KeyWatch(BoundSession session, Bytes key, Revision created, Consumer<LossReason> onGone) {
    this.session = session;
    this.key = key;
    this.created = created;
    this.onGone = onGone;
  }

  /** Starts watching. If the key is already gone, that is reported before this returns. */
  void start() {
    if (ended.get()) {
      return;
    }
    try {
      Watcher started =
          session.part().watch().watch(KeyRange.single(key), WatchOptions::withoutPuts, this);
      watcher = started;
      if (ended.get()) {
        started.close(); // it ended before this watcher was stored
      }
    } catch (StoreException e) {
      onFailure(e, this::start);
      return;
    }
    check();
  }

  /** Detects a deletion that happened before the watcher started. */
  private void check() {
    if (ended.get()) {
      return;
    }
    try {
      boolean isThere =
          session.part().kv().get(key, GetOptions::serializable).find().stream()
              .anyMatch(found -> found.createRevision().equals(created));
      if (!isThere) {
        end(LossReason.DELETED);
      }
    } catch (StoreException e) {
      onFailure(e, this::check);
    }
  }

  private void onFailure(StoreException failure, Runnable attempt) {
    if (RequestFailures.mayPass(failure)) {
      session.context().ticker().schedule(retries.next(), attempt);
    } else {
      end(LossReason.STORE_CLOSED);
    }
  }

  @Override
  public void onEvents(WatchSignal.Events events) {
    end(LossReason.DELETED);
  }

  @Override
  public void onCompacted(WatchSignal.Compacted compacted) {
    start();
  }

  @Override
  public void onClosed(WatchSignal.Closed signal) {
    start(); // ends this watch if the store is closed
  }

  private void end(LossReason reason) {
    if (ended.getAndSet(true)) {
      return;
    }
    Watcher last = watcher;
    if (last != null) {
      last.close();
    }
    onGone.accept(reason);
  }
}
