package io.replistore.api.view;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.error.LimitExceededException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * An in-memory copy of a key range that is kept up to date automatically, like an informer cache.
 * It lists the range once and then watches it. If it misses changes because of a compaction, it
 * relists the range.
 *
 * <p><b>Consistency.</b> Every {@link #snapshot} shows the range exactly as it was at one revision,
 * and the revisions of snapshots never decrease. A view shows a change shortly after this member
 * has applied it. To be sure to see a particular write, {@link #await} its revision. While a member
 * is partitioned from the cluster, its views do not change, although they are still {@link
 * State#LIVE}; {@code store.status()} reports whether there is a leader.
 *
 * <p><b>The first load.</b> A read waits for it, so it never reports a key as absent because the
 * content is unknown. Once the request timeout has passed since the view was opened, a read throws
 * {@link UnavailableException} at once, until the view has loaded. On a manual clock it never
 * waits. If no leader responds within 1 second, a member with data loads that data, which may be
 * old. {@link #ready} waits for a leader.
 *
 * <p><b>Without a leader.</b> Listing the range needs a leader, watching it does not. If there is
 * no leader when the range has to be listed, the view stays {@link State#STARTING} or {@link
 * State#RELISTING}, keeps its last content, and retries at least every 5 seconds; {@link #failure}
 * returns the last error. It does the same while a client lacks the permission to read the range,
 * or while the range exceeds the {@linkplain ViewOptions limits}. Both raise {@link
 * io.replistore.api.cluster.Alarm#RECIPE_BLOCKED} and fail the pending futures of {@link #ready}
 * and {@link #await}.
 *
 * <p><b>Threads.</b> Thread-safe. After the first load, no call blocks, and reads take no lock. A
 * view is not garbage collected while it is open: end it with {@link #close}, or by closing the
 * store.
 *
 * <pre>{@code
 * try (LiveView config = store.watch().view(KeyRange.prefix("/config/"))) {
 *   config.addListener(update -> reload(update.after()));
 *   String rate = config.get("/config/rate").map(KeyValue::valueUtf8).orElse("100");
 * }
 * }</pre>
 */
public interface LiveView extends AutoCloseable {
  /** The state of a view. */
  enum State {
    /** No leader has confirmed the content yet. It is unknown, or this member's local data. */
    STARTING,
    /** The view is loaded, and follows the changes of the store. */
    LIVE,
    /** The view has missed changes or outgrown its limits, and is reloading its range. */
    RELISTING,
    /** The view has ended, by {@link #close} or a {@link #failure}, and keeps its last content. */
    CLOSED
  }

  /** Returns the range that the view shows. */
  KeyRange range();

  /**
   * Returns the latest snapshot, after waiting for the first load. All reads use this method.
   *
   * @throws UnavailableException if the view has not loaded within the request timeout
   * @throws LimitExceededException while the range exceeds the limits of the view
   * @throws io.replistore.api.error.NotPermittedException if a client may not load the range
   * @throws StoreClosedException if the view or the store was closed before the first load
   */
  ViewSnapshot snapshot();

  /** Returns the entry of {@code key} in the latest snapshot; empty if the key does not exist. */
  default Optional<KeyValue> get(Bytes key) {
    return snapshot().get(key);
  }

  /** Works like {@link #get(Bytes)}, for the UTF-8 encoding of {@code key}. */
  default Optional<KeyValue> get(String key) {
    return snapshot().get(key);
  }

  /**
   * Returns the revision of the latest snapshot. It may be lower than the revision of the store
   * although the view is up to date, because writes outside of the range need not advance it.
   * {@link #await} does advance it.
   */
  default Revision revision() {
    return snapshot().revision();
  }

  /**
   * Completes with a snapshot when the view has every write that was acknowledged before it was
   * opened. This waits for a leader, without a time limit. The future may complete on a thread of
   * the store; see {@link io.replistore.api.AsyncStore}. Every call returns a new future.
   *
   * @return a future that fails with {@link StoreClosedException} if the view or the store is
   *     closed first, and with {@link LimitExceededException} if the range exceeds the limits of
   *     the view
   */
  CompletableFuture<ViewSnapshot> ready();

  /**
   * Completes with a snapshot that is not older than {@code revision}; the rules of {@link #ready}
   * apply. It waits at most the store's request timeout for this member to reach {@code revision}.
   * If the view is loading its range, it also waits for that, without a time limit.
   *
   * @return a future that fails with {@link UnavailableException} if this member does not reach
   *     {@code revision} in time. If the view ends first, it fails with {@link
   *     StoreClosedException} or with the failure of the view
   */
  CompletableFuture<ViewSnapshot> await(Revision revision);

  /** Returns the current state of the view. */
  State state();

  /**
   * Returns why the last attempt to read the range has failed, or why the view has ended, for
   * example {@link StoreClosedException} if the store was closed. Empty if the view is live, or was
   * closed by {@link #close}.
   */
  Optional<StoreException> failure();

  /**
   * Calls {@code listener} with the current content, and then whenever it changes. A listener that
   * is added twice is called twice. If the view has already ended, the listener receives the last
   * content, followed by {@link ViewListener#onClosed}.
   *
   * @return a subscription to close to remove the listener; a running call is not interrupted
   */
  Subscription addListener(ViewListener listener);

  /**
   * Ends the view. Listeners receive {@link ViewListener#onClosed}, and pending futures fail. Does
   * not wait for running listeners. Closing twice does nothing.
   */
  @Override
  void close();
}
