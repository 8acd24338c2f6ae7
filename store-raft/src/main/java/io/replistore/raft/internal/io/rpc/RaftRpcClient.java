package io.replistore.raft.internal.io.rpc;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.TimingListener;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.context.RttEstimator;
import io.replistore.raft.internal.common.extensions.RaftExtensions;
import io.replistore.raft.internal.common.identity.ClusterIdGuard;
import io.replistore.raft.internal.common.peers.KnownPeers;
import io.replistore.raft.internal.io.jraft.PeerIds;
import io.replistore.raft.internal.io.jraft.commit.HistoryGuard;
import io.replistore.raft.internal.io.jraft.election.NoLeaseTag;
import io.replistore.raft.internal.io.jraft.node.GuardedNode;
import io.replistore.raft.internal.io.jraft.timer.AdaptiveElectionTimeout;
import io.replistore.raft.internal.io.transport.call.CallFailedException;
import io.replistore.raft.internal.io.transport.call.CallListener;
import io.replistore.raft.internal.io.transport.call.CallRejection;
import io.replistore.raft.internal.io.transport.call.Peers;
import io.replistore.raft.shaded.alipay.sofa.jraft.ReplicatorGroup;
import io.replistore.raft.shaded.alipay.sofa.jraft.error.RemotingException;
import io.replistore.raft.shaded.alipay.sofa.jraft.option.RpcOptions;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.InvokeCallback;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.InvokeContext;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcClient;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests;
import io.replistore.raft.shaded.alipay.sofa.jraft.util.Endpoint;
import io.replistore.raft.shaded.protobuf.Message;
import java.time.Duration;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends a Raft node's messages to other members.
 *
 * <p>Before each message, the node checks whether it is connected, while holding its lock. To avoid
 * connecting under that lock, this class always returns true. It connects when there is a message
 * to send, and the message waits for that. If the connection fails, so does the message; the node
 * treats it like any lost message and retries.
 */
public final class RaftRpcClient implements RpcClient {
  private static final Log log = Slf4jLog.of(RaftRpcClient.class);

  /** The minimum usable network throughput: 128 KiB/s. */
  private static final long BYTES_PER_MILLI_MIN = 128;

  private final Peers peers;
  private final Members members;
  private final OfferedSnapshots snapshots;
  private final KnownPeers known;
  private final ClusterIdGuard clusterId;
  private final AdaptiveElectionTimeout electionTimeout;
  private final RttEstimator rtt;
  private final InlineHandler inline;
  private final HeartbeatResponses heartbeatResponses = new HeartbeatResponses();
  private final TimingListener timings;
  private final boolean usesLeaderLease;
  private volatile @Nullable HistoryGuard history;
  private volatile BiConsumer<MemberId, Message> heartbeatObserver = (from, response) -> {};
  private volatile boolean closed;

  /** Decides which responses can be handled without blocking. */
  @FunctionalInterface
  public interface InlineHandler {
    /** Whether {@code response} may be handled on the network thread. */
    boolean isQuick(MemberId from, Object request, Object response);
  }

  /**
   * Creates the client.
   *
   * @param context receives round-trip times for the distance estimate
   * @param snapshots tracks the snapshots offered to other members
   * @param known decides whether this member may start an election
   * @param electionTimeout receives round-trip times
   * @param inline decides which responses are handled on the network thread
   */
  public RaftRpcClient(
      Peers peers,
      MemberContext context,
      OfferedSnapshots snapshots,
      KnownPeers known,
      ClusterIdGuard clusterId,
      TimingListener timings,
      AdaptiveElectionTimeout electionTimeout,
      InlineHandler inline) {
    this.peers = peers;
    this.members = context.members();
    this.rtt = context.timing().rtt();
    this.snapshots = snapshots;
    this.known = known;
    this.clusterId = clusterId;
    this.timings = timings;
    this.usesLeaderLease = context.config().leaderLeaseReads();
    this.electionTimeout = electionTimeout;
    this.inline = inline;
  }

