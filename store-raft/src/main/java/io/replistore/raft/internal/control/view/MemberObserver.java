package io.replistore.raft.internal.control.view;

import io.replistore.api.internal.Log;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.control.health.HealthView;
import io.replistore.raft.internal.control.health.OperatorEvents;
import io.replistore.raft.internal.data.snapshot.SnapshotCounts;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;

/** Observes a member whenever its state may have changed, and feeds its {@link OperatorEvents}. */
public record MemberObserver(
    MemberContext context, LocalState state, HealthView health, SnapshotCounts snapshots) {

  /**
   * Starts logging this member's state changes.
   *
   * @param executor writes the log lines
   * @param isOver whether logging should stop
   * @return stops the logging
   */
  public Runnable begin(Log log, Executor executor, BooleanSupplier isOver) {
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
