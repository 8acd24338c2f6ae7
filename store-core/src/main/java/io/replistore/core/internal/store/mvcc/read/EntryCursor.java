package io.replistore.core.internal.store.mvcc.read;

import io.replistore.api.Bytes;
import io.replistore.core.internal.store.codec.IndexEntry;

/**
 * Iterates over keys in one {@link Direction}, with their versions at one revision. Keys and
 * entries are decoded on demand, so counting is cheap. Not thread-safe.
 */
public interface EntryCursor extends AutoCloseable {
  /** An empty cursor. */
  EntryCursor NONE =
      new EntryCursor() {
        @Override
        public boolean isValid() {
          return false;
        }

        @Override
        public void next() {
          throw new IllegalStateException("the cursor is empty");
        }

        @Override
        public Bytes key() {
          throw new IllegalStateException("the cursor is empty");
        }

        @Override
        public IndexEntry entry() {
          throw new IllegalStateException("the cursor is empty");
        }

        @Override
        public void close() {}
      };

  boolean isValid();

  void next();

  Bytes key();

  /** The version of the current key. */
  IndexEntry entry();

  @Override
  void close();
}
