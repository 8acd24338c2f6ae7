package io.replistore.core.internal.store.mvcc.read;

import io.replistore.api.Bytes;

/** The order in which a cursor visits keys. */
public enum Direction {
  ASCENDING,
  DESCENDING;

  /** Negative if {@code one} is visited before {@code other}. */
  public int compare(Bytes one, Bytes other) {
    return this == ASCENDING ? one.compareTo(other) : other.compareTo(one);
  }
}
