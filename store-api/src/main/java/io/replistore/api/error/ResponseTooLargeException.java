package io.replistore.api.error;

/**
 * The response would be larger than {@link io.replistore.api.StoreLimits#responseBytesMax()}.
 * Nothing was changed. Request less: paginate with {@code limit}, read keys only, read with {@code
 * stream}, or do not request previous values.
 */
@SuppressWarnings("deprecation") // Extends its former name, so that existing catch clauses match.
public final class ResponseTooLargeException extends AnswerTooLargeException {
  private static final long serialVersionUID = 1L;

  /** Reports a response of {@code atLeastBytes} or more, where {@code maximumBytes} are allowed. */
  public ResponseTooLargeException(long maximumBytes, long atLeastBytes) {
    super(maximumBytes, atLeastBytes);
  }
}
