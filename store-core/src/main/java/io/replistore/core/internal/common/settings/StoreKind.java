package io.replistore.core.internal.common.settings;

/** The kinds of stores, named as in {@code replistore.mode}. */
public enum StoreKind {
  RAFT,
  MEMORY,
  CLIENT
}
