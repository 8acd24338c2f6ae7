package io.replistore.raft.internal.data.snapshot;

import io.replistore.api.error.StorageException;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.duty.Duty;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.io.jraft.MemberDisk;
import io.replistore.raft.internal.io.jraft.NodeProgress;
import io.replistore.raft.internal.io.jraft.Volume;
import io.replistore.raft.internal.io.jraft.node.JRaftNode;
import io.replistore.raft.shaded.alipay.sofa.jraft.Status;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Triggers a snapshot on a member's Raft node whenever one is due. */
public final class MemberSnapshots {
  private static final Log log = Slf4jLog.of(MemberSnapshots.class);

  /**
   * At startup, a log larger than this multiple of {@code snapshotLogBytes} is truncated. A smaller
   * one may have been retained for another member.
   */
  private static final int LOG_SNAPSHOTS_MAX = SnapshotPolicy.HELD_BACK_MAX + 1;

  private final RaftStoreConfig config;
  private final MemberDisk disk;
  private final SnapshotCounts counts;
  private final Supplier<@Nullable JRaftNode> node;
  private final Runnable flush;
  private final Duty duty;
  private final SnapshotPolicy policy;

  /**
   * Takes its thresholds from {@code config}.
   *
   * @param counts counts the snapshots that are taken and installed
   * @param node the Raft node, null until it has started
   * @param flush writes the state's write buffers to disk
   * @param executor starts snapshots
   */
  public MemberSnapshots(
      RaftStoreConfig config,
      MemberDisk disk,
      SnapshotCounts counts,
      Supplier<@Nullable JRaftNode> node,
      Runnable flush,
      Duty duty,
      Executor executor) {
    this.duty = duty;
    this.config = config;
    this.disk = disk;
    this.counts = counts;
    this.node = node;
    this.flush = flush;
    this.policy =
        new SnapshotPolicy(
            config.snapshotEntries(), config.snapshotLogBytes(), this::isLogNeeded, executor);
    policy.onDue(this::take);
  }

  public SnapshotCounts counts() {
    return counts;
  }

  /** Counts entries that were applied, now or before a restart. */
  public void count(long entries, long bytes) {
    policy.count(entries, bytes);
  }

  /**
   * Counts the entries that need not be applied again, and truncates a log that has grown too long.
   *
   * @param skipped how many entries since the last snapshot the data already holds
   */
  public void onLoaded(NodeProgress progress, long skipped) {
    long logBytes = disk.volume().logBytes();
    // These entries were not read, so their size is estimated from that of the whole log.
    count(skipped, (long) ((double) skipped / Math.max(1, progress.logEntries()) * logBytes));
    if (logBytes / LOG_SNAPSHOTS_MAX > config.snapshotLogBytes()) {
      progress.truncateLog();
    }
  }

  /** The approximate size of the log in bytes. */
  public long logBytes() {
    return disk.volume().logBytes();
  }

  /** See {@link Volume#unfinishedSnapshotBytes}. */
  public long unfinishedBytes() {
    return disk.volume().unfinishedSnapshotBytes();
  }

  /** See {@link NodeProgress#pendingBytes}. */
  public long pendingLogBytes() {
    JRaftNode running = node.get();
    return running == null ? 0 : running.progress().pendingBytes();
  }

  /** Starts a snapshot if one is due. Any thread; does not wait for it. */
  public void check() {
    if (!policy.whenFinished().isDone()) {
      duty.onDue(); // The snapshot in progress may never end.
    }
    policy.check();
  }

  /** Takes a snapshot after at most {@code bytes} of entries, if that is less than configured. */
  public void limitLog(long bytes) {
    policy.setBytesMax(Math.min(bytes, config.snapshotLogBytes()));
    disk.volume().limitLogFiles(bytes / 4);
  }

  /** See {@link SnapshotPolicy#startEarly}. Blocks, but does not wait for the snapshot. */
  public void startEarly(boolean isUrgent) {
    policy.startEarly(isUrgent);
  }

  /** See {@link SnapshotPolicy#onMerged}. */
  public void onMerged() {
    policy.onMerged();
  }

  /** Starts a snapshot for an empty member, unless the last one is recent. Never blocks. */
  public CompletableFuture<Void> refresh() {
    JRaftNode running = node.get();
    // A voter that is just restarting would have to copy the whole store.
    if (running != null && !running.followers().isLogNeededByAnyVoter()) {
      policy.refresh();
    }
    return policy.whenFinished();
  }

  /** Completes when the snapshot in progress, if any, has ended with any result. */
  public CompletableFuture<Void> whenFinished() {
    return policy.whenFinished();
  }

  /** Removes the entries that the newest snapshot covers, even if another member needs them. */
  public void truncateLog() {
    Optional.ofNullable(node.get()).ifPresent(running -> running.progress().truncateLog());
  }

  public boolean isInstalling() {
    JRaftNode running = node.get();
    return running != null && running.isInstallingSnapshot();
  }

  private boolean isLogNeeded() {
    JRaftNode running = node.get();
    return running != null && running.followers().isLogNeeded();
  }

  private void take() {
    JRaftNode running = node.get();
    if (running == null) {
      policy.onFinished();
    } else {
      disk.volume().onSnapshot(policy.whenFinished());
      flushAhead();
      running.node().snapshot(this::onTaken);
    }
  }

  /**
   * Saving a snapshot flushes on the apply thread, which stalls all writes. After this flush, that
   * one only has the writes in between.
   */
  private void flushAhead() {
    try {
      flush.run();
    } catch (StoreException e) {
      // The snapshot flushes the same data, and stops the member if that fails too.
      log.debug("cannot flush before a snapshot store={}", config.clusterName(), e);
    }
  }

  private void onTaken(Status status) {
    policy.onFinished();
    counts.onSaved(status);
    if (status.isOk()) {
      duty.onSuccess();
    } else if (SnapshotCounts.isFailure(status)) {
      duty.onFailure(new IOException("cannot save a snapshot: " + status));
    } else {
      duty.onIdle();
    }
    record(counts.read().lastIndex());
    log.debug(
        "snapshot finished store={} member={} status={}",
        config.clusterName(),
        config.self(),
        status);
  }

  /**
   * Records on disk that this member has acknowledged all entries up to {@code index}, so that the
   * next start detects if they are missing.
   */
  public void record(long index) {
    try {
      disk.record(index);
    } catch (StorageException e) {
      // Not fatal: without this record, lost entries are only detected later or not at all.
      log.warn(
          "cannot record the durable log index in IDENTITY store={} index={}",
          config.clusterName(),
          index,
          e);
    }
  }
}
