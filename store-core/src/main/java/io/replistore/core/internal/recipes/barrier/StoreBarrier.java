package io.replistore.core.internal.recipes.barrier;

import io.replistore.api.Bytes;
import io.replistore.api.coordination.SharedBarrier;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.StoreException;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.core.internal.recipes.runtime.BlockingWaits;
import io.replistore.core.internal.recipes.runtime.EventWait;
import io.replistore.core.internal.recipes.runtime.Nonces;
import io.replistore.core.internal.recipes.runtime.RecipeStore;
import io.replistore.core.internal.recipes.session.RecipeKind;
import io.replistore.core.internal.recipes.session.SessionSource;
import java.time.Duration;
import java.util.Optional;

/** A barrier that is held as long as its key exists. */
public final class StoreBarrier implements SharedBarrier {
  private final RecipeStore store;
  private final Bytes key;
  private final SessionSource sessions;

  public StoreBarrier(SessionSource sessions, String name) {
    this.store = sessions.store();
    this.key = RecipeKind.BARRIER.keys(name).key("held");
    this.sessions = sessions;
  }

  @Override
  public boolean hold() {
    sessions.checkPermitted("hold");
    Bytes mark = Bytes.utf8(Nonces.next());
    try {
      return store.txn().when(Compare.notExists(key)).then(Op.put(key, mark)).commit().succeeded();
    } catch (IndeterminateException e) {
      if (!Thread.currentThread().isInterrupted() && isHeldAs(mark, e)) {
        return true;
      }
      throw e;
    }
  }

  /** Whether the key has {@code mark}. False is inconclusive: the write may still be in flight. */
  private boolean isHeldAs(Bytes mark, IndeterminateException lost) {
    try {
      return store.kv().get(key).find().filter(entry -> entry.value().equals(mark)).isPresent();
    } catch (StoreException e) {
      lost.addSuppressed(e);
      return false;
    }
  }

  @Override
  public boolean release() {
    sessions.checkPermitted("release");
    return store.kv().delete(key).deleted() > 0;
  }

  @Override
  public boolean isHeld() {
    return store.kv().get(key).exists();
  }

  @Override
  public boolean await(Duration timeout) {
    return EventWait.awaitKey(
        store,
        key,
        Optional::isEmpty,
        BlockingWaits.deadline(timeout, sessions.context().ticker()));
  }
}
