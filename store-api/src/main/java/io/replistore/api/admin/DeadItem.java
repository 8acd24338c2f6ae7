package io.replistore.api.admin;

import io.replistore.api.Bytes;
import io.replistore.api.coordination.DeadLetter;
import java.util.Optional;

/**
 * An item in a dead-letter queue.
 *
 * @param id the ID of the item, to pass to {@link Admin#redrive} and {@link Admin#discard}
 * @param reason why the item became a dead letter; empty if release 0.4.0 moved the item
 * @param valueStart the first {@link #VALUE_BYTES_MAX} bytes of the item's value
 * @param valueBytes the length of the whole value
 */
public record DeadItem(String id, Optional<DeadLetter> reason, Bytes valueStart, int valueBytes) {
  /** The maximum length of {@link #valueStart()}, in bytes. */
  public static final int VALUE_BYTES_MAX = 1_024;
}
