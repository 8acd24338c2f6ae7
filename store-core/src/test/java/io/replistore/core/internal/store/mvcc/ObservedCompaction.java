package io.replistore.core.internal.store.mvcc;

import io.replistore.core.internal.recipes.Proxies;
import io.replistore.core.internal.store.storage.OrderedStorage;

/** Lets a test delay the removal of compacted versions. */
public final class ObservedCompaction {
  private ObservedCompaction() {}

  /**
   * Wraps {@code storage} so that a {@link Compactor} runs {@code task} before each batch, without
   * a lock.
   */
  public static OrderedStorage in(OrderedStorage storage, Runnable task) {
    return Proxies.of(
        OrderedStorage.class,
        storage,
        (method, args) -> {
          if (method.getName().equals("newBatch") && isCalledByCompactor()) {
            task.run();
          }
          return Proxies.call(storage, method, args);
        });
  }

  private static boolean isCalledByCompactor() {
    String compactor = Compactor.class.getName();
    return StackWalker.getInstance()
        .walk(frames -> frames.anyMatch(frame -> frame.getClassName().equals(compactor)));
  }
}
