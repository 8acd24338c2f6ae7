package io.replistore.api.stm;

/**
 * The isolation level of a transaction function. These are the levels of etcd's software
 * transactional memory, the weakest first. At every level the function sees its own writes, reading
 * a key again returns the same result, and either all of its writes take effect in one revision or
 * none does.
 */
public enum Isolation {
  /**
   * Reads are served from the local data of this member, so they may be stale. The commit checks
   * nothing: the keys that were read may have changed before the writes take effect.
   */
  READ_COMMITTED,
  /**
   * As {@link #READ_COMMITTED}, but the writes take effect only if no key that was read has
   * changed. While the function runs, its reads may show different revisions.
   */
  REPEATABLE_READS,
  /**
   * All reads see one revision, and the writes take effect only if no key that was read has changed
   * since. A key that is written but not read may have been modified by another client.
   */
  SERIALIZABLE,
  /**
   * As {@link #SERIALIZABLE}, but also detects write-write conflicts: the writes take effect only
   * if, since the first read, no other client has put a key that is written but not read. A
   * concurrent delete of such a key is not detected, as in etcd. The default.
   */
  SERIALIZABLE_SNAPSHOT
}
