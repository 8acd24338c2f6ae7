package io.replistore.api.coordination;

import java.time.Instant;

/**
 * Why an item is in a {@linkplain ItemQueue#deadLetters dead-letter queue}.
 *
 * @param deliveries how often the item was delivered from its queue
 * @param time when the item was moved, by the wall clock of the consumer that moved it
 * @param error why its last delivery failed, in at most {@link #ERROR_BYTES_MAX} bytes of UTF-8;
 *     empty if it was released without an error
 */
public record DeadLetter(long deliveries, Instant time, String error) {
  /** The maximum length of {@link #error}, in bytes. A longer error is truncated. */
  public static final int ERROR_BYTES_MAX = 500;
}
