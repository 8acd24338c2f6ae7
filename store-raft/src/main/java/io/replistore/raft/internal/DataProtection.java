package io.replistore.raft.internal;

import io.replistore.core.codec.StoreMeta;
import io.replistore.core.engine.state.LocalState;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.corruption.Standing;
import io.replistore.raft.internal.jraft.MemberDisk;
import io.replistore.raft.internal.repair.KeptDataAlarm;
import java.util.Optional;

/** Tracks whether a member's data is a copy, and keeps data that may be the best one. */
final class DataProtection implements AutoCloseable {
  private final MemberDisk disk;
  private final LocalState state;
  private final Standing standing;
  private final KeptDataAlarm kept;

  DataProtection(RaftStoreConfig config, MemberBase base) {
    disk = base.disk();
    state = base.state();
    standing = new Standing(disk);

    kept = new KeptDataAlarm(config, state);
    kept.refresh();
  }

  /** Called unless the data is damaged, which also makes it look empty. */
  void onOpened() {
    if (state.machine().appliedIndex() <= disk.baseIndex()) {
      standing.onEmpty();
    }
  }

  void onRound() {
    kept.onRound();
  }

  Standing standing() {
    return standing;
  }

  Optional<String> keptDataAlarm() {
    return kept.alarm();
  }

  /** Runs on the apply thread, before the snapshot that ends at {@code index} replaces the data. */
  void beforeSnapshotLoad(long index) {
    long revision = state.store().revision();
    if (standing.mayBeBestCopy() && revision > StoreMeta.EMPTY.revision()) {
      disk.keepState(state.machine()::saveSnapshot, revision);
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
