package io.replistore.api.error;

import io.replistore.api.lease.LeaseId;

/** A lease with this ID already exists (etcd: {@code lease already exists}). */
public final class LeaseExistsException extends RequestException {
  private static final long serialVersionUID = 1L;

  private final transient LeaseId lease;

  /** Reports that the ID {@code lease} is already in use. */
  public LeaseExistsException(LeaseId lease) {
    super("lease already exists: " + lease);
    this.lease = lease;
  }

  /** Returns the ID that was given. */
  public LeaseId lease() {
    return lease;
  }
}
