package io.replistore.core.recipes.coordination;

import io.replistore.api.ReplicatedStore;

/** A store or scope that has a separate variant for the library's own use. */
public interface InternalAccess {
  /**
   * The library's variant of this store. Its watch handlers and dependent stages run on threads
   * that the application cannot block, so they must not block or call application code.
   */
  ReplicatedStore inner();

  /** The inner variant of {@code store} if it has one; otherwise {@code store} itself. */
  static ReplicatedStore of(ReplicatedStore store) {
    return store instanceof InternalAccess both ? both.inner() : store;
  }
}
