package io.replistore.raft.internal.io.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.MemberId;
import io.replistore.core.internal.store.members.Incarnation;
import io.replistore.core.time.ManualTicker;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.context.NotLeaderSignal;
import io.replistore.raft.internal.common.extensions.RaftExtensions;
import io.replistore.raft.internal.common.identity.ClusterIdGuard;
import io.replistore.raft.internal.common.peers.KnownPeers;
import io.replistore.raft.internal.common.peers.ListedClusters;
import io.replistore.raft.internal.common.wire.PeerCall;
import io.replistore.raft.internal.io.jraft.PeerIds;
import io.replistore.raft.internal.io.memory.MemoryDisk;
import io.replistore.raft.internal.io.transport.call.RequestHandler.Reply;
import io.replistore.raft.shaded.alipay.sofa.jraft.Status;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.RaftOutter;
import io.replistore.raft.shaded.alipay.sofa.jraft.error.RaftError;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RaftServerService;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequestClosure;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcResponseClosure;
import io.replistore.raft.shaded.protobuf.ByteString;
import io.replistore.raft.shaded.protobuf.Message;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** A {@link RaftRequests} with a fake node, and the requests that a peer sends to it. */
abstract class RaftRequestsFixture {
  static final MemberId SELF = MemberId.of("a");
  static final String OTHER = PeerIds.of(Incarnation.first(MemberId.of("b"))).toString();
  static final String PEER = PeerIds.of(Incarnation.first(SELF)).toString();

  final List<Message> handled = new ArrayList<>();
  final Members members = new Members("test", SELF, Map.of(SELF, "127.0.0.1:7400"));
  final OfferedSnapshots offers = new OfferedSnapshots();
  final ClusterIdGuard clusterId = new ClusterIdGuard(new MemoryDisk(Path.of("unused")));
  final RaftRequests requests = newRequests();

  private RaftRequests newRequests() {
    members.begin(Incarnation.FIRST);
    ListedClusters listed =
        new ListedClusters(
            members,
            false,
            () -> clusterId.header(members),
            address -> new CompletableFuture<>(),
            new ManualTicker());
    return new RaftRequests(
        members,
        new PeerService(
            members,
            listed,
            PeerCall.all().stream()
                .<PeerService.Route<?, ?>>map(RaftRequestsFixture::notLeader)
                .toList()),
        offers,
        new KnownPeers(members, () -> clusterId.header(members), () -> {}, new ManualTicker()),
        clusterId,
        listed,
        new RaftRequests.Executors(
            Runnable::run, RaftRequestsFixture::runOthers, RaftRequestsFixture::runUrgent));
  }

  private static void runOthers(Runnable task) {
    task.run();
  }

  private static void runUrgent(Runnable task) {
    task.run();
  }

  /** Records the replies. */
  static final class Replies implements Reply {
    final List<String> replies = new ArrayList<>();
    byte[] lastBody = new byte[0];

    @Override
    public String requester() {
      return "b";
    }

    @Override
    public void respond(int type, byte[] body) {
      lastBody = body;
      replies.add("response " + type);
    }

    @Override
    public void reject(String reason) {
      replies.add("rejected: " + reason);
    }
  }

  /**
   * A node that responds to one request type immediately, to one later, and to one with an error.
   */
  class FakeNode implements RaftServerService {
    @Override
    public Message handlePreVoteRequest(RpcRequests.RequestVoteRequest request) {
      handled.add(request);
      return RpcRequests.RequestVoteResponse.newBuilder().setTerm(1).setGranted(false).build();
    }

    @Override
    public Message handleRequestVoteRequest(RpcRequests.RequestVoteRequest request) {
      return handlePreVoteRequest(request);
    }

    @Override
    public Message handleAppendEntriesRequest(
        RpcRequests.AppendEntriesRequest request, RpcRequestClosure done) {
      handled.add(request);
      done.sendResponse(
          RpcRequests.AppendEntriesResponse.newBuilder().setTerm(1).setSuccess(true).build());
      return null;
    }

    @Override
    public Message handleInstallSnapshot(
        RpcRequests.InstallSnapshotRequest request, RpcRequestClosure done) {
      handled.add(request);
      return RpcRequests.InstallSnapshotResponse.newBuilder().setTerm(1).setSuccess(true).build();
    }

