package io.replistore.core.internal.recipes.view;

import io.replistore.api.view.ViewChange;
import io.replistore.api.view.ViewSnapshot;
import java.util.List;

/** A snapshot that can be compared with another without visiting the entries that they share. */
public interface DiffableSnapshot extends ViewSnapshot {
  /**
   * The changes that turn {@code other} into this snapshot, in key order.
   *
   * @param other an older or newer snapshot of the same view
   */
  List<ViewChange> changesFrom(ViewSnapshot other);
}
