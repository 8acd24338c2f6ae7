package io.replistore.api.error;

/**
 * The queue already has the maximum number of items that the caller allows or, without such a
 * limit, its share of a store that is filling up. Nothing was added; retry when items have been
 * completed.
 */
public final class QueueFullException extends UnavailableException {
  private static final long serialVersionUID = 1L;

  private final long sizeMax;

  /**
   * Reports that {@code subject} has at least {@code sizeMax} items.
   *
   * @param subject a description for the message, such as {@code queue "mails"}
   */
  public QueueFullException(String subject, long sizeMax) {
    super(
        subject
            + " is full; nothing was added; retry later, add consumers or raise the limit; sizeMax: "
            + sizeMax);
    this.sizeMax = sizeMax;
  }

  /**
   * Reports that {@code subject}, which has no {@code sizeMax}, has reached its share of the quota.
   *
   * @param subject a description for the message, such as {@code queue "mails"}
   * @param backlogBytes what its items use
   * @param usedBytes what the whole store uses
   * @param quotaBytes the store's quota
   */
  public QueueFullException(String subject, long backlogBytes, long usedBytes, long quotaBytes) {
    super(
        subject
            + " is full: its items use at least 25 % of the quota, and the store at least 75 %;"
            + " nothing was added; retry later, add consumers, raise the quota or set a large sizeMax; "
            + "backlogBytes: %s, usedBytes: %s, quotaBytes: %s"
                .formatted(backlogBytes, usedBytes, quotaBytes));
    this.sizeMax = Long.MAX_VALUE;
  }

  /**
   * Returns the maximum number of items that the caller allows; {@link Long#MAX_VALUE} if it has
   * set none.
   */
  public long sizeMax() {
    return sizeMax;
  }
}
