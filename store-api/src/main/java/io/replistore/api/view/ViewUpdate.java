package io.replistore.api.view;

import java.util.List;

/**
 * The difference between two snapshots of a view.
 *
 * @param before the snapshot that was reported before; for the first update, an empty one at
 *     revision zero
 * @param after the latest snapshot
 * @param changes the difference, in the order of the keys; never empty
 */
public record ViewUpdate(ViewSnapshot before, ViewSnapshot after, List<ViewChange> changes) {
  /** Stores an unmodifiable copy of {@code changes}. */
  public ViewUpdate {
    changes = List.copyOf(changes);
  }
}
