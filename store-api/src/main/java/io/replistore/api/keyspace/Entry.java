package io.replistore.api.keyspace;

import io.replistore.api.Revision;
import io.replistore.api.error.UndecodableException;
import io.replistore.api.lease.LeaseId;
import java.util.Objects;
import java.util.Optional;

/**
 * A key of a key space with its value at some revision; see {@link io.replistore.api.KeyValue}.
 *
 * <p>An entry that cannot be decoded keeps its place in a page or a stream. It holds the {@link
 * #failure} instead of its key or value, and only the accessor of that part throws.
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

  /**
   * Returns the key.
   *
   * @throws UndecodableException if it cannot be decoded
   */
  @Override
  public K key() {
    return decoded(key);
  }

  /**
   * Returns the value.
   *
   * @throws UndecodableException if it cannot be decoded
   */
  @Override
  public V value() {
    return decoded(value);
  }

  /** Returns what {@link #key} or else {@link #value} throws; empty if both are decoded. */
  public Optional<UndecodableException> failure() {
    Object part = key instanceof UndecodableException ? key : value;
    return part instanceof UndecodableException e ? Optional.of(e) : Optional.empty();
  }

  private static <T> T decoded(T part) {
    if (part instanceof UndecodableException e) {
      throw e;
    }
    return part;
  }
}
