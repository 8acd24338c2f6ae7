package io.replistore.api.error;

import org.jspecify.annotations.Nullable;

/**
 * A check has found that the data on disk or in memory is not what the store has written. The store
 * has stopped itself, because it could return wrong results. The other members continue.
 */
public sealed class CorruptionException extends StoreException permits DataLostException {
  private static final long serialVersionUID = 1L;

  private final String finding;
  private final boolean hasRemedy;

  /** Reports the corruption described by {@code what}. */
  public CorruptionException(String what) {
    this(what, null);
  }

  /** Reports the corruption described by {@code what}, which was detected through {@code cause}. */
  public CorruptionException(String what, @Nullable Throwable cause) {
    this(what, null, cause);
  }

  CorruptionException(String finding, @Nullable String remedy, @Nullable Throwable cause) {
    super(remedy == null ? finding : finding + "; " + remedy, cause);
    this.finding = finding;
    this.hasRemedy = remedy != null;
  }

  /** Returns what is damaged: the message without the remedy. */
  public String finding() {
    return finding;
  }

  /**
   * Returns this failure with {@code remedy} at the end of its message, unless it already has one.
   */
  public CorruptionException withRemedy(String remedy) {
    return hasRemedy ? this : new CorruptionException(finding, remedy, getCause());
  }
}
