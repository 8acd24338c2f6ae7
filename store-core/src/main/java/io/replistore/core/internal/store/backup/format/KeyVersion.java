package io.replistore.core.internal.store.backup.format;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.store.codec.IndexEntry;

/**
 * One version of a key, or its delete.
 *
 * @param key which key
 * @param mod the main revision of the change
 * @param sub its sub revision
 * @param deleted whether it deleted the key; the rest is then zero or empty
 * @param create the main revision that created the key
 * @param version the number of puts since the creation
 * @param lease the lease, or zero
 * @param value what was put
 * @param ttlMillis the TTL of the lease; zero if it is unknown, or only in the list of leases
 */
public record KeyVersion(
    Bytes key,
    long mod,
    int sub,
    boolean deleted,
    long create,
    long version,
    long lease,
    Bytes value,
    long ttlMillis) {
  public KeyVersion(
      Bytes key,
      long mod,
      int sub,
      boolean deleted,
      long create,
      long version,
      long lease,
      Bytes value) {
    this(key, mod, sub, deleted, create, version, lease, value, 0);
  }

  public static KeyVersion delete(Bytes key, long mod, int sub) {
    return new KeyVersion(key, mod, sub, true, 0, 0, 0, Bytes.empty());
  }

  public static KeyVersion of(Bytes key, IndexEntry entry, Bytes value) {
    return new KeyVersion(
        key,
        entry.mod(),
        entry.sub(),
        false,
        entry.create(),
        entry.version(),
        entry.lease(),
        value);
  }

  public KeyVersion withTtl(long millis) {
    return millis == ttlMillis
        ? this
        : new KeyVersion(key, mod, sub, deleted, create, version, lease, value, millis);
  }

  public KeyValue toKeyValue() {
    return new KeyValue(
        key, value, Revision.of(create), Revision.of(mod), version, LeaseId.of(lease));
  }
}
