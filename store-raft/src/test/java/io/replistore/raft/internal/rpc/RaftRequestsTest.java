package io.replistore.raft.internal.rpc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.Arrangement;
import io.replistore.api.cluster.ClusterHealth;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.command.Outcome;
import io.replistore.core.members.Incarnation;
import io.replistore.core.members.MemberTable;
import io.replistore.core.time.ManualTicker;
import io.replistore.raft.internal.bootstrap.ClusterId;
import io.replistore.raft.internal.bootstrap.ClusterIdGuard;
import io.replistore.raft.internal.bootstrap.ClusterIdTag;
import io.replistore.raft.internal.bootstrap.MessageHeader;
import io.replistore.raft.internal.bootstrap.PeerIdentities;
import io.replistore.raft.internal.context.Members;
import io.replistore.raft.internal.context.NotLeaderSignal;
import io.replistore.raft.internal.jraft.InlineAppend;
import io.replistore.raft.internal.jraft.PeerIds;
import io.replistore.raft.internal.memory.MemoryDisk;
import io.replistore.raft.internal.transport.call.RequestHandler.Reply;
import io.replistore.raft.internal.wire.MemberChangeCodec;
import io.replistore.raft.internal.wire.MemberSettings;
import io.replistore.raft.internal.wire.Mutations;
import io.replistore.raft.internal.wire.ReportResponse;
import io.replistore.raft.internal.wire.RpcCodec;
import io.replistore.raft.shaded.alipay.sofa.jraft.Status;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.RaftOutter;
import io.replistore.raft.shaded.alipay.sofa.jraft.error.RaftError;
import io.replistore.raft.shaded.alipay.sofa.jraft.option.RaftOptions;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RaftServerService;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequestClosure;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcResponseClosure;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.FileService;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotMetaTable;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.snapshot.local.SnapshotFileReader;
import io.replistore.raft.shaded.protobuf.ByteString;
import io.replistore.raft.shaded.protobuf.Message;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What comes from the network reaches the node of this member or nobody, and is answered. */
class RaftRequestsTest {
  private static final MemberId SELF = MemberId.of("a");
  private static final String OTHER = PeerIds.of(Incarnation.first(MemberId.of("b"))).toString();
  private static final String PEER = PeerIds.of(Incarnation.first(SELF)).toString();

  @TempDir Path directory;

  private final List<Message> handled = new ArrayList<>();
  private final Members members = new Members("test", SELF, Map.of(SELF, "127.0.0.1:7400"));
  private final OfferedSnapshots offers = new OfferedSnapshots();
  private final ClusterIdGuard clusterId = new ClusterIdGuard(new MemoryDisk(Path.of("unused")));
  private final RaftRequests requests = newRequests();

  private RaftRequests newRequests() {
    members.begin(Incarnation.FIRST);
    return new RaftRequests(
        members,
        new LeaderService(members, new Unable()),
        offers,
        new PeerIdentities(members, clusterId, new ManualTicker()),
        new RaftRequests.Executors(
            Runnable::run, RaftRequestsTest::runOthers, RaftRequestsTest::runUrgent));
  }

  private static void runOthers(Runnable task) {
    task.run();
  }

  private static void runUrgent(Runnable task) {
    task.run();
  }

  /** Keeps what is replied. */
  private static final class Replies implements Reply {
    final List<String> replies = new ArrayList<>();
    byte[] lastBody = new byte[0];

    @Override
    public void respond(int type, byte[] body) {
      lastBody = body;
      replies.add("answer " + type);
    }

    @Override
    public void reject(String reason) {
      replies.add("refused: " + reason);
    }
  }

  /** A node that answers, of three requests, one at once, one later and one with an error. */
  private class FakeNode implements RaftServerService {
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
  private final class ClosingNode extends FakeNode {
    @Override
    public Message handleAppendEntriesRequest(
        RpcRequests.AppendEntriesRequest request, RpcRequestClosure done) {
      requests.connect(null);
      throw new IllegalStateException("shut down");
    }
  }

