package io.replistore.core.recipes.request;

import io.replistore.api.ReplicatedStore;

/** A store, or a part of one, in which recipes can free space even when it is full. */
public interface ReserveAccess {
  /**
   * The same store with a reserve above the quota for transactions and lease grants. Only for small
   * writes that must precede deletes, such as the claim on a queue item and its session.
   */
  ReplicatedStore reserve();

  /** The reserve of {@code store} if it has one; otherwise {@code store} itself. */
  static ReplicatedStore of(ReplicatedStore store) {
    return store instanceof ReserveAccess both ? both.reserve() : store;
  }
}
