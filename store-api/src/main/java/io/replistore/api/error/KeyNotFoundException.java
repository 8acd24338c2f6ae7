package io.replistore.api.error;

import io.replistore.api.Bytes;

/**
 * A put was to keep the value or the lease of a key, but the key does not exist (etcd: {@code key
 * not found}).
 */
public final class KeyNotFoundException extends RequestException {
  private static final long serialVersionUID = 1L;

  private final transient Bytes key;

  /** Reports that {@code key} does not exist. */
  public KeyNotFoundException(Bytes key) {
    super("key not found: " + key);
    this.key = key;
  }

  /** Returns the key that was given. */
  public Bytes key() {
    return key;
  }
}
