package io.replistore.core.backup.format;

/**
 * A lease in a backup.
 *
 * @param id the lease ID
 * @param ttlMillis the granted TTL
 * @param remainingMillis the remaining TTL at the last checkpoint; zero means the full TTL
 */
public record BackedUpLease(long id, long ttlMillis, long remainingMillis) {
  void writeTo(ByteWriter out) {
    out.putLong(id);
    out.putNumber(ttlMillis);
    out.putNumber(remainingMillis);
  }

  static BackedUpLease read(ByteReader in) {
    return new BackedUpLease(in.getLong(), in.getNumber(), in.getNumber());
  }
}
