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
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Asks every instance that a starting member knows whether its cluster has a leader. Only for the
 * thread that opens the member.
 */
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

  /** The last request to each target. */
  private final Map<Target, CompletableFuture<Result>> requests = new HashMap<>();

  public LeaderSearch(MemberContext context, Prober prober) {
    this.context = context;
    this.members = context.members();
    this.prober = prober;
  }

  /**
   * Completes with the first report of a leader, or after all responses. Never fails. The caller
   * need not wait for that before the next run, which reuses the requests that are still open.
   */
  public CompletableFuture<Result> run(Duration limit) {
    boolean leadsAlone = members.isOnlyVoter() && prober.self().committedIndex() > 0;
    if (leadsAlone || context.leadership().view().leader() != null) {
      return CompletableFuture.completedFuture(Result.LEADER);
    }
    List<CompletableFuture<Result>> results = new ArrayList<>();
    // Read first: a result that arrives in between must not look like one without addresses.
    if (context.config().discovery().isPresent() && !members.addresses().hasDiscovered()) {
      results.add(CompletableFuture.completedFuture(Result.UNDECIDED));
    }
    for (MemberId id : members.contacts()) {
      targetsOf(id).forEach(target -> results.add(ask(target, one -> askMember(one, limit))));
    }
    discoveredTargets()
        .forEach(target -> results.add(ask(target, one -> askAnyInstance(one, limit))));
    return bestOf(results);
  }

  private CompletableFuture<Result> ask(
      Target target, Function<Target, CompletableFuture<Result>> request) {
    CompletableFuture<Result> last = requests.get(target);
    if (last != null && (!last.isDone() || last.join() == Result.LEADER)) {
      return last;
    }
    CompletableFuture<Result> next = request.apply(target);
    requests.put(target, next);
    return next;
  }

  private static CompletableFuture<Result> bestOf(List<CompletableFuture<Result>> results) {
    CompletableFuture<Result> result = new CompletableFuture<>();
    CompletableFuture<Result> best = CompletableFuture.completedFuture(Result.NO_CLUSTER);
    for (CompletableFuture<Result> reported : results) {
      var _ = reported.thenApply(one -> one == Result.LEADER && result.complete(one));
      best = best.thenCombine(reported, (one, other) -> one.compareTo(other) > 0 ? one : other);
    }
    var _ = best.thenApply(result::complete);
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

  /** Includes the addresses of the member table, because members may have swapped those. */
  private List<Target> discoveredTargets() {
    return members.addresses().discovered().stream()
        .filter(address -> !address.equals(members.selfAddress()))
        .filter(address -> members.isolation().isOn() || !members.addresses().isAvoided(address))
        .map(address -> new Target(HeaderProbe.ANY, address, true))
        .toList();
  }

  private CompletableFuture<Result> askMember(Target member, Duration limit) {
    return prober
        .peek(member, limit)
        .thenApply(response -> response.map(LeaderSearch::resultOf).orElse(Result.NO_CLUSTER));
  }

  /**
   * A report needs the instance's name, but any instance relays the health that its leader sees.
   */
  private CompletableFuture<Result> askAnyInstance(Target instance, Duration limit) {
    return context
        .calls()
        .call(instance, PeerCall.RELAYED_HEALTH, PeerCall.Empty.VALUE, limit)
        .thenApply(health -> Result.LEADER)
        .exceptionally(error ->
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
