package io.replistore.api.error;

import io.replistore.api.Revision;

/**
 * The requested revision does not exist yet (etcd: {@code required revision is a future revision}).
 */
public final class FutureRevisionException extends RequestException {
  private static final long serialVersionUID = 1L;

  private final transient Revision requested;
  private final transient Revision current;

  /** Reports that {@code requested} is above the {@code current} revision. */
  public FutureRevisionException(Revision requested, Revision current) {
    super("revision " + requested + " is in the future; the current revision is " + current);
    this.requested = requested;
    this.current = current;
  }

  /** Returns the requested revision. */
  public Revision requested() {
    return requested;
  }

  /** Returns the current revision of the store. */
  public Revision current() {
    return current;
  }
}
