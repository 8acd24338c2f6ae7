package io.replistore.api.admin;

/** The recipes that have holders and waiters. */
public enum LockKind {
  /** An exclusive lock. */
  LOCK,
  /** Both sides of a read-write lock. */
  READ_WRITE_LOCK,
  /** A semaphore. */
  SEMAPHORE,
  /** An election: the leader is its holder, and the other candidates are its waiters. */
  ELECTION
}
