package io.replistore.raft.internal.control.recovery;

import io.replistore.api.cluster.DirectorySummary;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.MemberReport;
import io.replistore.core.internal.common.time.SystemTicker;
import io.replistore.core.internal.common.util.ThreadFailures;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.common.context.LeaderTracker;
import io.replistore.raft.internal.common.context.MemberClock;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.context.PeerCalls;
import io.replistore.raft.internal.common.identity.ClusterIdGuard;
import io.replistore.raft.internal.common.lifecycle.Lifecycle;
import io.replistore.raft.internal.common.peers.KnownPeers;
import io.replistore.raft.internal.common.peers.Peer;
import io.replistore.raft.internal.common.peers.PeerState;
import io.replistore.raft.internal.common.peers.Prober;
import io.replistore.raft.internal.io.MemberEnvironment;
import io.replistore.raft.internal.io.jraft.RaftStorage;
import io.replistore.raft.internal.io.rpc.RpcCalls;
import io.replistore.raft.internal.io.transport.LocalMember;
import io.replistore.raft.internal.io.transport.RemoteMember;
import io.replistore.raft.internal.io.transport.call.AddressBook;
import io.replistore.raft.internal.io.transport.call.Peers;
import io.replistore.raft.internal.io.transport.call.RequestHandler;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;

/**
 * What the other members have responded, at one moment, before a new cluster is forced.
 *
 * @param conflict describes a member that already has another cluster ID
 */
record Survey(Trigger trigger, Map<MemberId, Finding> findings, Optional<String> conflict) {
  /**
   * What asks for the recovery. A configured option can fire at any later start, so only members
   * that respond without data count as lost. A person who runs a command also vouches for those
   * that are damaged or not running.
   *
   * @param assumedLost the members that count as lost even if they may be running
   */
  record Trigger(boolean isCommand, Set<MemberId> assumedLost) {
    static final Trigger OPTION = new Trigger(false, Set.of());
  }

  record Finding(PeerState state, boolean isLost, String detail) {
    boolean hasData() {
      return state.is(PeerState.Kind.HAS_DATA);
    }
  }

  /** Polls the other members of {@code context}. Blocks. */
  static Survey take(MemberContext context, Prober prober, Trigger trigger) {
    List<MemberId> others = context.members().others();
    prober.pollAll(others, Prober.FIRST_CONTACT_TIMEOUT).join();
    Map<MemberId, Finding> findings = new HashMap<>();
    others.forEach(id -> findings.put(id, findingOf(id, prober.known(), context.calls(), trigger)));
    return new Survey(trigger, findings, prober.known().foreignPeers());
  }

  /** Takes the survey for a member that is not running, on its port. */
  static Survey takeOffline(
      RaftStoreConfig config, DirectorySummary left, RaftStorage disk, Trigger trigger) {
    Map<MemberId, String> addresses =
        left.members().stream().collect(Collectors.toMap(Member::id, Member::address));
    addresses.putIfAbsent(left.member(), config.selfAddress());
    Members members = new Members(left.cluster(), left.member(), addresses);
    members.begin(disk.incarnation());
    LocalMember local =
        new LocalMember(
            left.cluster(),
            left.member().name(),
            config.selfAddress(),
            config.bindHost(),
            config.bindPort());
    AddressBook book =
        name ->
            Optional.ofNullable(addresses.get(MemberId.of(name)))
                .map(address -> new RemoteMember(address, name));
    try (SystemTicker ticker = new SystemTicker("replistore-recovery");
        Peers peers =
            Peers.open(
                MemberEnvironment.real(config).network(), local, book, new Offline(), ticker)) {
      ClusterIdGuard clusterId = new ClusterIdGuard(disk);
      KnownPeers known = new KnownPeers(members, () -> clusterId.header(members), () -> {}, ticker);
      MemberContext context =
          new MemberContext(
              config,
              members,
              new LeaderTracker(left.member()),
              MemberClock.of(ticker, Runnable::run),
              new RpcCalls(members, known, () -> peers, Runnable::run, Runnable::run),
              new Lifecycle(members.self(), new ThreadFailures()));
      return take(context, new Prober(context, known, new Offline()), trigger);
    }
  }

  Finding of(MemberId id) {
    return findings.getOrDefault(id, new Finding(PeerState.SILENT, false, "was not asked"));
  }

  private static Finding findingOf(
      MemberId id, KnownPeers known, PeerCalls calls, Trigger trigger) {
    PeerState state = known.state(id);
    Peer peer = known.get(id);
    if (peer.report().isPresent()) {
      if (state.is(PeerState.Kind.DAMAGED)) {
        return new Finding(
            state, trigger.isCommand(), "is damaged, and its files may hold later writes");
      }
      return state.isWithoutData()
          ? new Finding(state, true, "is running without data")
          : new Finding(state, false, "has data, committed up to index " + state.index());
    }
    if (!state.is(PeerState.Kind.SILENT) && !state.is(PeerState.Kind.OTHER_CLUSTER)) {
      return new Finding(PeerState.SILENT, false, "is running, but did not report its state");
    }
    Optional<String> rejection = calls.rejection(id);
    if (rejection.isPresent()) {
      return new Finding(
          state, false, "is running, but the handshake failed (" + rejection.get() + ")");
    }
    String reason = peer.error().map(error -> " (" + error + ")").orElse("");
    if (calls.isNotRunning(id)) {
      return new Finding(state, trigger.isCommand(), "is not running" + reason);
    }
    return trigger.assumedLost().contains(id)
        ? new Finding(state, true, "did not respond and is assumed lost" + reason)
        : new Finding(state, false, "did not respond" + reason);
  }

  /** A member that is not running: it rejects all requests, and has nothing to stop. */
  private static final class Offline implements RequestHandler, Prober.Self {
    @Override
    public Executor executorOf(int type, byte[] body) {
      return Runnable::run;
    }

    @Override
    public boolean isOrdered(int type) {
      return false;
    }

    @Override
    public void handle(int type, byte[] body, Reply reply) {
      reply.reject("this member is being recovered into a new cluster");
    }

    @Override
    public MemberReport report() {
      throw new IllegalStateException("the member is not running");
    }

    @Override
    public long committedIndex() {
      return 0;
    }

    @Override
    public void onRemoved() {}

    @Override
    public void onReplaced() {}
  }
}
