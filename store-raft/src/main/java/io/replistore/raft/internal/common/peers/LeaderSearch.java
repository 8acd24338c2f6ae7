package io.replistore.raft.internal.common.peers;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.Role;
import io.replistore.core.health.MemberState;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.context.PeerCalls.Target;
import io.replistore.raft.internal.common.wire.ReportResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Asks every instance that a starting member knows whether its cluster has a leader. */
public final class LeaderSearch {
  /** In ascending order of precedence. */
  public enum Result {
    /** No instance that responds has data. */
    NO_CLUSTER,
    /** An election may be under way, or discovery has not responded yet. */
    UNDECIDED,
    LEADER
  }

  private final MemberContext context;
  private final Members members;
  private final Prober prober;

  public LeaderSearch(MemberContext context, Prober prober) {
    this.context = context;
    this.members = context.members();
    this.prober = prober;
  }

  /** Completes with the first report of a leader, or after all responses. Never fails. */
  public CompletableFuture<Result> run(Duration limit) {
    boolean leadsAlone = members.isOnlyVoter() && prober.self().committedIndex() > 0;
    if (leadsAlone || context.leadership().view().leader() != null) {
      return CompletableFuture.completedFuture(Result.LEADER);
    }
    // Read first: a result that arrives in between must not look like one without addresses.
    boolean awaitsDiscovery = needsDiscovery() && !members.addresses().hasDiscovered();
    CompletableFuture<Result> result = new CompletableFuture<>();
    CompletableFuture<Result> best =
        CompletableFuture.completedFuture(awaitsDiscovery ? Result.UNDECIDED : Result.NO_CLUSTER);
    for (Target target : targets()) {
      CompletableFuture<Result> reported =
          prober
              .peek(target, limit)
              .thenApply(
                  response -> response.map(LeaderSearch::resultOf).orElse(Result.NO_CLUSTER));
      CompletableFuture<?> unused =
          reported.thenApply(one -> one == Result.LEADER && result.complete(one));
      best = best.thenCombine(reported, (one, other) -> one.compareTo(other) > 0 ? one : other);
    }
    CompletableFuture<?> unused = best.thenApply(result::complete);
    return result;
  }

  /** A member that has moved is isolated for up to 3 s, and must find the leader meanwhile. */
  private List<Target> targets() {
    List<Target> targets = new ArrayList<>();
    for (MemberId id : members.contacts()) {
      if (members.isolation().isOn()) {
        members.addresses().next(id).ifPresent(at -> targets.add(new Target(id, at, true)));
      } else {
        targets.add(Target.member(id));
      }
    }
    if (needsDiscovery()) {
      members.addresses().discovered().stream()
          .filter(address -> !address.equals(members.selfAddress()))
          .forEach(address -> targets.add(new Target(HeaderProbe.ANY, address, true)));
    }
    return targets;
  }

  /** Otherwise the member table names the peers. */
  private boolean needsDiscovery() {
    return context.config().discovery().isPresent()
        && (members.table().isEmpty() || members.isolation().isOn());
  }

  private static Result resultOf(ReportResponse response) {
    if (response.report().role() == Role.LEADER
        || response.state().equals(Optional.of(MemberState.SERVING))) {
      return Result.LEADER;
    }
    return PeerState.of(response.report()).isIntact() ? Result.UNDECIDED : Result.NO_CLUSTER;
  }
}
