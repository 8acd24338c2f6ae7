package io.replistore.api.keyspace;

import io.replistore.api.Header;
import io.replistore.api.Result;
import java.util.List;

/**
 * The result of reading entries of a key space.
 *
 * @param header the response header, with the store's current revision at the time of the read
 * @param entries the entries, ordered by their encoded keys unless another order was requested
 * @param more whether more entries were left out because of the limit
 * @param <K> the type of the keys
 * @param <V> the type of the values
 */
public record Entries<K, V>(Header header, List<Entry<K, V>> entries, boolean more)
    implements Result {
  /** Stores an unmodifiable copy of {@code entries}. */
  public Entries {
    entries = List.copyOf(entries);
  }
}
