package io.replistore.core.engine.state;

import io.replistore.api.lease.LeaseId;
import io.replistore.core.apply.LeaseListener;
import io.replistore.core.command.Command.GrantedLease;
import io.replistore.core.lease.LeaseState;
import io.replistore.core.lease.Lessor;
import java.util.List;

/** Forwards applied lease changes to the lessor, and supplies its initial state. */
public record LessorListener(Lessor lessor) implements LeaseListener {
  /** The leases in {@code state}, in the form that {@link Lessor#promote} needs. */
  public static List<LeaseState> leaseStates(LocalState state) {
    return state.leases().all().entrySet().stream()
        .map(
            lease ->
                new LeaseState(
                    new GrantedLease(lease.getKey(), lease.getValue().grantedIndex()),
                    lease.getValue().ttlMillis(),
                    lease.getValue().remainingMillis()))
        .toList();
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
}
