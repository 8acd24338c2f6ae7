package io.replistore.core.recipes.session;

import io.replistore.api.StoreLimits;
import io.replistore.core.time.RevisionAges;
import io.replistore.core.time.Ticker;
import java.util.concurrent.Executor;

/**
 * What the recipes need besides a store.
 *
 * @param listeners calls listeners of the application, which may block
 * @param own runs what the library does besides
 * @param ticker the time, for renewals and for those who wait
 * @param limits the bounds of the store
 * @param ages how old the revisions of the store are
 */
public record RecipeContext(
    Executor listeners, Executor own, Ticker ticker, StoreLimits limits, RevisionAges ages) {
  /** A context that knows only the ages that recipes record themselves. */
  public RecipeContext(Executor listeners, Executor own, Ticker ticker, StoreLimits limits) {
    this(listeners, own, ticker, limits, new RevisionAges(ticker, () -> {}));
  }

  /** One executor for all, and the default limits. */
  public RecipeContext(Executor listeners, Ticker ticker) {
    this(listeners, listeners, ticker, StoreLimits.DEFAULT);
  }
}
