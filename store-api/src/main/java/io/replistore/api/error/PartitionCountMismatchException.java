package io.replistore.api.error;

import io.replistore.api.internal.MessageText;

/** The partition group is in use with another number of partitions. */
public final class PartitionCountMismatchException extends RequestException {
  private static final long serialVersionUID = 1L;

  private final int requested;
  private final int stored;

  /**
   * Reports that the caller specified {@code requested} partitions, but the group has {@code
   * stored}.
   */
  public PartitionCountMismatchException(String group, int requested, int stored) {
    super(
        "the partition group "
            + MessageText.quoted(group)
            + " has "
            + stored
            + " partitions, not "
            + requested
            + "; nothing was changed; use the same count everywhere, or wait until all of its participants have left");
    this.requested = requested;
    this.stored = stored;
  }

  /** Returns the number that the caller gave. */
  public int requested() {
    return requested;
  }

  /** Returns the number that the group's participants use. */
  public int stored() {
    return stored;
  }
}
