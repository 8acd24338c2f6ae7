package io.replistore.api.error;

/**
 * The request was rejected, because too many requests are pending. It was not applied, and is safe
 * to retry when the load has dropped. Some limits scale with {@code memoryBytes}, which their names
 * indicate.
 */
public final class OverloadedException extends UnavailableException {
  private static final long serialVersionUID = 1L;

  private final String limit;
  private final long maximum;

  /** Reports that {@code limit}, whose value is {@code maximum}, was reached. */
  public OverloadedException(String limit, long maximum) {
    super(
        "overloaded: "
            + limit
            + " is "
            + maximum
            + "; the request was not applied; retry later, or reduce concurrency");
    this.limit = limit;
    this.maximum = maximum;
  }

  /** Returns the name of the limit that was reached. */
  public String limit() {
    return limit;
  }

  /** Returns the value of the limit. */
  public long maximum() {
    return maximum;
  }
}
