package io.replistore.api.error;

/** The request is larger than the store allows; see {@link io.replistore.api.StoreLimits}. */
public final class LimitExceededException extends RequestException {
  private static final long serialVersionUID = 1L;

  private final String limit;
  private final long actual;
  private final long maximum;

  /** Reports a request of size {@code actual}, where {@code limit} allows {@code maximum}. */
  public LimitExceededException(String limit, long actual, long maximum) {
    this("the request", limit, actual, maximum);
  }

  /**
   * Reports that {@code subject} exceeds {@code limit}.
   *
   * @param subject a description for the message, such as {@code the value of key "/orders/42"}
   */
  public LimitExceededException(String subject, String limit, long actual, long maximum) {
    super(
        subject
            + " exceeds "
            + limit
            + ": "
            + actual
            + " is over "
            + maximum
            + "; nothing was changed; send a smaller request, or raise the limit if it is configurable");
    this.limit = limit;
    this.actual = actual;
    this.maximum = maximum;
  }

  /** Returns the name of the limit, most often one of {@link io.replistore.api.StoreLimits}. */
  public String limit() {
    return limit;
  }

  /** Returns the size of the request, in the unit of the limit. */
  public long actual() {
    return actual;
  }

  /** Returns the value of the limit. */
  public long maximum() {
    return maximum;
  }
}
