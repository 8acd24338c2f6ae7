package io.replistore.client.internal;

import io.replistore.api.Term;
import io.replistore.api.cluster.ClusterHealth;
import io.replistore.api.cluster.LeaderAbsence;
import io.replistore.api.cluster.LocalHealth;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberHealth;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.internal.Log;
import io.replistore.client.internal.route.Call;
import io.replistore.client.internal.route.Calls;
import io.replistore.client.internal.route.Endpoint;
import io.replistore.client.internal.route.Login;
import io.replistore.client.internal.route.Position;
import io.replistore.client.internal.route.Router;
import io.replistore.client.internal.transport.Loop;
import io.replistore.client.internal.wire.Responses;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.common.util.Futures;
import io.replistore.gateway.shaded.etcd.ClusterGrpc;
import io.replistore.gateway.shaded.etcd.ClusterPb.MemberListRequest;
import io.replistore.gateway.shaded.etcd.ClusterPb.MemberListResponse;
import io.replistore.gateway.shaded.etcd.MaintenanceGrpc;
import io.replistore.gateway.shaded.etcd.MaintenancePb.StatusRequest;
import io.replistore.gateway.shaded.etcd.MaintenancePb.StatusResponse;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Derives the state of the cluster from probes and member lists. Only used on the loop. */
final class ClusterFollower {
  private static final Log log = Slf4jLog.of(ClusterFollower.class);
  private static final MemberId UNKNOWN = MemberId.of("unknown");
  private static final Duration LOOKUP_INTERVAL = Duration.ofSeconds(10);
  private static final Duration LEADER_INTERVAL_MIN = Duration.ofMillis(500);
  private static final Duration LOOKUP_TIMEOUT = Duration.ofSeconds(2);

  /** A change of leader is no reason for a warning. */
  private static final Duration OUTAGE_LOGGED_AFTER = Duration.ofSeconds(3);

  private final MemberId self;
  private final Loop loop;
  private final Router router;
  private final Login login;
  private final Calls calls;
  private final Position position;
  private final Consumer<State> listener;

  private List<Member> members = List.of();
  private Leader leader = Leader.NONE;

  /** Doubles while lookups miss the leader, because a proxy may never pass on the status. */
  private Duration leaderInterval = LEADER_INTERVAL_MIN;

  private boolean isLookingUp;
  private boolean hasLookedUp;
  private long lookedUpNanos;
  private long servedNanos;
  private String logged = "";

  /** The leader of a term. Its ID is 0 if the server does not tell it to this client. */
  private record Leader(long id, Term term) {
    static final Leader NONE = new Leader(0, new Term(0));
  }

  /** What a client knows of its cluster. */
  record State(LocalHealth local, List<Member> members, ClusterHealth health) {
    static State initial(MemberId self) {
      return new State(
          new LocalHealth(
              Endpoint.State.UNREACHABLE.name(), false, false, "no endpoint has responded yet"),
          List.of(),
          new ClusterHealth(
              self,
              Optional.empty(),
              new Term(0),
              Optional.of(new LeaderAbsence.Electing()),
              List.of()));
    }
  }

  ClusterFollower(
      MemberId self,
      Loop loop,
      Router router,
      Login login,
      Calls calls,
      Position position,
      Consumer<State> listener) {
    this.self = self;
    this.loop = loop;
    this.router = router;
    this.login = login;
    this.calls = calls;
    this.position = position;
    this.listener = listener;
    this.servedNanos = loop.nanos();
    router.addListener(this::update);
    position.onReset(() -> leader = Leader.NONE); // A restored cluster can repeat a term.
  }

  private void update() {
    assert loop.isCurrent();
    boolean isServing = router.current() != null;
    boolean isNewTerm = !leader.term().equals(position.term());
    Duration interval = isNewTerm ? leaderInterval : LOOKUP_INTERVAL;
    if (isServing
        && !isLookingUp
        && (!hasLookedUp || loop.nanos() - lookedUpNanos > interval.toNanos())) {
      lookUp(isNewTerm || !hasLookedUp);
      return;
    }
    LocalHealth local = local(isServing);
    if (hasLookedUp || !isServing) {
      log(local);
    }
    List<MemberHealth> endpoints =
        router.endpoints().stream()
            .map(this::healthOf)
            .sorted(Comparator.comparing(one -> one.member().address()))
            .toList();
    MemberId leaderName = isNewTerm || leader.id() == 0 ? UNKNOWN : position.nameOf(leader.id());
    listener.accept(
        new State(
            local,
            members,
            new ClusterHealth(
                self,
                isServing ? Optional.of(leaderName) : Optional.empty(),
                position.term(),
                isServing ? Optional.empty() : Optional.of(absence(endpoints)),
                endpoints)));
  }

