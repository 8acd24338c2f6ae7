package io.replistore.raft.internal.membership;

import io.replistore.api.cluster.Arrangement;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.Role;
import io.replistore.core.command.Outcome;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * A node that follows.
 *
 * @param transfer what becomes of a request to hand over
 */
record FollowingNode(Supplier<CompletableFuture<Outcome>> transfer) implements ClusterView.Node {
  @Override
  public Role role() {
    return Role.FOLLOWER;
  }

  @Override
  public CompletableFuture<Outcome> requestTransfer(MemberId target, Duration timeout) {
    return transfer.get();
  }

  @Override
  public Optional<Arrangement> leadersArrangement() {
    return Optional.empty();
  }
}
