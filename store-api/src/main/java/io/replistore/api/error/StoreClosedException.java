package io.replistore.api.error;

/**
 * The store was closed before the request was executed. The request was not applied, and never will
 * be.
 */
public final class StoreClosedException extends StoreException {
  private static final long serialVersionUID = 1L;

  /** Reports that the store is closed. */
  public StoreClosedException() {
    super("the store is closed", null);
  }
}
