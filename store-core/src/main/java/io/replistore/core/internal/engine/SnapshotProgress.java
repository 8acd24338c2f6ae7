package io.replistore.core.internal.engine;

/**
 * Implemented by a member's {@code Monitoring}, for callers that wait until the member has caught
 * up.
 */
public interface SnapshotProgress {
  /** What the member has stored of a snapshot that it is receiving. Reads the disk. */
  long unfinishedSnapshotBytes();
}
