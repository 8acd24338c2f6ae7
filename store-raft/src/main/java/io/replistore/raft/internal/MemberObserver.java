package io.replistore.raft.internal;

import io.replistore.core.engine.state.LocalState;
import io.replistore.raft.internal.context.MemberContext;
import io.replistore.raft.internal.context.Members;
import io.replistore.raft.internal.membership.StateNotifier;
import io.replistore.raft.internal.membership.health.HealthView;
import io.replistore.raft.internal.membership.health.OperatorEvents;
import io.replistore.raft.internal.snapshot.SnapshotCounts;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Observes a member whenever its state may have changed, and feeds its {@link OperatorEvents}. */
record MemberObserver(
    MemberContext context, LocalState state, HealthView health, SnapshotCounts snapshots) {
  private static final Logger log = LoggerFactory.getLogger(RaftMember.class);

  /**
   * Starts logging this member's state changes.
   *
   * @param executor writes the log lines
   * @param isOver whether logging should stop
   * @return stops the logging
   */
  Runnable begin(Executor executor, BooleanSupplier isOver) {
    Members members = context.members();
    OperatorEvents lines =
        new OperatorEvents(log, members.cluster(), members.self(), context.ticker(), check());
    StateNotifier<OperatorEvents.Observation> notifier =
        new StateNotifier<>(executor, this::check, (reported, now) -> false, isOver, lines::check);
    health.addListener(notifier::signal);
    return notifier::close;
  }

  private OperatorEvents.Observation check() {
    return new OperatorEvents.Observation(
        health.local(),
        context.leadership().reasonOfAbsence(),
        context.members().replicated(),
        context.members().isConfiguredAsPeer() && context.members().awaitsAdmission(),
        state.isFull(),
        state.store().meta().compactRevision(),
        snapshots.read());
  }
}