  /** Sets the guard that adds checksums to this member's probes. */
  public void guardHistory(HistoryGuard loaded) {
    history = loaded;
  }

  /** Calls {@code observer} with each response to a heartbeat, on the network thread. */
  public void observeHeartbeats(BiConsumer<MemberId, Message> observer) {
    heartbeatObserver = observer;
  }

  @Override
  public boolean init(RpcOptions options) {
    return true;
  }

  /** Does nothing, because the connections are shared with other parts of the member. */
  @Override
  public void shutdown() {
    closed = true;
  }

  @Override
  public boolean checkConnection(Endpoint endpoint) {
    return !closed;
  }

  @Override
  public boolean checkConnection(Endpoint endpoint, boolean createIfAbsent) {
    return !closed;
  }

  @Override
  public void closeConnection(Endpoint endpoint) {
    peers.disconnect(PeerIds.memberAt(endpoint).name());
  }

  /** Does nothing: replicators always count as connected, so they need no connection events. */
  @Override
  public void registerConnectEventListener(ReplicatorGroup replicators) {}

  /** Only called to test a connection, so it always succeeds. */
  @Override
  public Object invokeSync(
      Endpoint endpoint, Object request, @Nullable InvokeContext context, long timeoutMillis)
      throws RemotingException {
    if (closed || !(request instanceof RpcRequests.PingRequest)) {
      throw new RemotingException("synchronous calls are not supported for " + request.getClass());
    }
    return RpcRequests.ErrorResponse.newBuilder().setErrorCode(0).build();
  }

  @Override
  public void invokeAsync(
      Endpoint endpoint,
      Object request,
      @Nullable InvokeContext context,
      InvokeCallback callback,
      long timeoutMillis)
      throws RemotingException {
    MessageType type =
        MessageType.ofRequest(request)
            .orElseThrow(
                () -> new RemotingException("unsupported request type: " + request.getClass()));
    if (closed) {
      throw new RemotingException("closed");
    }
    if (members.isolation().isOn()) {
      throw new RemotingException(CallRejection.isolated(members.self().name()).text());
    }
    MemberId target = PeerIds.memberAt(endpoint);
    if (!members.mayContain(target)) {
      throw new RemotingException("not a member");
    }
    if (isVote(request) && !known.mayCampaign()) {
      throw new RemotingException("another member has the cluster's data");
    }
    if (isOfLeaderOrCandidate(request) && known.get(target).isUnsupported()) {
      // The migration would stop it, and with its vote, its whole cluster.
      throw new RemotingException("the member's release is rejected");
    }
    Message message = withOwnFields((Message) request);
    byte[] body = RaftExtensions.encode(message, clusterId.own().id());
    CallListener listener =
        new ResponseListener(
            type,
            GuardedNode.isHeartbeat(request) ? heartbeatResponses.to(callback) : callback,
            GuardedNode.isHeartbeat(request)
                ? response -> heartbeatObserver.accept(target, response)
                : response -> {},
            response -> heartbeatResponses.isFree() && inline.isQuick(target, request, response));
    long bytes = peers.backlogBytes(target.name()) + bytesToMove(request, body);
    Duration timeout = Duration.ofMillis(Math.max(1, timeoutMillis) + bytes / BYTES_PER_MILLI_MIN);
    if (isVote(request) || GuardedNode.isHeartbeat(request)) {
      listener = new TimedListener(listener, target);
      // The next heartbeat is only sent after the response to this one. Waiting is better than
      // retrying: connections lose nothing, so a slow member would not respond to a retry sooner.
      timeout =
          request instanceof RpcRequests.RequestVoteRequest vote
              ? electionTimeout.voteTimeout(vote.getPreVote())
              : electionTimeout.timeout();
    } else if (request instanceof RpcRequests.InstallSnapshotRequest offer) {
      // Log only once the transfer starts: an unreachable member gets repeated offers.
      Runnable onBegun = () -> logSending(endpoint, offer);
      listener =
          new SnapshotListener(
              listener,
              snapshots.onOffered(offer, onBegun),
              timeout,
              () -> snapshots.onOver(offer));
    }
    try {
      if (isVote(request)) {
        peers.callUrgently(target.name(), type.code(), body, timeout, listener);
      } else if (GuardedNode.isHeartbeat(request) && peers.hasBacklog(target.name())) {
        byte[] copy =
            RaftExtensions.encode(OvertakingHeartbeat.copyOf(message), clusterId.own().id());
        new OvertakingHeartbeat(listener).send(peers, target.name(), body, copy, timeout);
      } else {
        peers.call(target.name(), type.code(), body, timeout, listener);
      }
    } catch (CallFailedException e) {
      if (request instanceof RpcRequests.InstallSnapshotRequest offer) {
        snapshots.onOver(offer);
      } else if (listener instanceof TimedListener timed) {
        timed.report(false);
      }
      throw new RemotingException(e.getMessage(), e);
    }
  }

