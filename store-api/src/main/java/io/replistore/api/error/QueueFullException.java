package io.replistore.api.error;

/**
 * The queue already has the maximum number of items that the caller allows. Nothing was added;
 * retry when items have been completed.
 */
public final class QueueFullException extends UnavailableException {
  private static final long serialVersionUID = 1L;

  private final long sizeMax;

  /** Reports that the queue has at least {@code sizeMax} items. */
  public QueueFullException(long sizeMax) {
    super("the queue is full; nothing was added; retry later; sizeMax: " + sizeMax);
    this.sizeMax = sizeMax;
  }

  /** The maximum number of items that the caller allows. */
  public long sizeMax() {
    return sizeMax;
  }
}
