package io.replistore.api.coordination;

import io.replistore.api.error.StoreException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Is notified when the owners in a {@link PartitionGroup} change. Intermediate states may be
 * skipped, but never the latest. Threads, blocking and exceptions are as for {@link
 * io.replistore.api.view.ViewListener}.
 */
@FunctionalInterface
public interface PartitionOwnersListener {
  /** Called with all owners, by partition. */
  void onOwners(Map<Integer, PartitionOwner> owners);

  /**
   * Called once when observing has ended.
   *
   * @param failure the cause; null if the subscription was closed
   */
  default void onClosed(@Nullable StoreException failure) {}
}
