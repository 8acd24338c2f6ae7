package io.replistore.simulation;

import io.replistore.core.command.Command;
import io.replistore.core.lease.LeaseProposals;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The proposals of a member's lessor during one term as leader. */
record TermProposals(Replica replica, Group group, long term) implements LeaseProposals {
  @Override
  public CompletableFuture<?> expire(List<Command.GrantedLease> leases) {
    return group.propose(replica, term, new Command.LeaseExpire(leases));
  }

  @Override
  public CompletableFuture<?> checkpoint(List<Command.Remaining> entries) {
    return group.propose(replica, term, new Command.LeaseCheckpoint(entries));
  }
}
