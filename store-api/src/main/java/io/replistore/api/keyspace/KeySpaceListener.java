package io.replistore.api.keyspace;

import io.replistore.api.error.StoreException;
import org.jspecify.annotations.Nullable;

/**
 * Is notified when a {@link KeySpaceView} changes. The contract of {@link
 * io.replistore.api.view.ViewListener} applies: each call reports the net difference since the
 * previous one, there is one call at a time, and exceptions are logged.
 *
 * @param <K> the type of the keys
 * @param <V> the type of the values
 */
@FunctionalInterface
public interface KeySpaceListener<K, V> {
  /**
   * Called when the view has changed. The first call reports all existing entries as puts. The
   * changes are in key order.
   */
  void onChanged(KeyChanges<K, V> changes);

  /**
   * Called when the view has ended; its last snapshot can still be read. Does nothing by default.
   *
   * @param failure the cause; null if the view was closed by {@link KeySpaceView#close}
   */
  default void onClosed(@Nullable StoreException failure) {}
}
