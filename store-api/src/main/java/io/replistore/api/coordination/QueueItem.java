package io.replistore.api.coordination;

import io.replistore.api.Bytes;
import io.replistore.api.Revision;
import java.util.Optional;

/**
 * An item of a queue.
 *
 * @param value the value of the item
 * @param added the revision in which it was added to the queue
 * @param deadLetter as {@link Claim#deadLetter}
 */
public record QueueItem(Bytes value, Revision added, Optional<DeadLetter> deadLetter) {

  /** The value decoded as UTF-8. */
  public String utf8() {
    return value.utf8();
  }
}
