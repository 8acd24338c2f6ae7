package io.replistore.core.internal.engine;

import io.replistore.api.cluster.Subscription;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.engine.request.LeaseAuthority;
import io.replistore.core.internal.engine.request.LessorAuthority;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.recipes.runtime.LocalRenewals;
import io.replistore.core.internal.store.lease.Lessor;
import java.time.Duration;
import java.util.function.Supplier;

/** Gives the sessions of a store without threads access to its {@link Lessor}. */
record LessorRenewals(LocalState state, Lessor lessor) implements LocalRenewals {

  static LocalRenewals of(LocalState state, Supplier<LeaseAuthority> authority) {
    return state.threads().dispatcher().isInline() && authority.get() instanceof LessorAuthority own
        ? new LessorRenewals(state, own.lessor())
        : NONE;
  }

  @Override
  public Subscription announce(LeaseId id, Duration interval) {
    lessor.expectRenewals(id, interval);
    return () -> lessor.expectNoRenewals(id);
  }

  /** A timing listener is notified of each renewal. */
  @Override
  public boolean isRoutine(LeaseId id) {
    return !state.timings().hasListeners()
        && state.serving().rejection() == null
        && lessor.isSteady(id);
  }

  @Override
  public void renewAt(LeaseId id, long nanos) {
    lessor.renewAt(id, nanos);
  }
}
