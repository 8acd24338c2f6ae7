package io.replistore.core.internal.store.storage.rocksdb;

import java.util.ArrayDeque;
import java.util.Deque;
import org.rocksdb.AbstractNativeReference;

/** Owns native handles and frees them in reverse order of creation. Not thread-safe. */
final class NativeHandles implements AutoCloseable {
  private final Deque<AbstractNativeReference> handles = new ArrayDeque<>();

  /** Takes ownership of {@code handle}. */
  <T extends AbstractNativeReference> T own(T handle) {
    handles.push(handle);
    return handle;
  }

  @Override
  public void close() {
    while (!handles.isEmpty()) {
      handles.pop().close();
    }
  }
}
