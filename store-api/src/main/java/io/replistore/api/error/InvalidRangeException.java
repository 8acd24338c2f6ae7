package io.replistore.api.error;

import io.replistore.api.Bytes;

/** The end of a range is not above its start, so the range could not contain any key. */
public final class InvalidRangeException extends RequestException {
  private static final long serialVersionUID = 1L;

  private final transient Bytes start;
  private final transient Bytes end;

  /** Reports that the range from {@code start} to {@code end} is inverted or empty. */
  public InvalidRangeException(Bytes start, Bytes end) {
    super("the range is inverted or empty: from " + start + " to " + end);
    this.start = start;
    this.end = end;
  }

  /** Returns the start that was given. */
  public Bytes start() {
    return start;
  }

  /** Returns the end that was given. */
  public Bytes end() {
    return end;
  }
}
