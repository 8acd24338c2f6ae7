package io.replistore.api.keyspace;

import io.replistore.api.Revision;
import io.replistore.api.error.UndecodableException;
import java.util.Objects;

/**
 * A change to one key of a key space.
 *
 * @param <K> the type of the keys
 * @param <V> the type of the values
 */
public sealed interface KeyChange<K, V> {
  /**
   * The key was put.
   *
   * @param entry the entry after the put
   * @param <K> the type of the keys
   * @param <V> the type of the values
   */
  record Put<K, V>(Entry<K, V> entry) implements KeyChange<K, V> {
    /** Checks that {@code entry} is not null. */
    public Put {
      Objects.requireNonNull(entry, "entry");
    }
  }

  /**
   * The key was deleted.
   *
   * @param key the key
   * @param revision for a watcher, the revision of the deletion; for a view, some revision at which
   *     the key does not exist
   * @param <K> the type of the keys
   * @param <V> the type of the values
   */
  record Deleted<K, V>(K key, Revision revision) implements KeyChange<K, V> {
    /** Checks that no component is null. */
    public Deleted {
      Objects.requireNonNull(key, "key");
      Objects.requireNonNull(revision, "revision");
    }
  }

  /**
   * A change to an entry whose key or value cannot be decoded.
   *
   * @param failure identifies the key and the part that cannot be decoded
   * @param revision the revision of the change
   * @param <K> the type of the keys
   * @param <V> the type of the values
   */
  record Undecodable<K, V>(UndecodableException failure, Revision revision)
      implements KeyChange<K, V> {
    /** Checks that no component is null. */
    public Undecodable {
      Objects.requireNonNull(failure, "failure");
      Objects.requireNonNull(revision, "revision");
    }
  }
}
