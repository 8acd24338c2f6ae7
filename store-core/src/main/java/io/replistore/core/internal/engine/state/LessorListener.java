package io.replistore.core.internal.engine.state;

import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.store.apply.LeaseListener;
import io.replistore.core.internal.store.codec.ScheduleCodec;
import io.replistore.core.internal.store.command.Command.GrantedLease;
import io.replistore.core.internal.store.lease.ClockStart;
import io.replistore.core.internal.store.lease.LeaseState;
import io.replistore.core.internal.store.lease.Lessor;
import io.replistore.core.internal.store.lease.Schedule;
import io.replistore.core.internal.store.mvcc.ReadView;
import io.replistore.core.internal.store.mvcc.StoredLeases;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.function.Consumer;

/** Forwards applied lease changes to the lessor, and supplies its initial state. */
public record LessorListener(Lessor lessor) implements LeaseListener {
  /** Visits the tracked leases in {@code state}, as {@link Lessor#promote} needs. */
  public static void forEachTracked(LocalState state, Consumer<LeaseState> action) {
    try (ReadView view = state.store().read()) {
      StoredLeases.forEachTracked(
          view.snapshot(),
          (id, lease) ->
              action.accept(
                  new LeaseState(
                      new GrantedLease(id, lease.grantedIndex()),
                      lease.ttlMillis(),
                      lease.remainingMillis())));
    }
  }

  /** Continues the clock of {@code state}, as {@link Lessor#promote} needs. */
  public static ClockStart clockOf(LocalState state, long term, Duration pause) {
    return new ClockStart(term, schedule(state.leases().clock()), pause);
  }

  private static Schedule schedule(ScheduleCodec.Clock clock) {
    return new Schedule(clock.nanos(), clock.leases(), clock.head().nanos());
  }

  @Override
  public void onSchedule(ScheduleCodec.Clock clock) {
    lessor.onSchedule(schedule(clock));
  }

  @Override
  public void onScheduled(long startNanos, long ttlMillis, int count) {
    lessor.onScheduled(startNanos, ttlMillis, count);
  }

  @Override
  public void onUnscheduled(GrantedLease lease, long ttlMillis) {
    lessor.onUnscheduled(lease, ttlMillis);
  }

  @Override
  public void onGranted(GrantedLease lease, long ttlMillis) {
    lessor.onGranted(lease, ttlMillis);
  }

  @Override
  public void onEnded(LeaseId id) {
    lessor.onEnded(id);
  }

  @Override
  public void onCheckpointed(LeaseId id, long remainingMillis) {
    lessor.onCheckpointed(id, remainingMillis);
  }

  @Override
  public void onDeadline(GrantedLease lease, long millis, OptionalLong entryNanos) {
    lessor.onDeadline(lease, millis, entryNanos);
  }
}
