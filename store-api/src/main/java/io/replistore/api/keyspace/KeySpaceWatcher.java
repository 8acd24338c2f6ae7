package io.replistore.api.keyspace;

import io.replistore.api.watch.WatchListener;
import io.replistore.api.watch.WatchSignal;

/**
 * Receives the changes of a key space. The contract of {@link WatchListener} applies: one call at a
 * time, in revision order, without gaps or duplicates; the last call is {@link #onCompacted} or
 * {@link #onClosed}. A change that cannot be decoded is reported as {@link KeyChange.Undecodable},
 * and the watch continues. An end for which the watcher has no method of its own, as in a lambda,
 * raises {@link io.replistore.api.cluster.Alarm#RECIPE_BLOCKED}.
 *
 * @param <K> the type of the keys
 * @param <V> the type of the values
 */
@FunctionalInterface
public interface KeySpaceWatcher<K, V> {
  /** Called when keys have changed. */
  void onChanges(KeyChanges<K, V> changes);

  /**
   * Called when the watcher has missed changes because of a compaction, and has ended. Read the key
   * space again, and start a new watch from that revision. Does nothing by default.
   */
  default void onCompacted(WatchSignal.Compacted compacted) {}

  /** Called when all changes up to a revision have been delivered. Does nothing by default. */
  default void onProgress(WatchSignal.Progress progress) {}

  /** Called when the watcher has ended. Does nothing by default. */
  default void onClosed(WatchSignal.Closed closed) {}
}
