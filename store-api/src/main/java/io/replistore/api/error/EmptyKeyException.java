package io.replistore.api.error;

/** A key was empty; every key has at least one byte (etcd: {@code key is not provided}). */
public final class EmptyKeyException extends RequestException {
  private static final long serialVersionUID = 1L;

  /** Reports an empty key. */
  public EmptyKeyException() {
    super("the key is empty; it needs at least 1 byte");
  }
}
