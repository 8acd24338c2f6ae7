package io.replistore.raft.internal;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.Log;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.threads.CoalescingTask;
import io.replistore.core.internal.recipes.session.SessionJournal;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.io.disk.DirectoryDisk;
import io.replistore.raft.internal.io.disk.SessionFile;
import io.replistore.raft.internal.io.jraft.MemberDisk;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The sessions that the next process revokes if this one crashes: its own, and those of its
 * predecessors that are not revoked yet. They are saved in the background, so that a session never
 * waits for the disk.
 */
final class RecordedSessions implements SessionJournal {
  private static final Log log = Slf4jLog.of(RaftMember.class);

  private final RaftStoreConfig config;
  private final CoalescingTask saver;
  private final Map<LeaseId, Duration> inherited;

  /** Null on the heap, because only the lock of a directory proves the end of a process. */
  private volatile @Nullable SessionFile file;

  /** The safety margin of each lease, oldest first. */
  @GuardedBy("this")
  private final Map<LeaseId, Duration> margins;

  private RecordedSessions(RaftStoreConfig config, MemberDisk first, Executor executor) {
    this.config = config;
    this.saver = new CoalescingTask(executor, this::save);
    this.inherited = open(first);
    this.margins = new LinkedHashMap<>(inherited);
  }

  /** Empty without {@code revokesPredecessorSessions}. Tasks may block {@code executor}. */
  static Optional<RecordedSessions> of(RaftStoreConfig config, MemberDisk disk, Executor executor) {
    return config.revokesPredecessorSessions()
        ? Optional.of(new RecordedSessions(config, disk, executor))
        : Optional.empty();
  }

  /** Passes each session of the previous process, and its safety margin, to {@code revoke}. */
  void forEachInherited(BiConsumer<LeaseId, Duration> revoke) {
    if (!inherited.isEmpty()) {
      log.info(
          "revoking the sessions of the previous process, which has ended store={} member={} sessions={}",
          config.clusterName(),
          config.self(),
          inherited.size());
      inherited.forEach(revoke);
    }
  }

  /** Continues on a disk that was reopened or replaced. */
  void moveTo(MemberDisk next) {
    Map<LeaseId, Duration> _ = open(next);
    saver.signal();
  }

  private Map<LeaseId, Duration> open(MemberDisk next) {
    SessionFile found = DirectoryDisk.of(next).map(DirectoryDisk::sessions).orElse(null);
    file = found;
    try {
      return found == null ? Map.of() : found.open();
    } catch (IOException e) {
      log.info(
          "revokesPredecessorSessions has no effect; after a crash, sessions expire store={} member={} reason={}",
          config.clusterName(),
          config.self(),
          StoreException.describe(e));
      return Map.of();
    }
  }

  @Override
  public void add(LeaseId lease, Duration safetyMargin) {
    synchronized (this) {
      margins.put(lease, safetyMargin);
    }
    saver.signal();
  }

  @Override
  public void remove(LeaseId lease) {
    synchronized (this) {
      margins.remove(lease);
    }
    saver.signal();
  }

  private void save() {
    SessionFile current = file;
    try {
      if (current != null) {
        current.save(copy());
      }
    } catch (IOException e) {
      log.debug("cannot record the sessions; after a crash, they expire", e);
    }
  }

  private synchronized Map<LeaseId, Duration> copy() {
    return new LinkedHashMap<>(margins);
  }
}
