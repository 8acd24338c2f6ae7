package io.replistore.api.error;

import io.replistore.api.Bytes;

/**
 * An ephemeral key could not be created, because the key exists. Nothing was changed. The key may
 * still belong to a process that has just died; it is deleted when that process's lease expires.
 */
public final class KeyExistsException extends RequestException {
  private static final long serialVersionUID = 1L;

  private final transient Bytes key;

  /** Reports that {@code key} exists. */
  public KeyExistsException(Bytes key) {
    super(
        "the key exists and was not changed; wait until it is deleted, or take it over with the"
            + " option replacing(): "
            + key);
    this.key = key;
  }

  /** Returns the key that was given. */
  public Bytes key() {
    return key;
  }
}
