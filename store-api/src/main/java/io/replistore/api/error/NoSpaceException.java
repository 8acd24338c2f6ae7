package io.replistore.api.error;

/**
 * The request would exceed the quota of the store, or the store has reached its quota before and is
 * still too full (etcd: {@code database space exceeded}). Also thrown while this member's or a
 * voter's disk is full. The request was not applied. Reads, deletes, compactions, and renewing or
 * revoking leases still work; see {@link io.replistore.api.StoreLimits.Builder#quotaBytes}.
 */
public final class NoSpaceException extends UnavailableException {
  private static final long serialVersionUID = 1L;

  private final long usedBytes;
  private final long quotaBytes;

  /** Reports that the store uses {@code usedBytes} of its {@code quotaBytes}. */
  public NoSpaceException(long usedBytes, long quotaBytes) {
    this(
        "the store is full: "
            + usedBytes
            + " of "
            + quotaBytes
            + " bytes; nothing was changed; delete keys and compact, or raise quotaBytes",
        usedBytes,
        quotaBytes);
  }

  /** Reports that something other than the data has reached its limit of {@code quotaBytes}. */
  public NoSpaceException(String message, long usedBytes, long quotaBytes) {
    super(message);
    this.usedBytes = usedBytes;
    this.quotaBytes = quotaBytes;
  }

  /** Returns the live bytes in the store, without the request. */
  public long usedBytes() {
    return usedBytes;
  }

  /** Returns the quota, in bytes. */
  public long quotaBytes() {
    return quotaBytes;
  }
}
