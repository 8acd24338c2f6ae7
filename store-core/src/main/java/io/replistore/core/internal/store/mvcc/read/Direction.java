package io.replistore.core.internal.store.mvcc.read;

import io.replistore.api.Bytes;
import io.replistore.api.kv.Sort;

/** The order in which a cursor visits keys. */
public enum Direction {
  ASCENDING,
  DESCENDING;

  /** The direction of a sort by key. */
  static Direction of(Sort sort) {
    return sort.descending() ? DESCENDING : ASCENDING;
  }

  /** Negative if {@code one} is visited before {@code other}. */
  public int compare(Bytes one, Bytes other) {
    return this == ASCENDING ? one.compareTo(other) : other.compareTo(one);
  }
}
