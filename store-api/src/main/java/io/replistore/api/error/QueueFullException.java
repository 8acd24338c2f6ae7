package io.replistore.api.error;

/**
 * The queue already has the maximum number of items that the caller allows. Nothing was added;
 * retry when items have been completed.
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

  /** Returns the maximum number of items that the caller allows. */
  public long sizeMax() {
    return sizeMax;
  }
}
