package io.replistore.raft.internal.io.rpc;

import io.replistore.api.error.StoreException;
import io.replistore.core.internal.common.util.Futures;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.extensions.RaftExtensions;
import io.replistore.raft.internal.common.identity.ClusterIdGuard;
import io.replistore.raft.internal.common.peers.KnownPeers;
import io.replistore.raft.internal.common.peers.ListedClusters;
import io.replistore.raft.internal.common.wire.MalformedMessageException;
import io.replistore.raft.internal.common.wire.MessageHeader;
import io.replistore.raft.internal.common.wire.RpcCodec;
import io.replistore.raft.internal.io.jraft.PeerIds;
import io.replistore.raft.internal.io.jraft.node.InlineAppend;
import io.replistore.raft.internal.io.transport.call.CallRejection;
import io.replistore.raft.internal.io.transport.call.RequestHandler;
import io.replistore.raft.shaded.alipay.sofa.jraft.error.RaftError;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RaftServerService;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequestClosure;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.FileService;
import io.replistore.raft.shaded.protobuf.InvalidProtocolBufferException;
import io.replistore.raft.shaded.protobuf.Message;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Dispatches requests from other members to this member's Raft node or to {@link PeerService}.
 * Requests are untrusted input: whatever node they name, they reach no other node in the JVM.
 */
public final class RaftRequests implements RequestHandler {
  /** The largest file chunk that is read at once, regardless of the requested size. */
  private static final int FILE_BYTES_MAX = 4 << 20;

  private final String group;
  private final Members members;
  private final PeerService service;
  private final OfferedSnapshots snapshots;
  private final ClusterIdGuard clusterId;
  private final KnownPeers peers;
  private final ListedClusters listed;
  private final Executors executors;

  /** The Raft address of this member, as long as there is a node. */
  private volatile String self = "";

  private volatile @Nullable RaftServerService node;

  /** Null if nothing may be handled on the network thread. */
  private volatile @Nullable InlineHandler inline;

  private volatile Consumer<RpcRequests.AppendEntriesRequest> appendObserver = request -> {};

  /**
   * The executors that handle requests.
   *
   * @param raft for Raft messages
   * @param serve for application requests
   * @param urgent for requests that must not queue behind others
   */
  public record Executors(Executor raft, Executor serve, Executor urgent) {}

  /**
   * Serves only the offered {@code snapshots}, and rejects {@code peers} with another cluster ID.
   */
  public RaftRequests(
      Members members,
      PeerService service,
      OfferedSnapshots snapshots,
      KnownPeers peers,
      ClusterIdGuard clusterId,
      ListedClusters listed,
      Executors executors) {
    this.group = members.cluster();
    this.members = members;
    this.service = service;
    this.snapshots = snapshots;
    this.clusterId = clusterId;
    this.peers = peers;
    this.listed = listed;
    this.executors = executors;
  }

  /** Connects the node. Its requests are rejected before this call, and after a call with null. */
  public void connect(@Nullable RaftServerService started) {
    self = PeerIds.of(members, members.self()).toString();
    node = started;
  }

  /** Calls {@code observer} with each append, before the node handles it. */
  public void observeAppends(Consumer<RpcRequests.AppendEntriesRequest> observer) {
    appendObserver = observer;
  }

  /** Handles non-blocking messages on the calling thread. */
  @FunctionalInterface
  public interface InlineHandler {
    /** Runs {@code handling} for a message of {@code term}, or returns false if it would block. */
    boolean run(long term, Runnable handling);
  }

  /**
   * Lets the network thread handle small messages itself.
   *
   * @param runner handles a message if the node can do so without blocking
   */
  public void setInlineHandler(InlineHandler runner) {
    inline = runner;
  }

  /**
   * Covers entries, heartbeats, ReadIndex requests, and forwarded writes and keep-alives. Votes are
   * excluded because they are written to disk.
   */
  @Override
  public boolean handleInline(int type, byte[] body, Reply reply) {
    RaftServerService running = node;
    InlineHandler runner = inline;
    // A cluster ID that is not certain may have to be written to disk too.
    if (running == null
        || runner == null
        || members.isolation().isOn()
        || body.length > InlineAppend.BYTES_MAX
        || !clusterId.own().isCertain()) {
      return false;
    }
    if (type == MessageType.CALL_WITH_HEADER && RpcCodec.isQuick(body, MessageHeader.LENGTH)) {
      respond(type, body, reply);
      return true;
    }
    return (type == MessageType.APPEND || type == MessageType.READ_INDEX)
        && handleInline(runner, running, MessageType.of(type).orElseThrow(), body, reply);
  }

