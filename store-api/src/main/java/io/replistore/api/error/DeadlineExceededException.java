package io.replistore.api.error;

import io.replistore.api.internal.MessageText;
import java.time.Duration;

/**
 * A read, or a call that waits, timed out without a response. (A write in the same situation throws
 * {@link IndeterminateException}, or another {@link UnavailableException} if it was definitely not
 * applied.)
 */
public final class DeadlineExceededException extends UnavailableException {
  private static final long serialVersionUID = 1L;

  private final Duration timeout;

  /** Reports that there was no response within {@code timeout}. */
  public DeadlineExceededException(Duration timeout) {
    super("timed out: no response within " + MessageText.duration(timeout));
    this.timeout = timeout;
  }

  /** Returns the timeout of the read. */
  public Duration timeout() {
    return timeout;
  }
}
