package io.replistore.api.error;

import org.jspecify.annotations.Nullable;

/**
 * The store cannot serve the request now. The request was definitely not applied and never will be,
 * so it is safe to retry. A retry alone does not restore a lost lock or claim ({@link
 * HoldLostException}), or free space in a full store ({@link NoSpaceException}).
 */
public non-sealed class UnavailableException extends StoreException {
  private static final long serialVersionUID = 1L;

  /** Reports unavailability; {@code reason} is a constant text that explains it. */
  public UnavailableException(String reason) {
    super(reason, null);
  }

  /** Works like {@link #UnavailableException(String)}, with a cause. */
  public UnavailableException(String reason, @Nullable Throwable cause) {
    super(reason, cause);
  }
}
