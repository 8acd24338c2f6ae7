package io.replistore.api.keyspace;

import io.replistore.api.Revision;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.view.LiveView;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * An in-memory copy of a key space that is kept up to date automatically. This is a {@link
 * LiveView} with the types of the key space, and has the same contract.
 *
 * <pre>{@code
 * try (KeySpaceView<String, Long> view = limits.view()) {
 *   long limit = view.snapshot().map().getOrDefault("orders", 100L);
 * }
 * }</pre>
 *
 * @param <K> the type of the keys
 * @param <V> the type of the values
 */
public interface KeySpaceView<K, V> extends AutoCloseable {
  /**
   * The underlying view of bytes, which also has the state, the failure, and the revisions and
   * leases of the entries.
   */
  LiveView bytes();

  /** The latest snapshot, after waiting for the first load; see {@link LiveView#snapshot}. */
  KeySpaceSnapshot<K, V> snapshot();

  /**
   * The value of {@code key} in the latest snapshot.
   *
   * @throws io.replistore.api.error.UndecodableException if the value cannot be decoded
   */
  default Optional<V> get(K key) {
    return Optional.ofNullable(snapshot().map().get(key));
  }

  /** Completes when a leader has confirmed the content; see {@link LiveView#ready}. */
  CompletableFuture<KeySpaceSnapshot<K, V>> ready();

  /** Completes when the view is at {@code revision} or later; see {@link LiveView#await}. */
  CompletableFuture<KeySpaceSnapshot<K, V>> await(Revision revision);

  /**
   * Calls {@code listener} with the current content and all changes; see {@link
   * LiveView#addListener}.
   */
  Subscription addListener(KeySpaceListener<K, V> listener);

  /** Ends the view. Closing twice does nothing. */
  @Override
  void close();
}
