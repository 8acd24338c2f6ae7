package io.replistore.api.kv;

import io.replistore.api.Header;
import io.replistore.api.KeyValue;
import java.util.List;

/**
 * The result of a delete.
 *
 * @param header the response header, whose revision is that of the delete, or the current one if
 *     there was nothing to delete
 * @param deleted the number of deleted keys
 * @param previous the deleted entries in key order; empty unless they were requested
 */
public record DeleteResult(Header header, long deleted, List<KeyValue> previous)
    implements OpResult {
  /** Stores an unmodifiable copy of {@code previous}. */
  public DeleteResult {
    previous = List.copyOf(previous);
  }
}
