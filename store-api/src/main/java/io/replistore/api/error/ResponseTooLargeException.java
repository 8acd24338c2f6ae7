package io.replistore.api.error;

/**
 * The response would be larger than {@link io.replistore.api.StoreLimits#responseBytesMax()}.
 * Nothing was changed. Request less: paginate with {@code limit}, read keys only, read with {@code
 * stream}, or do not request previous values.
 */
public final class ResponseTooLargeException extends RequestException {
  private static final long serialVersionUID = 1L;

  private final long maximumBytes;
  private final long atLeastBytes;

  /** Reports a response of {@code atLeastBytes} or more, where {@code maximumBytes} are allowed. */
  public ResponseTooLargeException(long maximumBytes, long atLeastBytes) {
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
