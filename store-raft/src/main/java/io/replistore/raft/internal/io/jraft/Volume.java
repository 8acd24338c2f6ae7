package io.replistore.raft.internal.io.jraft;

import io.replistore.core.internal.store.storage.Table;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Future;

/** The space that a member has and uses, and the limits that keep it within that space. */
public interface Volume {
  /** The approximate size of the log files in bytes; 0 if there are none. */
  long logBytes();

  /** The size of the snapshot that is being received or saved; 0 if unknown. */
  long unfinishedSnapshotBytes();

  /** The total size of the files, which changes while they are written. Blocks; any thread. */
  long fileBytes();

  /** The size of the files of one table of the state. */
  long tableBytes(Table table);

  /** The part of {@link #tableBytes} that is keys; an estimate. Blocks; any thread. */
  long keyBytes(Table table);

  /** The size of the tables that only the newest snapshot still holds. Blocks; any thread. */
  long obsoleteBytes();

  /**
   * Whether the entries in the log's files take more than {@code bytes}. Unlike {@link #logBytes},
   * this ignores truncated entries. Reads up to that many bytes; any thread.
   */
  boolean logEntriesExceed(long bytes);

  /**
   * Pauses the background merges that might write more than {@code bytes}, and resumes the others.
   * Blocks.
   */
  void limitMerges(long bytes);

  /** The free space of the volume; empty if it is unknown. Blocks; any thread. */
  OptionalLong freeBytes();

  /** The size of the volume; the largest number if it is unknown. Blocks; any thread. */
  long volumeBytes();

  /** The heap that the state may take; 0 if it is not on the heap, or has no limit. */
  long heapBytes();

  /** A snapshot begins, after which the log is truncated. */
  void onSnapshot(Future<?> finished);

  /**
   * Keeps new log files below about {@code bytes}, because space is freed by whole files. Blocks.
   */
  void limitLogFiles(long bytes);

  /** Why the leader's snapshot does not fit, while this member keeps rejecting it. Never blocks. */
  Optional<String> snapshotRejection();

  /** Whether that rejection is for the snapshot's size. Never blocks. */
  boolean isSnapshotTooLarge();
}
