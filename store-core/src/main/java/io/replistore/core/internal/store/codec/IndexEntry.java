package io.replistore.core.internal.store.codec;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.lease.LeaseId;
import org.jspecify.annotations.Nullable;

/**
 * The index entry of one version of a key.
 *
 * @param create the main revision that created the key
 * @param mod the main revision of this version
 * @param sub its sub revision
 * @param version the number of puts since the creation
 * @param lease the lease, or zero
 * @param valueLength the length of the value, whether or not the value is inline
 * @param value the inline value; null if the value is only in the record of ({@code mod}, {@code
 *     sub})
 */
public record IndexEntry(
    long create,
    long mod,
    int sub,
    long version,
    long lease,
    int valueLength,
    @Nullable Bytes value) {

  /**
   * An entry for {@code version} with the value inline. The sub revision only locates the value in
   * the storage, so this entry needs none.
   */
  public static IndexEntry of(KeyValue version) {
    return new IndexEntry(
        version.createRevision().value(),
        version.modRevision().value(),
        0,
        version.version(),
        version.lease().value(),
        version.value().length(),
        version.value());
  }

  public KeyValue toKeyValue(Bytes key, Bytes withValue) {
    return new KeyValue(
        key, withValue, Revision.of(create), Revision.of(mod), version, LeaseId.of(lease));
  }

  public IndexEntry withValue(Bytes loaded) {
    return new IndexEntry(create, mod, sub, version, lease, valueLength, loaded);
  }

  public IndexEntry withoutValue() {
    return value == null
        ? this
        : new IndexEntry(create, mod, sub, version, lease, valueLength, null);
  }
}
