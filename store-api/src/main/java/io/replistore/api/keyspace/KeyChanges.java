package io.replistore.api.keyspace;

import io.replistore.api.Revision;
import io.replistore.api.StoredList;
import java.util.List;
import java.util.Objects;

/**
 * Consecutive changes of a key space, in order.
 *
 * @param changes never empty. If a revision is too large for memory, they are a {@link StoredList}
 * @param revision the latest revision that they cover
 * @param <K> the type of the keys
 * @param <V> the type of the values
 */
public record KeyChanges<K, V>(List<KeyChange<K, V>> changes, Revision revision) {
  /** Stores an unmodifiable copy of {@code changes}, unless it is a {@link StoredList}. */
  public KeyChanges {
    changes = changes instanceof StoredList ? changes : List.copyOf(changes);
    Objects.requireNonNull(revision, "revision");
  }

  /** The start revision for a new watch that resumes without gaps or duplicates. */
  public Revision resumeFrom() {
    return revision.next();
  }
}
