package io.replistore.raft.internal.control.repair;

import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.store.codec.StoreMeta;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.control.corruption.Standing;
import io.replistore.raft.internal.control.loop.MemberBase;
import io.replistore.raft.internal.io.disk.DirectoryDisk;
import io.replistore.raft.internal.io.jraft.MemberDisk;
import java.util.Optional;

/** Tracks whether a member's data is a copy, and keeps data that may be the best one. */
public final class DataProtection implements AutoCloseable {
  private final MemberDisk disk;
  private final LocalState state;
  private final Standing standing;
  private final KeptDataAlarm kept;

  public DataProtection(RaftStoreConfig config, MemberBase base) {
    disk = base.disk();
    state = base.state();
    standing = new Standing(disk.notes());
    kept = new KeptDataAlarm(config, state);
    kept.refresh();
  }

  /** Called unless the data is damaged, which also makes it look empty. */
  public void onOpened() {
    if (state.machine().appliedIndex() <= disk.baseIndex()) {
      standing.onEmpty();
    }
  }

  public void onRound() {
    kept.onRound();
  }

  public Standing standing() {
    return standing;
  }

  public Optional<String> keptDataAlarm() {
    return kept.alarm();
  }

  /** Runs on the apply thread, before the snapshot that ends at {@code index} replaces the data. */
  public void beforeSnapshotLoad(long index) {
    long revision = state.store().revision();
    if (standing.mayBeBestCopy() && revision > StoreMeta.EMPTY.revision()) {
      DirectoryDisk.of(disk)
          .ifPresent(files -> files.keepState(state.machine()::saveSnapshot, revision));
      kept.refresh();
    }
    // A backup that this member has restored itself is not a copy of another member.
    if (index > disk.baseIndex()) {
      standing.beforeCopy(index);
    }
  }

  @Override
  public void close() {
    standing.close();
  }
}
