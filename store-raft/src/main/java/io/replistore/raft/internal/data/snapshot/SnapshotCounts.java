package io.replistore.raft.internal.data.snapshot;

import io.replistore.api.cluster.StoreMetrics.Snapshots;
import io.replistore.raft.shaded.alipay.sofa.jraft.Status;
import io.replistore.raft.shaded.alipay.sofa.jraft.error.RaftError;

/** Tracks and counts a member's snapshots. Any thread. */
public class SnapshotCounts {
  /** One value, so that no reader sees a snapshot without its index. */
  private volatile Snapshots counts;

  /** The last index of the snapshot that is being saved. */
  private volatile long savingIndex;

  /** Whether the node has started. Snapshots loaded before that come from its own disk. */
  private volatile boolean started;

  public SnapshotCounts(long lastIndex) {
    counts = new Snapshots(0, 0, 0, lastIndex);
  }

  /** The steps of saving and installing a snapshot, for tests that interrupt them. */
  public enum Step {
    /** Saving begins. */
    SAVE,
    /** The data was copied to the directory of the snapshot. */
    COPIED,
    /** The data of the member was flushed, so it no longer needs the log before the snapshot. */
    FLUSHED,
    /** The files were listed with their checksums. */
    LISTED,
    /** jraft was notified that the snapshot is complete. */
    REPORTED,
    /** All files of an incoming snapshot were received; verification begins. */
    VERIFY,
    /** The checksums match; replacing the data begins. */
    RESTORE,
    /** The snapshot has replaced the data of this member. */
    RESTORED
  }

  /** Is called at each step. Tests override it. */
  protected void at(Step step) {}

  public void onStarted() {
    started = true;
  }

  /** The node has stopped, and another one may load its snapshot. */
  public void onStopped() {
    started = false;
  }

  boolean hasStarted() {
    return started;
  }

  void onSaving(long index) {
    savingIndex = index;
  }

  /** Saving a snapshot has ended with {@code status}. */
  void onSaved(Status status) {
    long index = savingIndex;
    if (status.isOk() && index > read().lastIndex()) {
      add(1, 0, 0, index);
    } else if (isFailure(status)) {
      add(0, 1, 0, 0);
    }
  }

  /**
   * Whether {@code status} is a real failure. It is normal that none is saved while another one is
   * installed or the node is being closed.
   */
  static boolean isFailure(Status status) {
    RaftError error = status.getRaftError();
    return !status.isOk()
        && error != RaftError.EBUSY
        && error != RaftError.EPERM
        && error != RaftError.ESHUTDOWN;
  }

  void onLoaded(long index) {
    if (started) {
      add(0, 0, 1, index);
    }
  }

  private synchronized void add(int made, int failed, int installed, long index) {
    counts =
        new Snapshots(
            counts.made() + made,
            counts.failed() + failed,
            counts.installed() + installed,
            Math.max(counts.lastIndex(), index));
  }

  public Snapshots read() {
    return counts;
  }
}
