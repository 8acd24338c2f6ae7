package io.replistore.raft.internal.io.jraft;

import io.replistore.raft.internal.common.notes.Notes;

/**
 * The persistent storage of one member, which is locked until {@link #close}. All implementations
 * lose the same things in a crash: entries of the log, terms and votes that were not synced, and
 * data that was not flushed.
 */
public interface MemberDisk extends RaftStorage, AutoCloseable {
  Volume volume();

  Notes notes();

  /** Releases the storage. Idempotent. */
  @Override
  void close();
}
