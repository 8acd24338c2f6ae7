package io.replistore.api.admin;

import io.replistore.api.Bytes;
import io.replistore.api.coordination.DeadLetter;
import java.util.Optional;

/**
 * An item in a dead-letter queue.
 *
 * @param id for {@link Admin#redrive} and {@link Admin#discard}
 * @param reason why it is there; empty if 0.4.0 has moved it
 * @param valueStart the first {@link #VALUE_BYTES_MAX} bytes of its value
 * @param valueBytes the length of its whole value
 * @since 0.5.0
 */
public record DeadItem(String id, Optional<DeadLetter> reason, Bytes valueStart, int valueBytes) {
  /** How much of a value is shown. */
  public static final int VALUE_BYTES_MAX = 1_024;
}
