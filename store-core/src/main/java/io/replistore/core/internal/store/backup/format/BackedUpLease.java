package io.replistore.core.internal.store.backup.format;

import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.store.codec.LeaseCodec;
import java.time.Duration;

/**
 * A lease in a backup.
 *
 * @param id the lease ID
 * @param ttlMillis the granted TTL
 * @param remainingMillis the remaining TTL at the last checkpoint; zero means the full TTL
 */
public record BackedUpLease(long id, long ttlMillis, long remainingMillis) {
  /**
   * The TTL of a lease that has keys, but whose TTL is not in the backup. It leaves an operator
   * time to put those keys again. It is not configurable, because all members must restore the same
   * state.
   */
  public static final Duration ASSUMED_TTL = Duration.ofHours(1);

  public static BackedUpLease of(LeaseId id, LeaseCodec.Entry lease) {
    return new BackedUpLease(id.value(), lease.ttlMillis(), lease.remainingMillis());
  }

  void writeTo(ByteWriter out) {
    out.putLong(id);
    out.putNumber(ttlMillis);
    out.putNumber(remainingMillis);
  }

  static BackedUpLease read(ByteReader in) {
    return new BackedUpLease(in.getLong(), in.getNumber(), in.getNumber());
  }
}