  /** Failures are ignored: etcd gives the status to its root user only, and names are optional. */
  private void lookUp(boolean withLeader) {
    isLookingUp = true;
    Deadline deadline = Deadline.after(LOOKUP_TIMEOUT, loop);
    var _ =
        calls
            .send(
                new Call<>(
                    "listing members",
                    Call.Kind.SERIALIZABLE,
                    ClusterGrpc.getMemberListMethod(),
                    MemberListRequest.getDefaultInstance(),
                    MemberListResponse::getHeader),
                deadline)
            .thenAccept(this::onMembers)
            .exceptionally(failure -> null)
            .thenCompose(listed ->
                withLeader ? findLeader(deadline) : CompletableFuture.completedFuture(leader))
            .thenAccept(found -> {
              leader = found;
              leaderInterval =
                  found.term().equals(position.term())
                      ? LEADER_INTERVAL_MIN
                      : Collections.min(List.of(leaderInterval.multipliedBy(2), LOOKUP_INTERVAL));
              isLookingUp = false;
              hasLookedUp = true;
              lookedUpNanos = loop.nanos();
              update();
            });
    update();
  }

  private void onMembers(MemberListResponse response) {
    Map<Long, MemberId> names = new HashMap<>();
    response
        .getMembersList()
        .forEach(member -> names.put(member.getID(), Responses.member(member).id()));
    position.name(names);
    members =
        response.getMembersList().stream()
            .map(Responses::member)
            .sorted(Comparator.comparing(Member::id))
            .toList();
  }

  /** Returns the previous leader if the endpoint cannot tell now, so that the lookup is retried. */
  private CompletableFuture<Leader> findLeader(Deadline deadline) {
    return calls
        .send(
            new Call<>(
                "status",
                Call.Kind.SERIALIZABLE,
                MaintenanceGrpc.getStatusMethod(),
                StatusRequest.getDefaultInstance(),
                StatusResponse::getHeader),
            deadline)
        .thenApply(status ->
            status.getLeader() == 0
                ? leader
                : new Leader(status.getLeader(), new Term(status.getHeader().getRaftTerm())))
        .exceptionally(failure ->
            Futures.cause(failure) instanceof UnavailableException
                ? leader
                : new Leader(0, position.term()));
  }

  private LocalHealth local(boolean isServing) {
    StoreException rejection = login.rejection();
    if (rejection != null) {
      return unready(Endpoint.State.REJECTED, String.valueOf(rejection.getMessage()));
    }
    if (isServing) {
      return hasLookedUp
          ? new LocalHealth(Endpoint.State.SERVING.name(), true, true, "")
          : unready(Endpoint.State.UNREACHABLE, "the members have not been listed yet");
    }
    Endpoint.State best =
        router.endpoints().stream()
            .map(Endpoint::state)
            .filter(state -> state != Endpoint.State.SERVING)
            .min(Comparator.naturalOrder())
            .orElse(Endpoint.State.UNREACHABLE);
    return unready(best, String.valueOf(router.outage().getMessage()));
  }

  private static LocalHealth unready(Endpoint.State state, String reason) {
    return new LocalHealth(state.name(), false, false, reason);
  }

  private void log(LocalHealth local) {
    if (local.ready()) {
      if (!logged.isEmpty()) {
        log.info("client is ready again client={}", self);
      }
      logged = "";
      servedNanos = loop.nanos();
    } else if (!logged.equals(local.state())
        && (local.state().equals(Endpoint.State.REJECTED.name())
            || loop.nanos() - servedNanos > OUTAGE_LOGGED_AFTER.toNanos())) {
      logged = local.state();
      log.warn(
          "client is not ready client={} state={} reason={}", self, local.state(), local.reason());
    }
  }

  private MemberHealth healthOf(Endpoint endpoint) {
    long id = endpoint.lastHeader().getMemberId();
    MemberId name = id == 0 ? UNKNOWN : position.nameOf(id);
    boolean isVoter =
        members.stream().noneMatch(member -> member.id().equals(name) && !member.voter());
    MemberHealth.Condition condition =
        switch (endpoint.state()) {
          case SERVING -> MemberHealth.Condition.HEALTHY;
          case NO_QUORUM -> MemberHealth.Condition.STALLED;
          case REJECTED, UNREACHABLE -> MemberHealth.Condition.UNREACHABLE;
        };
    return new MemberHealth(
        new Member(name, endpoint.address().toString(), isVoter),
        condition,
        0,
        Optional.empty(),
        Optional.ofNullable(endpoint.failure()).map(any -> endpoint.problem()),
        Optional.empty());
  }

  private LeaderAbsence absence(List<MemberHealth> endpoints) {
    Set<MemberId> unreachable =
        endpoints.stream()
            .filter(one -> one.condition() == MemberHealth.Condition.UNREACHABLE)
            .map(one -> one.member().id())
            .collect(Collectors.toSet());
    int voters = (int) members.stream().filter(Member::voter).count();
    return unreachable.isEmpty()
        ? new LeaderAbsence.Electing()
        : new LeaderAbsence.NoQuorum(unreachable, voters / 2 + 1);
  }
}
