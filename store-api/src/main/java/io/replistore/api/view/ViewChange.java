package io.replistore.api.view;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;

/** How one key differs between two snapshots of a view. */
public sealed interface ViewChange {
  /** Returns the key that differs. */
  Bytes key();

  /**
   * The key is new.
   *
   * @param now the current entry
   */
  record Added(KeyValue now) implements ViewChange {
    @Override
    public Bytes key() {
      return now.key();
    }
  }

  /**
   * The key was put again. If it was deleted in between, the two entries have different create
   * revisions.
   *
   * @param before the previous entry
   * @param now the current entry
   */
  record Changed(KeyValue before, KeyValue now) implements ViewChange {
    @Override
    public Bytes key() {
      return now.key();
    }
  }

  /**
   * The key no longer exists.
   *
   * @param before the previous entry
   */
  record Removed(KeyValue before) implements ViewChange {
    @Override
    public Bytes key() {
      return before.key();
    }
  }
}
