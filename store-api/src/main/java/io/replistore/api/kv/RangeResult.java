package io.replistore.api.kv;

import io.replistore.api.Header;
import io.replistore.api.KeyValue;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of reading a range.
 *
 * @param header the response header, whose revision is the store's current revision at the time of
 *     the read, even if an older revision was read
 * @param keyValues the entries in the requested order
 * @param more whether there are more entries, which were left out because of the limit
 * @param count the number of keys in the range, regardless of the limit and the filter
 */
public record RangeResult(Header header, List<KeyValue> keyValues, boolean more, long count)
    implements OpResult {
  /** Stores an unmodifiable copy of {@code keyValues}. */
  public RangeResult {
    keyValues = List.copyOf(keyValues);
  }

  /** Returns the first entry, or null if there is none. */
  public @Nullable KeyValue first() {
    return keyValues.isEmpty() ? null : keyValues.getFirst();
  }
}
