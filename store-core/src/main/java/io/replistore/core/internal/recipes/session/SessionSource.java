package io.replistore.core.internal.recipes.session;

import io.replistore.api.coordination.SessionRecipes;
import io.replistore.api.error.HoldLostException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.UnavailableException;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.recipes.runtime.BlockingWaits;
import io.replistore.core.internal.recipes.runtime.RecipeContext;
import io.replistore.core.internal.recipes.runtime.RecipeStore;
import io.replistore.core.internal.recipes.runtime.RequestFailures;
import java.util.concurrent.CompletableFuture;

/** Supplies a recipe with the session to use next. */
public interface SessionSource {
  /** The library's own implementation of {@link SessionRecipes}, as opposed to a decorator. */
  interface Provider {
    SessionSource sessions();
  }

  /** The scope of the store that contains the keys. */
  RecipeStore store();

  /** The sessions of the whole store. */
  SessionRegistry registry();

  default RecipeContext context() {
    return registry().context();
  }

  /**
   * Throws if the scope is read-only.
   *
   * @throws NotPermittedException naming {@code operation}
   */
  void checkPermitted(String operation);

  /** The session to use, once it is open; fails if opening fails. */
  CompletableFuture<BoundSession> next();

  /**
   * Throws if it is certain that no session is available.
   *
   * @throws HoldLostException if it has ended and is not replaced
   * @throws StoreClosedException if the store is closed
   */
  void checkUsable();

  /** Whether a session that was lost is replaced by another one. */
  boolean isReplaced();

  /**
   * The session to use, waiting until it is opened.
   *
   * @throws HoldLostException if it has ended and is not replaced
   * @throws UnavailableException if it could not be opened, or the thread was interrupted
   * @throws StoreClosedException if the store is closed
   */
  default BoundSession now() {
    return await(awaitable());
  }

  private CompletableFuture<BoundSession> awaitable() {
    CompletableFuture<BoundSession> next = next();
    if (!next.isDone() && context().async().dispatcher().holdsUpFailover()) {
      throw BlockingWaits.noLeader(store());
    }
    return next;
  }

  private BoundSession await(CompletableFuture<BoundSession> next) {
    context().async().dispatcher().beforeWait(next);
    return BlockingWaits.result(next);
  }

  /**
   * The session to use, waiting until it is open or {@code deadline} has passed. Opening has its
   * own timeout, after which it is retried.
   */
  default BoundSession now(Deadline deadline) {
    while (true) {
      CompletableFuture<BoundSession> next = awaitable();
      boolean isKnown = next.isDone();
      try {
        return await(
            isKnown ? next : BlockingWaits.within(next, deadline, store(), context().ticker()));
      } catch (UnavailableException e) {
        boolean isOver = isKnown || deadline.isOver() || Thread.currentThread().isInterrupted();
        if (isOver || !RequestFailures.hasNoResponse(e)) {
          throw e;
        }
      }
    }
  }
}