  /** Leads nothing. */
  private static final class Unable implements LeaderService.Handlers {
    private static <T> CompletableFuture<T> no() {
      return CompletableFuture.failedFuture(new NotLeaderSignal());
    }

    @Override
    public List<CompletableFuture<Outcome>> propose(List<byte[]> commands, Duration timeout) {
      return commands.stream().map(command -> Unable.<Outcome>no()).toList();
    }

    @Override
    public CompletableFuture<Outcome> keepAlive(LeaseId id, Duration timeout) {
      return no();
    }

    @Override
    public CompletableFuture<List<Outcome>> keepAliveAll(List<LeaseId> ids, Duration timeout) {
      return no();
    }

    @Override
    public CompletableFuture<Outcome> timeToLive(LeaseId id, Duration timeout) {
      return no();
    }

    @Override
    public CompletableFuture<Outcome> transferLeadership(MemberId target) {
      return no();
    }

    @Override
    public CompletableFuture<Outcome> release(long term) {
      return no();
    }

    @Override
    public CompletableFuture<MemberTable> changeMembers(
        MemberChangeCodec.Request request, Duration timeout) {
      return no();
    }

    @Override
    public ReportResponse report(MemberId requester, @Nullable MessageHeader header) {
      throw new AssertionError("nobody asks");
    }

    @Override
    public CompletableFuture<ClusterHealth> health() {
      return no();
    }

    @Override
    public CompletableFuture<Boolean> announce(MemberSettings settings, boolean isForAnybody) {
      return no();
    }

    @Override
    public Map<String, String> attributes() {
      return Map.of();
    }

    @Override
    public CompletableFuture<Arrangement> arrangement() {
      return no();
    }
  }

  private List<String> handle(int type, byte[] body) {
    Replies replies = new Replies();
    requests.handle(type, body, replies);
    return replies.replies;
  }

  private List<String> handle(Message request) {
    return handle(MessageType.ofRequest(request).orElseThrow().code(), request.toByteArray());
  }

