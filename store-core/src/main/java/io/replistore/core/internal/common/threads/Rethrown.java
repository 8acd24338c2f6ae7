package io.replistore.core.internal.common.threads;

import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.StorageException;
import io.replistore.api.error.StoreException;

/** Prepares a failure from another thread to be thrown by a blocking call. */
public final class Rethrown {
  private Rethrown() {}

  /**
   * Copies {@code failure} for the calling thread, because several threads may wait for the same
   * thing, such as the shared session. The copy has this thread's stack trace, so a log shows which
   * application call failed. A failure that stopped the whole store keeps its original stack trace,
   * which is more useful.
   */
  public static StoreException here(StoreException failure) {
    StoreException own = failure.copy();
    if (!(failure instanceof StorageException) && !(failure instanceof CorruptionException)) {
      own.fillInStackTrace();
    }
    return own;
  }
}
