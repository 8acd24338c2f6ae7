package io.replistore.examples.demo;

/** The outcome that the store reported for a write. */
enum Fate {
  /** Applied: the key must exist. */
  ACKNOWLEDGED,
  /** Not applied: the key must not exist. */
  REFUSED,
  /** Possibly applied. */
  INDETERMINATE
}
