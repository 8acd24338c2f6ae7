package io.replistore.core.internal.engine.request;

import io.replistore.api.cluster.Subscription;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.recipes.runtime.LocalRenewals;
import io.replistore.core.internal.store.lease.Lessor;
import java.time.Duration;

/** Gives the sessions of a store without threads access to its {@link Lessor}. */
record LessorRenewals(LocalState state, Lessor.ExpectedRenewals renewals) implements LocalRenewals {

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
