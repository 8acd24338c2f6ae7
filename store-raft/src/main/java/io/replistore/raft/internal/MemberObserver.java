package io.replistore.raft.internal;

import io.replistore.core.engine.LocalState;
import io.replistore.raft.internal.apply.SnapshotCounts;
import io.replistore.raft.internal.cluster.HealthView;
import io.replistore.raft.internal.cluster.StateNotifier;
import io.replistore.raft.internal.context.MemberContext;
import io.replistore.raft.internal.context.Members;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Looks at a member whenever something may have happened to it, for the lines of its log. */
final class MemberObserver {
  private static final Logger log = LoggerFactory.getLogger(RaftMember.class);

  private final MemberContext context;
  private final LocalState state;
  private final HealthView health;
  private final SnapshotCounts snapshots;

  MemberObserver(
      MemberContext context, LocalState state, HealthView health, SnapshotCounts snapshots) {
    this.context = context;
    this.state = state;
    this.health = health;
    this.snapshots = snapshots;
  }

  /**
   * Has the log tell what happens to this member from now on.
   *
   * @param executor where lines are written
   * @param isOver whether nothing more is to be told
   * @return ends it
   */
  Runnable begin(Executor executor, BooleanSupplier isOver) {
    Members members = context.members();
    MemberLog lines =
        new MemberLog(log, members.cluster(), members.self(), context.ticker(), look());
    StateNotifier<MemberLog.Sight> notifier =
        new StateNotifier<>(
            new StateNotifier.Source<>(executor, this::look, (told, now) -> false, isOver),
            lines::look);
    Runnable unused = health.addListener(notifier::notifyNews);
    return notifier::close;
  }

  private MemberLog.Sight look() {
    return new MemberLog.Sight(
        health.local(),
        context.leadership().reasonOfAbsence(),
        context.members().all(),
        state.isFull(),
        state.store().meta().compactRevision(),
        snapshots.read());
  }
}
