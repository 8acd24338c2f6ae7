package io.replistore.history;

/** Visits the log in revision order. */
interface RevisionVisitor {
  /** Called with the state before each change. */
  default void beforeChange(Change change, State before) {}

  /** Called with the state after each revision. */
  default void afterRevision(long revision, State after) {}
}
