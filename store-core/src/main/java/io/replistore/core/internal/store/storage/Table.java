package io.replistore.core.internal.store.storage;

/**
 * The tables of a store, each a separate column family on disk. {@code
 * io.replistore.core.internal.store.codec} defines the layout of their keys and values.
 */
public enum Table {
  /** Every version of every key, by revision. */
  REVISIONS("revisions"),
  /** The key index: the latest version of each key, and the history of each key. */
  INDEX("index"),
  /** Leases, and the keys attached to them. */
  LEASES("leases"),
  /** Store metadata: format, applied index, revisions. */
  META("meta");

  private final String familyName;

  Table(String familyName) {
    this.familyName = familyName;
  }

  /** The name of the column family; part of the format on disk. */
  public String familyName() {
    return familyName;
  }
}