  private boolean handleInline(
      InlineHandler runner, RaftServerService running, MessageType type, byte[] body, Reply reply) {
    try {
      Message request = type.parseRequest(body);
      return runner.run(termOf(request), () -> handleUnlessClosing(running, request, type, reply));
    } catch (InvalidProtocolBufferException e) {
      return false; // rejected by the regular handler
    }
  }

  private static long termOf(Message request) {
    return request instanceof RpcRequests.AppendEntriesRequest append ? append.getTerm() : 0;
  }

  @Override
  public Executor executorOf(int type, byte[] body) {
    if (type != MessageType.CALL_WITH_HEADER) {
      return executors.raft();
    }
    return RpcCodec.isUrgent(body, MessageHeader.LENGTH) ? executors.urgent() : executors.serve();
  }

  /** The node does not reorder messages, so entries must arrive in log order. */
  @Override
  public boolean isOrdered(int type) {
    return type == MessageType.APPEND;
  }

  @Override
  public void handle(int type, byte[] body, Reply reply) {
    if (members.isolation().isOn()) {
      reply.reject(CallRejection.isolated(members.self().name()).text());
      return;
    }
    if (type == MessageType.CALL_WITHOUT_HEADER) {
      reply.reject(String.valueOf(rejectRelease(reply).getMessage()));
      return;
    }
    if (type == MessageType.CALL_WITH_HEADER) {
      respond(type, body, reply);
      return;
    }
    Optional<MessageType> known = MessageType.of(type);
    RaftServerService running = node;
    if (known.isEmpty() || running == null) {
      reply.reject(
          known.isEmpty()
              ? CallRejection.unknownType(type).text()
              : "the member is starting or closing");
      return;
    }
    try {
      Message request = known.get().parseRequest(body);
      handleUnlessClosing(running, request, known.get(), reply);
    } catch (InvalidProtocolBufferException e) {
      reply.reject("cannot decode the request");
    }
  }

  /** Responds to a request; a peer with a different cluster ID gets only this member's header. */
  private void respond(int type, byte[] body, Reply reply) {
    MessageHeader requester;
    try {
      requester = MessageHeader.of(body);
    } catch (MalformedMessageException e) {
      reply.reject(String.valueOf(e.getMessage()));
      return;
    }
    if (peers.own().isOtherClusterThan(requester)) {
      peers.onOutsider(requester);
      reply.respond(type, peers.own().undecided().before(new byte[0]));
      return;
    }
    if (!requester.isSupported()) {
      // With the header, which keeps an empty caller from bootstrapping beside this member's data.
      byte[] error = PeerService.encode(null, rejectRelease(reply));
      reply.respond(type, listed.headerFor(requester).before(error));
      return;
    }
    CompletableFuture<Void> _ =
        service
            .respond(MessageHeader.rest(body), reply.requester(), requester)
            .thenAccept(
                response -> reply.respond(type, listed.headerFor(requester).before(response)));
    peers.onRequest(requester);
  }

  private StoreException rejectRelease(Reply reply) {
    peers.onUnsupportedCaller(reply.requester());
    return peers.rejectRelease(reply.requester());
  }

  private void handleUnlessClosing(
      RaftServerService running, Message request, MessageType type, Reply reply) {
    try {
      handle(running, request, new NodeResponse(type, reply), reply);
    } catch (IllegalStateException e) {
      if (running.equals(node)) {
        throw e;
      }
      reply.reject("the member is closing"); // closing began while this request was handled
    }
  }

