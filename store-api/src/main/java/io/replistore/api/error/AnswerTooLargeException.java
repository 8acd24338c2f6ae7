package io.replistore.api.error;

/**
 * The former name of {@link ResponseTooLargeException}, which the store throws.
 *
 * @deprecated use {@link ResponseTooLargeException}
 */
@Deprecated(since = "0.4.0")
public class AnswerTooLargeException extends RequestException {
  private static final long serialVersionUID = 1L;

  private final long maximumBytes;
  private final long atLeastBytes;

  /** Reports a response of {@code atLeastBytes} or more, where {@code maximumBytes} are allowed. */
  public AnswerTooLargeException(long maximumBytes, long atLeastBytes) {
    super(
        "the response exceeds responseBytesMax or its share of memoryBytes; paginate or stream it: at least "
            + atLeastBytes
            + " is over "
            + maximumBytes);
    this.maximumBytes = maximumBytes;
    this.atLeastBytes = atLeastBytes;
  }

  /** Returns the maximum response size, in bytes. */
  public long maximumBytes() {
    return maximumBytes;
  }

  /** Returns a lower bound of the size of the response, in bytes. Counting stopped at the limit. */
  public long atLeastBytes() {
    return atLeastBytes;
  }
}