    @Override
    public Message handleTimeoutNowRequest(
        RpcRequests.TimeoutNowRequest request, RpcRequestClosure done) {
      handled.add(request);
      return RpcRequests.ErrorResponse.newBuilder().setErrorCode(1).build();
    }

    @Override
    public void handleReadIndexRequest(
        RpcRequests.ReadIndexRequest request,
        RpcResponseClosure<RpcRequests.ReadIndexResponse> done) {
      handled.add(request);
      done.run(new Status(RaftError.EPERM, "no leader"));
    }
  }

  /** A node whose member begins to close while it handles a request. */
  final class ClosingNode extends FakeNode {
    @Override
    public Message handleAppendEntriesRequest(
        RpcRequests.AppendEntriesRequest request, RpcRequestClosure done) {
      requests.connect(null);
      throw new IllegalStateException("shut down");
    }
  }

  private static <Q, R> PeerService.Route<Q, R> notLeader(PeerCall<Q, R> call) {
    return new PeerService.Route<>(
        call, (request, sender) -> CompletableFuture.failedFuture(new NotLeaderSignal()));
  }

  List<String> handle(int type, byte[] body) {
    Replies replies = new Replies();
    requests.handle(type, body, replies);
    return replies.replies;
  }

  List<String> handle(Message request) {
    return handle(MessageType.ofRequest(request).orElseThrow().code(), request.toByteArray());
  }

  static RpcRequests.RequestVoteRequest vote(String group, String peer) {
    return RpcRequests.RequestVoteRequest.newBuilder()
        .setGroupId(group)
        .setServerId(OTHER)
        .setPeerId(peer)
        .setTerm(5)
        .setLastLogTerm(4)
        .setLastLogIndex(3)
        .setPreVote(true)
        .build();
  }

  static RpcRequests.AppendEntriesRequest append(String peer) {
    return RpcRequests.AppendEntriesRequest.newBuilder()
        .setGroupId("test")
        .setServerId(OTHER)
        .setPeerId(peer)
        .setTerm(5)
        .setPrevLogTerm(4)
        .setPrevLogIndex(3)
        .setCommittedIndex(2)
        .setData(ByteString.copyFromUtf8("entries"))
        .build();
  }

  static RpcRequests.TimeoutNowRequest timeoutNow(String peer) {
    return RpcRequests.TimeoutNowRequest.newBuilder()
        .setGroupId("test")
        .setServerId(OTHER)
        .setPeerId(peer)
        .setTerm(5)
        .build();
  }

  static RpcRequests.InstallSnapshotRequest snapshot(String peer) {
    return RpcRequests.InstallSnapshotRequest.newBuilder()
        .setGroupId("test")
        .setServerId(OTHER)
        .setPeerId(peer)
        .setTerm(5)
        .setMeta(
            RaftOutter.SnapshotMeta.newBuilder().setLastIncludedIndex(1).setLastIncludedTerm(1))
        .setUri("remote://127.0.0.1:7401/1")
        .build();
  }

  static RpcRequests.ReadIndexRequest readIndex(String peer) {
    return RpcRequests.ReadIndexRequest.newBuilder()
        .setGroupId("test")
        .setServerId(OTHER)
        .setPeerId(peer)
        .build();
  }

  static List<Message> all(String peer) {
    return List.of(
        vote("test", peer), append(peer), timeoutNow(peer), snapshot(peer), readIndex(peer));
  }

  static RpcRequests.GetFileRequest getFile(long reader, String name, long count) {
    return RpcRequests.GetFileRequest.newBuilder()
        .setReaderId(reader)
        .setFilename(name)
        .setOffset(0)
        .setCount(count)
        .setReadPartly(true)
        .build();
  }

  List<String> handleInline(Message message) {
    Replies replies = new Replies();
    int type = MessageType.ofRequest(message).orElseThrow().code();
    byte[] body = RaftExtensions.encode(message, 7);
    boolean isHandled = requests.handleInline(type, body, replies);
    assertThat(isHandled).isEqualTo(!replies.replies.isEmpty());
    return replies.replies;
  }
}
