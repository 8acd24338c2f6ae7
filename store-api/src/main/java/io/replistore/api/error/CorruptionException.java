package io.replistore.api.error;

import org.jspecify.annotations.Nullable;

/**
 * The data on disk or in memory is not what the store has written, or an invariant of the store is
 * violated. The store has stopped itself, because it could return wrong results. The other members
 * continue.
 */
public sealed class CorruptionException extends StoreException permits DataLostException {
  private static final long serialVersionUID = 1L;

  /** Reports the corruption described by {@code what}. */
  public CorruptionException(String what) {
    super(what, null);
  }

  /** Reports the corruption described by {@code what}, which was detected through {@code cause}. */
  public CorruptionException(String what, @Nullable Throwable cause) {
    super(what, cause);
  }
}