  private void handle(RaftServerService running, Message request, NodeResponse done, Reply reply) {
    if (!isForUs(request)) {
      reply.reject("another member listens on this address");
      return;
    }
    if (request instanceof RpcRequests.RequestVoteRequest vote
        && vote.getLastLogIndex() == 0
        && !peers.mayCampaign()) {
      reply.reject("another member has the cluster's data");
      return;
    }
    if (!clusterId.own().isCertain()
        && !listed.accepts(RaftExtensions.CLUSTER_ID.numberIn(request))) {
      handleIfListed(request, reply);
      return;
    }
    clusterId
        .admit(
            request,
            () -> {
              Message response = dispatch(running, request, done);
              if (response != null) {
                done.sendResponse(response);
              }
            })
        .ifPresent(reply::reject);
  }

  /** Raft tolerates that later requests overtake this one. */
  private void handleIfListed(Message request, Reply reply) {
    MessageType type = MessageType.ofRequest(request).orElseThrow();
    var _ =
        listed
            .lookFor(RaftExtensions.CLUSTER_ID.numberIn(request))
            .thenAcceptAsync(
                isListed -> {
                  RaftServerService running = node;
                  if (isListed && running != null) {
                    handleUnlessClosing(running, request, type, reply);
                  } else {
                    reply.reject(
                        "the sender's cluster is at none of the receiver's configured addresses");
                  }
                },
                executors.raft())
            .exceptionally(error -> {
              reply.reject(StoreException.describe(Futures.cause(error)));
              return null;
            });
  }

  private boolean isForUs(Message request) {
    return switch (request) {
      case RpcRequests.RequestVoteRequest r -> isForUs(r.getGroupId(), r.getPeerId());
      case RpcRequests.AppendEntriesRequest r -> isForUs(r.getGroupId(), r.getPeerId());
      case RpcRequests.TimeoutNowRequest r -> isForUs(r.getGroupId(), r.getPeerId());
      case RpcRequests.InstallSnapshotRequest r -> isForUs(r.getGroupId(), r.getPeerId());
      case RpcRequests.ReadIndexRequest r -> isForUs(r.getGroupId(), r.getPeerId());
      case RpcRequests.GetFileRequest r -> snapshots.accepts(r);
      default -> false;
    };
  }

  private boolean isForUs(String groupId, String peerId) {
    return groupId.equals(group) && peerId.equals(self);
  }

  /** The response, or null if it goes to {@code done}. */
  private @Nullable Message dispatch(
      RaftServerService node, Message request, RpcRequestClosure done) {
    return switch (request) {
      case RpcRequests.RequestVoteRequest r ->
          r.getPreVote() ? node.handlePreVoteRequest(r) : node.handleRequestVoteRequest(r);
      case RpcRequests.AppendEntriesRequest r -> {
        appendObserver.accept(r);
        yield node.handleAppendEntriesRequest(r, done);
      }
      case RpcRequests.TimeoutNowRequest r -> node.handleTimeoutNowRequest(r, done);
      case RpcRequests.InstallSnapshotRequest r -> node.handleInstallSnapshot(r, done);
      case RpcRequests.ReadIndexRequest r -> {
        node.handleReadIndexRequest(r, new NodeResponse.OfReadIndex(done));
        yield null;
      }
      case RpcRequests.GetFileRequest r -> readFile(r, done);
      default -> throw new AssertionError(request.getClass());
    };
  }

  /**
   * Reads a snapshot chunk. If this member no longer offers that snapshot, the response is
   * "cancelled". After "not found", the requester would try each file three times, one second
   * apart, before it was ready for the next snapshot.
   */
  private static Message readFile(RpcRequests.GetFileRequest request, RpcRequestClosure done) {
    Message response = FileService.getInstance().handleGetFile(bounded(request), done);
    if (!(response instanceof RpcRequests.ErrorResponse error)) {
      return response;
    }
    return switch (RaftError.forNumber(error.getErrorCode())) {
      case ENOENT -> error.toBuilder().setErrorCode(RaftError.ECANCELED.getNumber()).build();
      // The requester would take this for a failure of its own disk, and stop.
      case EIO -> error.toBuilder().setErrorCode(RaftError.EINTERNAL.getNumber()).build();
      default -> error;
    };
  }

  private static RpcRequests.GetFileRequest bounded(RpcRequests.GetFileRequest request) {
    return request.getCount() <= FILE_BYTES_MAX
        ? request
        : request.toBuilder().setCount(FILE_BYTES_MAX).build();
  }
}
