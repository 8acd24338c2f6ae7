package io.replistore.api.error;

/**
 * The response would be larger than {@link io.replistore.api.StoreLimits#answerBytesMax()}, the
 * maximum response size. Nothing was changed. Request less: paginate with {@code limit}, read keys
 * only, read with {@code stream}, or do not request previous values.
 */
public final class AnswerTooLargeException extends RequestException {
  private static final long serialVersionUID = 1L;

  private final long maximumBytes;
  private final long atLeastBytes;

  /** Reports a response of {@code atLeastBytes} or more, where {@code maximumBytes} are allowed. */
  public AnswerTooLargeException(long maximumBytes, long atLeastBytes) {
    super(
        "the response exceeds answerBytesMax or its share of memoryBytes; paginate or stream it: at least "
            + atLeastBytes
            + " is over "
            + maximumBytes);
    this.maximumBytes = maximumBytes;
    this.atLeastBytes = atLeastBytes;
  }

  /** The maximum response size, in bytes. */
  public long maximumBytes() {
    return maximumBytes;
  }

  /** A lower bound of the size of the response, in bytes. Counting stopped at the limit. */
  public long atLeastBytes() {
    return atLeastBytes;
  }
}
