package io.replistore.simulation;

import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.lease.LeaseProposals;
import java.util.concurrent.CompletableFuture;

/** The proposals of a member's lessor during one term as leader. */
record TermProposals(Replica replica, Group group, long term) implements LeaseProposals {
  @Override
  public CompletableFuture<?> propose(Command command) {
    return group.propose(replica, term, command);
  }
}
