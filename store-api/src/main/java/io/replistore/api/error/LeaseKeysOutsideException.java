package io.replistore.api.error;

import io.replistore.api.KeyRange;
import io.replistore.api.lease.LeaseId;

/**
 * A lease was to be revoked on condition that all its keys lie in a range, but at least one lies
 * outside. The lease was not revoked.
 */
public final class LeaseKeysOutsideException extends RequestException {
  private static final long serialVersionUID = 1L;

  private final transient LeaseId lease;
  private final transient KeyRange within;

  /** Reports that a key attached to {@code lease} is outside the range {@code within}. */
  public LeaseKeysOutsideException(LeaseId lease, KeyRange within) {
    super("the lease " + lease + " has keys outside " + within);
    this.lease = lease;
    this.within = within;
  }

  /** Returns the ID that was given. */
  public LeaseId lease() {
    return lease;
  }

  /** Returns the range that was given. */
  public KeyRange within() {
    return within;
  }
}
