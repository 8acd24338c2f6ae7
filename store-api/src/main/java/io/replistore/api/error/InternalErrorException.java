package io.replistore.api.error;

import org.jspecify.annotations.Nullable;

/**
 * The store has hit a bug in its own code. No check has found damaged data, so the member keeps its
 * data and does not repair itself. If it happened on one of the store's threads, the store has
 * stopped itself, as {@link io.replistore.api.ReplicatedStore#status()} reports, and the other
 * members continue. Reopen the store on the same directory, and report the stack trace.
 */
public final class InternalErrorException extends StorageException {
  private static final long serialVersionUID = 1L;

  /** Reports that the operation described by {@code what} failed unexpectedly. */
  public InternalErrorException(String what, @Nullable Throwable cause) {
    super(
        "internal error (report this bug in Replistore; if the store has stopped, reopen it with its data): "
            + what,
        cause);
  }
}