  private Message withOwnFields(Message request) {
    HistoryGuard guard = history;
    Message checked = guard == null ? request : guard.withChecksum(request);
    return usesLeaderLease ? checked : NoLeaseTag.addTo(checked);
  }

  /** See {@link Peers#sendNotice}. */
  public boolean sendNotice(MemberId to, RpcRequests.AppendEntriesRequest heartbeat) {
    return !closed
        && !members.isolation().isOn()
        && peers.sendNotice(
            to.name(), MessageType.APPEND, RaftExtensions.encode(heartbeat, clusterId.own().id()));
  }

  private void logSending(Endpoint to, RpcRequests.InstallSnapshotRequest offer) {
    log.info(
        "sending snapshot store={} member={} other={} index={}",
        members.cluster(),
        members.self(),
        to.getIp(),
        offer.getMeta().getLastIncludedIndex());
  }

  private static boolean isOfLeaderOrCandidate(Object request) {
    return !(request instanceof RpcRequests.ReadIndexRequest
        || request instanceof RpcRequests.GetFileRequest);
  }

  private static boolean isVote(Object request) {
    return request instanceof RpcRequests.RequestVoteRequest;
  }

  /** Measures the round-trip time. */
  private final class TimedListener implements CallListener {
    private final CallListener listener;
    private final MemberId target;
    private final long sentAt = electionTimeout.now();

    TimedListener(CallListener listener, MemberId target) {
      this.listener = listener;
      this.target = target;
    }

    @Override
    public void onResponse(int type, byte[] body) {
      electionTimeout.onResponse(sentAt);
      rtt.onResponse(target, sentAt);
      report(true);
      listener.onResponse(type, body);
    }

    @Override
    public void onFailure(CallFailedException failure) {
      report(false);
      listener.onFailure(failure);
    }

    void report(boolean responded) {
      timings.onRoundTrip(target, responded, electionTimeout.now() - sentAt);
    }
  }

  /** The bytes that extend the timeout; jraft gives large messages no more time than small ones. */
  private static long bytesToMove(Object request, byte[] body) {
    return request instanceof RpcRequests.GetFileRequest part ? part.getCount() : body.length;
  }

  /**
   * Waits until the other member has fetched and loaded a snapshot. That may take days, so only the
   * time without progress is limited.
   */
  private record SnapshotListener(
      CallListener listener, OfferedSnapshots.Offer offer, Duration timeout, Runnable onOver)
      implements CallListener {
    @Override
    public void onResponse(int type, byte[] body) {
      onOver.run();
      listener.onResponse(type, body);
    }

    @Override
    public Duration moreTime() {
      return offer.hasMoved() ? timeout : Duration.ZERO;
    }

    @Override
    public void onFailure(CallFailedException failure) {
      onOver.run();
      listener.onFailure(failure);
    }
  }
}
