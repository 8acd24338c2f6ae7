package io.replistore.api.error;

import org.jspecify.annotations.Nullable;

/**
 * The request is invalid, or conflicts with the state of the store. Nothing was changed. A retry
 * gives the same result until the request is corrected or the state of the store changes.
 */
public abstract non-sealed class RequestException extends StoreException {
  private static final long serialVersionUID = 1L;

  RequestException(String message) {
    super(message, null);
  }

  RequestException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
