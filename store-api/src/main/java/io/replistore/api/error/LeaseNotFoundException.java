package io.replistore.api.error;

import io.replistore.api.lease.LeaseId;

/**
 * No lease has this ID: it was never granted, was revoked, or has expired (etcd: {@code requested
 * lease not found}).
 */
public final class LeaseNotFoundException extends RequestException {
  private static final long serialVersionUID = 1L;

  private final transient LeaseId lease;

  /** Reports that {@code lease} does not exist. */
  public LeaseNotFoundException(LeaseId lease) {
    super("lease not found; it has expired, was revoked, or was never granted: " + lease);
    this.lease = lease;
  }

  /** Returns the ID that was given. */
  public LeaseId lease() {
    return lease;
  }
}
