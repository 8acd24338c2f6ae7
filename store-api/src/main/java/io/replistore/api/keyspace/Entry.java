package io.replistore.api.keyspace;

import io.replistore.api.Revision;
import io.replistore.api.lease.LeaseId;
import java.util.Objects;

/**
 * A key of a key space with its value at some revision; see {@link io.replistore.api.KeyValue}.
 *
 * @param key the key
 * @param value the key's value
 * @param createRevision the revision of the put that created the key
 * @param modRevision the revision of the latest put; pass it to {@link KeySpace#compareAndSet}
 * @param version the number of puts since the key was created, from 1
 * @param lease the lease that the key is attached to, or {@link LeaseId#NONE}
 * @param <K> the type of the keys
 * @param <V> the type of the values
 */
public record Entry<K, V>(
    K key, V value, Revision createRevision, Revision modRevision, long version, LeaseId lease) {
  /** Checks that the key and the value are not null. */
  public Entry {
    Objects.requireNonNull(key, "key");
    Objects.requireNonNull(value, "value");
  }
}
