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
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Asks every instance that a starting member knows whether its cluster has a leader. */
public final class LeaderSearch {
  /** In ascending order of precedence. */
  public enum Result {
    /** No instance that responds has data. */
    NO_CLUSTER,
    /** An election may be under way. */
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

  /**
   * Completes with the first report of a leader, or after all responses, including the first one of
   * the discovery. Never fails.
   */
  public CompletableFuture<Result> run(Duration limit) {
    boolean leadsAlone = members.isOnlyVoter() && prober.self().committedIndex() > 0;
    if (leadsAlone || context.leadership().view().leader() != null) {
      return CompletableFuture.completedFuture(Result.LEADER);
    }
    List<CompletableFuture<Result>> results = new ArrayList<>();
    for (MemberId id : members.contacts()) {
      targetsOf(id).forEach(target -> results.add(askMember(target, limit)));
    }
    if (context.config().discovery().isPresent()) {
      results.add(
          members
              .addresses()
              .firstDiscovery()
              .thenCompose(found -> askDiscovered(limit))
              .toCompletableFuture());
    }
    return bestOf(results);
  }

  private static CompletableFuture<Result> bestOf(List<CompletableFuture<Result>> results) {
    CompletableFuture<Result> result = new CompletableFuture<>();
    CompletableFuture<Result> best = CompletableFuture.completedFuture(Result.NO_CLUSTER);
    for (CompletableFuture<Result> reported : results) {
      CompletableFuture<?> unused =
          reported.thenApply(one -> one == Result.LEADER && result.complete(one));
      best = best.thenCombine(reported, (one, other) -> one.compareTo(other) > 0 ? one : other);
    }
    CompletableFuture<?> unused = best.thenApply(result::complete);
    return result;
  }

  /**
   * A connection tries one address at a time, but the peer may have moved to another one. A member
   * that has itself moved is isolated for up to 3 s, and must find the leader without connections.
   */
  private List<Target> targetsOf(MemberId id) {
    Set<String> addresses = new LinkedHashSet<>(members.addresses().written(id));
    members.addresses().next(id).ifPresent(addresses::add);
    boolean isConnectable = !members.isolation().isOn();
    List<Target> targets = new ArrayList<>();
    if (isConnectable) {
      targets.add(Target.member(id));
    }
    if (!isConnectable || addresses.size() > 1) {
      addresses.forEach(address -> targets.add(new Target(id, address, true)));
    }
    return targets;
  }

  private CompletableFuture<Result> askDiscovered(Duration limit) {
    Set<String> addresses = new LinkedHashSet<>(members.addresses().discovered());
    addresses.remove(members.selfAddress());
    if (!members.table().isEmpty() && !members.isolation().isOn()) {
      addresses.removeIf(members.addresses()::isAvoided);
      // These are asked by name, which costs the leader less.
      members.contacts().forEach(id -> members.addresses().written(id).forEach(addresses::remove));
    }
    return bestOf(addresses.stream().map(address -> askAnyInstance(address, limit)).toList());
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

  private static Result resultOf(ReportResponse response) {
    if (response.report().role() == Role.LEADER
        || response.state().equals(Optional.of(MemberState.SERVING))) {
      return Result.LEADER;
    }
    return PeerState.of(response.report()).isIntact() ? Result.UNDECIDED : Result.NO_CLUSTER;
  }
}
