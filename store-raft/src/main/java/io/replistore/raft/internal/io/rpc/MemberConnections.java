package io.replistore.raft.internal.io.rpc;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.TimingListener;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.context.RaftThreads;
import io.replistore.raft.internal.common.identity.ClusterIdGuard;
import io.replistore.raft.internal.common.peers.KnownPeers;
import io.replistore.raft.internal.common.peers.ListedClusters;
import io.replistore.raft.internal.io.jraft.election.CrashFailover;
import io.replistore.raft.internal.io.jraft.node.JRaftNode;
import io.replistore.raft.internal.io.jraft.timer.AdaptiveElectionTimeout;
import io.replistore.raft.internal.io.transport.LocalMember;
import io.replistore.raft.internal.io.transport.Network;
import io.replistore.raft.internal.io.transport.RemoteMember;
import io.replistore.raft.internal.io.transport.call.AddressBook;
import io.replistore.raft.internal.io.transport.call.Peers;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** A member's connections to its peers, in both directions. */
public final class MemberConnections implements AutoCloseable {
  private final MemberContext context;
  private final KnownPeers known;
  private final ClusterIdGuard clusterId;
  private final OfferedSnapshots offers = new OfferedSnapshots();
  private final RaftRequests incoming;
  private final Peers peers;

  /** Handles messages on the network thread; null if that is not allowed. */
  private volatile @Nullable JRaftNode direct;

  @GuardedBy("this")
  private boolean closed;

  /**
   * Opens the connections. Raft requests are rejected until the node is connected.
   *
   * @param service handles the calls of other members
   */
  public MemberConnections(
      MemberContext context,
      KnownPeers known,
      ClusterIdGuard clusterId,
      ListedClusters listed,
      PeerService service,
      RaftThreads threads,
      Network network) {
    this.context = context;
    Members members = context.members();
    this.known = known;
    this.clusterId = clusterId;
    incoming =
        new RaftRequests(
            members,
            service,
            offers,
            known,
            clusterId,
            listed,
            new RaftRequests.Executors(threads.raft(), threads.serve(), threads.urgent()));
    RaftStoreConfig config = context.config();
    LocalMember local =
        new LocalMember(
            members.cluster(),
            members.self().name(),
            config.selfAddress(),
            config.bindHost(),
            config.bindPort(),
            members.isolation()::isWaiting);
    peers = Peers.open(network, local, new Addresses(members), incoming, threads.ticker());
  }

  public Peers peers() {
    return peers;
  }

  /** The RPC client for a Raft node. */
  public RaftRpcClient client(AdaptiveElectionTimeout electionTimeout, TimingListener timings) {
    return new RaftRpcClient(
        peers, context, offers, known, clusterId, timings, electionTimeout, this::isHandledInline);
  }

  private boolean isHandledInline(MemberId from, Object request, Object response) {
    JRaftNode node = direct;
    return node != null && node.isQuick(from, request, response);
  }

  /** Starts delivering incoming messages to {@code node}. */
  public void connect(JRaftNode node) {
    Optional<Executor> network = peers.ownThread();
    if (network.isPresent()) {
      incoming.setInlineHandler(node.node()::handleInline);
      node.setInlineAppend(network.get());
      direct = node;
    }
    // With leader lease reads, this member's VoteGuard would reject the early votes.
    if (!context.config().leaderLeaseReads()) {
      CrashFailover failover = node.crashFailover();
      incoming.observeAppends(failover::onAppend);
      peers.whenAbsent(absence -> {
        MemberId member = MemberId.of(absence.member());
        failover.onAbsent(
            member, known.get(member).roundTrip(), absence::lasts, absence::ifRefused);
      });
    }
    node.node().heldPromise().setRoundTrip(this::roundTripToLeader);
    incoming.connect(node.node());
  }

  private Duration roundTripToLeader() {
    MemberId leader = context.leadership().view().leader();
    return leader == null ? Duration.ZERO : known.get(leader).roundTrip();
  }

  /** From now on, peers get the response that this member is closing. */
  public void disconnect() {
    peers.whenAbsent(_ -> {});
    incoming.connect(null);
  }

  /**
   * Closes the port of a clone that the original's cluster could discover, and would then use in
   * place of the original. So could that of an empty duplicate, which has announced its address.
   * Other clones keep rejecting requests, which exposes their peers.
   */
  public void onClone() {
    if (context.config().discovery().isPresent() || context.members().otherAddress().isEmpty()) {
      context.timing().retries().soon(this::close);
    }
  }

  @Override
  public synchronized void close() {
    if (!closed) {
      closed = true;
      peers.close();
    }
  }

  /** Resolves member names to addresses for the connections. */
  private record Addresses(Members members) implements AddressBook {
    @Override
    public Optional<RemoteMember> find(String member) {
      return members
          .addresses()
          .next(MemberId.of(member))
          .map(address -> new RemoteMember(address, member));
    }

    @Override
    public void onReached(String member, RemoteMember there) {
      members.addresses().onReached(MemberId.of(member), there.address());
    }

    @Override
    public void onMissed(String member, RemoteMember there) {
      members.addresses().onMissed(MemberId.of(member));
    }

    @Override
    public void onSuspected(String member, RemoteMember there) {
      boolean isListed = members.listedAddresses().contains(there.address());
      members.addresses().onTakenOver(MemberId.of(member), there.address(), isListed);
    }
  }
}
