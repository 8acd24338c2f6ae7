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
record LessorRenewals(LocalState state, Lessor.ExpectedRenewals renewals) implements LocalRenewals {

  static LocalRenewals of(LocalState state, Supplier<LeaseAuthority> authority) {
    return state.threads().dispatcher().isInline() && authority.get() instanceof LessorAuthority own
        ? new LessorRenewals(state, own.lessor().expectedRenewals())
        : NONE;
  }

  @Override
  public Subscription announce(LeaseId id, Duration interval) {
    renewals.add(id, interval);
    return () -> renewals.remove(id);
  }

  /** A timing listener is notified of each renewal. */
  @Override
  public boolean isRoutine(LeaseId id) {
    return !state.timings().hasListeners()
        && state.serving().rejection() == null
        && renewals.isSteady(id);
  }

  @Override
  public void renewAt(LeaseId id, long nanos) {
    renewals.renewAt(id, nanos);
  }
}