  private static RpcRequests.RequestVoteRequest vote(String group, String peer) {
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

  private static RpcRequests.AppendEntriesRequest append(String peer) {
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

  private static RpcRequests.TimeoutNowRequest timeoutNow(String peer) {
    return RpcRequests.TimeoutNowRequest.newBuilder()
        .setGroupId("test")
        .setServerId(OTHER)
        .setPeerId(peer)
        .setTerm(5)
        .build();
  }

  private static RpcRequests.InstallSnapshotRequest snapshot(String peer) {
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

  private static RpcRequests.ReadIndexRequest readIndex(String peer) {
    return RpcRequests.ReadIndexRequest.newBuilder()
        .setGroupId("test")
        .setServerId(OTHER)
        .setPeerId(peer)
        .build();
  }

  private static List<Message> all(String peer) {
    return List.of(
        vote("test", peer), append(peer), timeoutNow(peer), snapshot(peer), readIndex(peer));
  }

  private Executor executorOf(RpcCodec.Kind kind) {
    RpcCodec.Question question =
        new RpcCodec.Question("c", members.self(), kind, 1, new RpcCodec.Payload(new byte[9]));
    byte[] body = RpcCodec.encode(question);
    Executor executor = requests.executorOf(MessageType.LEADER_CALL, body);
    byte[] withHeader = new MessageHeader(new ClusterId(1, true), false, 1, 0).before(body);
    assertThat(requests.executorOf(MessageType.CALL_WITH_HEADER, withHeader)).isSameAs(executor);
    return executor;
  }

  @Test
  void executorOf_renewalsAndHealth_waitForNoProposals() {
    Executor others = executorOf(RpcCodec.Kind.PROPOSE_ALL);

    assertThat(executorOf(RpcCodec.Kind.PROPOSE)).isSameAs(others);
    assertThat(executorOf(RpcCodec.Kind.KEEP_ALIVE)).isNotSameAs(others);
    assertThat(executorOf(RpcCodec.Kind.REPORT))
        .isSameAs(executorOf(RpcCodec.Kind.KEEP_ALIVE))
        .isSameAs(executorOf(RpcCodec.Kind.HEALTH));
    assertThat(requests.executorOf(MessageType.LEADER_CALL, new byte[3])).isSameAs(others);
    assertThat(requests.executorOf(MessageType.CALL_WITH_HEADER, new byte[3])).isSameAs(others);
  }

  @Test
  void handle_meantForUs_reachesTheNodeAndGetsAResponseOnce() {
    requests.connect(new FakeNode());

    assertThat(all(PEER).stream().map(this::handle))
        .containsExactly(
            List.of("answer 1"),
            List.of("answer 2"),
            List.of("answer 0"),
            List.of("answer 4"),
            List.of("answer 0"));
    assertThat(handled).isEqualTo(all(PEER));
  }

  private List<String> handleInline(Message message) {
    Replies replies = new Replies();
    int type = MessageType.ofRequest(message).orElseThrow().code();
    byte[] body = ClusterIdTag.encode(message, 7);
    boolean isHandled = requests.handleInline(type, body, replies);
    assertThat(isHandled).isEqualTo(!replies.replies.isEmpty());
    return replies.replies;
  }

  @Test
  void handleAtOnce_nodeIsFree_takesWhatIsNotWrittenDownFirst() {
    requests.connect(new FakeNode());
    clusterId.onCommitted(7);
    assertThat(all(PEER).stream().map(this::handleInline)).containsOnly(List.of());

    long term = append(PEER).getTerm();
    requests.setInlineHandler(
        (requested, handling) -> {
          if (requested > term) {
            return false;
          }
          handling.run();
          return true;
        });
    assertThat(all(PEER).stream().map(this::handleInline))
        .containsExactly(List.of(), List.of("answer 2"), List.of(), List.of(), List.of("answer 0"));
    assertThat(handleInline(append(PEER).toBuilder().setTerm(term + 1).build())).isEmpty();
  }

  @Test
  void handleAtOnce_questions_takesShortChangesAndRenewalsOnly() {
    requests.connect(new FakeNode());
    clusterId.onCommitted(7);
    assertThat(getsAResponseAtOnce(RpcCodec.Kind.PROPOSE, 1)).as("a shared thread").isFalse();

    requests.setInlineHandler((term, handling) -> false);

    assertThat(Stream.of(RpcCodec.Kind.values()).filter(kind -> getsAResponseAtOnce(kind, 1)))
        .containsExactlyInAnyOrder(
            RpcCodec.Kind.PROPOSE, RpcCodec.Kind.PROPOSE_ALL, RpcCodec.Kind.KEEP_ALIVE);
    assertThat(getsAResponseAtOnce(RpcCodec.Kind.PROPOSE, InlineAppend.BYTES_MAX)).isFalse();
  }

  private boolean getsAResponseAtOnce(RpcCodec.Kind kind, int payloadBytes) {
    RpcCodec.Question question =
        new RpcCodec.Question("test", SELF, kind, 1, new RpcCodec.Payload(new byte[payloadBytes]));
    byte[] body = new MessageHeader(clusterId.own(), true, 1, 0).before(RpcCodec.encode(question));
    Replies replies = new Replies();
    boolean isHandled = requests.handleInline(MessageType.CALL_WITH_HEADER, body, replies);
    assertThat(replies.replies).hasSize(isHandled ? 1 : 0);
    return isHandled;
  }

  @Test
  void handleAtOnce_bootstrapIsNotCertain_takesNothing() {
    requests.connect(new FakeNode());
    requests.setInlineHandler(
        (term, handling) -> {
          handling.run();
          return true;
        });

    assertThat(all(PEER).stream().map(this::handleInline)).containsOnly(List.of());
  }

  @Test
  void handle_meantForAnotherMemberOrCluster_isRejected() {
    requests.connect(new FakeNode());

    assertThat(all(OTHER).stream().map(this::handle))
        .containsOnly(List.of("refused: another member listens on this address"));
    assertThat(handle(vote("other", PEER)))
        .containsExactly("refused: another member listens on this address");
    assertThat(handled).isEmpty();
  }

  @Test
  void handle_noNodeOrNoSuchType_isRejected() {
    assertThat(handle(vote("test", PEER)))
        .containsExactly("refused: the member is starting or closing");
    requests.connect(new FakeNode());
    assertThat(handle(99, new byte[0])).containsExactly("refused: unknown type 99");
    assertThat(handle(0, new byte[0])).containsExactly("refused: unknown type 0");
    assertThat(handle(1, "nonsense".getBytes(UTF_8)))
        .containsExactly("refused: cannot decode the request");
  }

  @Test
  void handle_memberClosesMeanwhile_isRejected() {
    requests.connect(new ClosingNode());
    assertThat(handle(append(PEER))).containsExactly("refused: the member is closing");

    clusterId.onCommitted(7);
    requests.setInlineHandler(
        (term, handling) -> {
          handling.run();
          return true;
        });
    requests.connect(new ClosingNode());
    assertThat(handleInline(append(PEER))).containsExactly("refused: the member is closing");
  }

  @Test
  void handle_mutated_isRepliedToOnce() {
    requests.connect(new FakeNode());
    Random random = new Random(1);
    List<Message> real = new ArrayList<>(all(PEER));
    real.add(getFile(1, "file", 10));
    for (int i = 0; i < 100_000; i++) {
      Message message = real.get(random.nextInt(real.size()));
      byte[] body = message.toByteArray();
      Mutations.mutate(body, random);
      int replies = handle(MessageType.ofRequest(message).orElseThrow().code(), body).size();
      if (replies != 1) {
        throw new AssertionError(replies + " replies to " + HexFormat.of().formatHex(body));
      }
    }
    assertThat(handled).isNotEmpty();
  }

  private static RpcRequests.GetFileRequest getFile(long reader, String name, long count) {
    return RpcRequests.GetFileRequest.newBuilder()
        .setReaderId(reader)
        .setFilename(name)
        .setOffset(0)
        .setCount(count)
        .setReadPartly(true)
        .build();
  }

  @Test
  void getFile_pathOutsideOfTheSnapshot_isRejected() throws Exception {
    requests.connect(new FakeNode());
    Path snapshot = Files.createDirectory(directory.resolve("snapshot"));
    Files.writeString(directory.resolve("secret"), "secret");
    Files.writeString(snapshot.resolve("unlisted"), "secret");
    SnapshotFileReader reader = new SnapshotFileReader(snapshot.toString(), null);
    reader.setMetaTable(new LocalSnapshotMetaTable(new RaftOptions()));
    long id = FileService.getInstance().addReader(reader);
    try {
      // As one of another member of the JVM.
      assertThat(handle(getFile(id, "__raft_snapshot_meta", 100)))
          .containsExactly("refused: another member listens on this address");
      offers.onOffered(
          snapshot(PEER).toBuilder().setUri("remote://127.0.0.1:7400/" + id).build(), () -> {});
      for (String name :
          List.of("../secret", directory.resolve("secret").toString(), "unlisted", "", "\0", ".")) {
        assertThat(handle(getFile(id, name, 100))).as(name).containsExactly("answer 0");
      }
      assertThat(handle(getFile(id, "__raft_snapshot_meta", 100))).containsExactly("answer 6");
    } finally {
      FileService.getInstance().removeReader(id);
    }
  }

  @Test
  void getFile_snapshotNoLongerOffered_isCancelledAndNotRequestedAgain() throws Exception {
    requests.connect(new FakeNode());
    long id = FileService.getInstance().addReader(new SnapshotFileReader("gone", null));
    offers.onOffered(
        snapshot(PEER).toBuilder().setUri("remote://127.0.0.1:7400/" + id).build(), () -> {});
    FileService.getInstance().removeReader(id);

    Replies replies = new Replies();
    requests.handle(6, getFile(id, "file", 100).toByteArray(), replies);
    assertThat(replies.replies).containsExactly("answer 0");
    assertThat(RpcRequests.ErrorResponse.parseFrom(replies.lastBody).getErrorCode())
        .isEqualTo(RaftError.ECANCELED.getNumber());
  }
}
