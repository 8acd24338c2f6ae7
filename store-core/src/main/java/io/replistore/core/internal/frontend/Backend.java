package io.replistore.core.internal.frontend;

import io.replistore.api.KeyRange;
import io.replistore.api.watch.WatchListener;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.Watcher;
import io.replistore.core.internal.common.time.Ages;
import io.replistore.core.internal.recipes.runtime.LocalRenewals;
import io.replistore.core.internal.recipes.runtime.StoreIdentity;
import io.replistore.core.internal.recipes.session.SessionJournal;
import java.time.Duration;

/**
 * What differs between a member and a client: how a request reaches the data. A member serves
 * requests from its own state and its log, and a client sends them to a server. Thread-safe.
 */
public interface Backend {
  /** The application's requests, with futures whose dependent actions run on {@code callbacks}. */
  StoreCalls calls(Callbacks callbacks);

  /**
   * The same for the library's own requests.
   *
   * @param usesReserve whether transactions and lease grants may exceed the quota by the reserve
   */
  StoreCalls ownCalls(Callbacks callbacks, boolean usesReserve);

  /** Opens a watcher for the application, whose listener may block. */
  Watcher watch(KeyRange range, WatchOptions options, WatchListener listener);

  /** Opens a watcher for the library, whose listener runs on threads that nothing blocks. */
  Watcher watchOwn(KeyRange range, WatchOptions options, WatchListener listener);

  /** Opens a watcher for a client of the gateway, which the application's must not delay. */
  default Watcher watchForClient(KeyRange range, WatchOptions options, WatchListener listener) {
    return watch(range, options, listener);
  }

  /** Whether even a serializable read waits for the network. */
  boolean isRemote();

  /** A recent committed revision, or 0. Sends no request. */
  long revision();

  /** Increases when the data is replaced. Revisions of different epochs are not comparable. */
  long epoch();

  StoreIdentity identity();

  Ages ages();

  /** Throws if the backend will never serve again, so that no watcher or view waits in vain. */
  default void checkNotStopped() {}

  /** How long the backend has been unable to apply writes; zero if it can. */
  default Duration stall() {
    return Duration.ZERO;
  }

  /** The lease deadlines, if sessions can reach them without a request. */
  default LocalRenewals renewals() {
    return LocalRenewals.NONE;
  }

  /** Where the sessions are recorded for the next process. */
  default SessionJournal sessionJournal() {
    return SessionJournal.NONE;
  }
}
