package io.replistore.raft.internal.common.peers;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.Role;
import io.replistore.core.internal.common.health.MemberState;
import io.replistore.core.internal.common.util.Futures;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.context.PeerCalls;
import io.replistore.raft.internal.common.context.PeerCalls.Target;
import io.replistore.raft.internal.common.wire.PeerCall;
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
    for (CompletableFuture<Result> reported : ask(limit)) {
      CompletableFuture<?> unused =
          reported.thenApply(one -> one == Result.LEADER && result.complete(one));
      best = best.thenCombine(reported, (one, other) -> one.compareTo(other) > 0 ? one : other);
    }
    CompletableFuture<?> unused = best.thenApply(result::complete);
    return result;
  }

  /** A member that has moved is isolated for up to 3 s, and must find the leader meanwhile. */
  private List<CompletableFuture<Result>> ask(Duration limit) {
    List<CompletableFuture<Result>> results = new ArrayList<>();
    for (MemberId id : members.contacts()) {
      if (members.isolation().isOn()) {
        members
            .addresses()
            .next(id)
            .ifPresent(at -> results.add(askMember(new Target(id, at, true), limit)));
      } else {
        results.add(askMember(Target.member(id), limit));
      }
    }
    if (needsDiscovery()) {
      members.addresses().discovered().stream()
          .filter(address -> !address.equals(members.selfAddress()))
          .forEach(address -> results.add(askAnyInstance(address, limit)));
    }
    return results;
  }

  private CompletableFuture<Result> askMember(Target member, Duration limit) {
    return prober
        .peek(member, limit)
        .thenApply(response -> response.map(LeaderSearch::resultOf).orElse(Result.NO_CLUSTER));
  }

  /**
   * A report needs the instance's name, but any instance relays the health that its leader sees.
   */
  private CompletableFuture<Result> askAnyInstance(String address, Duration limit) {
    return context
        .calls()
        .call(
            new Target(HeaderProbe.ANY, address, true),
            PeerCall.RELAYED_HEALTH,
            PeerCall.Empty.VALUE,
            limit)
        .thenApply(health -> Result.LEADER)
        .exceptionally(
            error ->
                Futures.cause(error) instanceof PeerCalls.NotSentException
                    ? Result.NO_CLUSTER
                    : Result.UNDECIDED);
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
