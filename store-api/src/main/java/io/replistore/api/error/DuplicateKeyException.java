package io.replistore.api.error;

import io.replistore.api.Bytes;

/**
 * A transaction could put a key twice, or put and delete it (etcd: {@code duplicate key given in
 * txn request}).
 */
public final class DuplicateKeyException extends RequestException {
  private static final long serialVersionUID = 1L;

  private final transient Bytes key;

  /** Reports that the transaction writes {@code key} more than once. */
  public DuplicateKeyException(Bytes key) {
    super("a transaction may write a key only once; nothing was changed: " + key);
    this.key = key;
  }

  /** Returns the key that is put. */
  public Bytes key() {
    return key;
  }
}
