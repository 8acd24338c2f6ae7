package io.replistore.raft.internal.rpc;

import io.replistore.api.error.StoreException;
import io.replistore.raft.internal.context.Members;
import io.replistore.raft.internal.founding.FoundingGuard;
import io.replistore.raft.internal.founding.MessageHeader;
import io.replistore.raft.internal.founding.PeerFoundings;
import io.replistore.raft.internal.jraft.AppendAtOnce;
import io.replistore.raft.internal.jraft.PeerIds;
import io.replistore.raft.internal.transport.RequestHandler;
import io.replistore.raft.internal.wire.RpcCodec;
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
import org.jspecify.annotations.Nullable;

/**
 * Hands what other members say to the Raft node of this one, or to {@link LeaderService}. A request
 * is input from the network: it reaches this node and no other of the JVM, whatever it names.
 */
public final class RaftRequests implements RequestHandler {
  /** The largest piece of a file that is read at once, whatever is asked for. */
  private static final int FILE_BYTES_MAX = 4 << 20;

  private final String group;
  private final Members members;
  private final LeaderService leaderService;
  private final OfferedSnapshots snapshots;
  private final FoundingGuard founding;
  private final PeerFoundings others;
  private final Executors executors;

  /** The Raft address of this member, as long as there is a node. */
  private volatile String self = "";

  private volatile @Nullable RaftServerService node;

  /** Null if the thread of the network must not handle anything. */
  private volatile @Nullable AtOnce atOnce;

  /**
   * Where requests are handled.
   *
   * @param raft Raft's own
   * @param serve those of applications
   * @param urgent those that wait for no others
   */
  public record Executors(Executor raft, Executor serve, Executor urgent) {}

  /**
   * Makes it.
   *
   * @param snapshots those that may be read
   * @param others says who belongs to another founding
   */
  public RaftRequests(
      Members members,
      LeaderService leaderService,
      OfferedSnapshots snapshots,
      PeerFoundings others,
      Executors executors) {
    this.group = members.cluster();
    this.members = members;
    this.leaderService = leaderService;
    this.snapshots = snapshots;
    this.founding = others.guard();
    this.others = others;
    this.executors = executors;
  }

  /** Connects the node; before, and after null, all that is meant for it is refused. */
  public void connect(@Nullable RaftServerService started) {
    self = PeerIds.of(members, members.self()).toString();
    node = started;
  }

  /** Handles messages that need no waiting on the thread of the caller. */
  @FunctionalInterface
  public interface AtOnce {
    /** Runs {@code handling} of a message of {@code term}, or returns false if it must wait. */
    boolean run(long term, Runnable handling);
  }

  /**
   * Allows the thread of the network to handle short messages itself.
   *
   * @param runner runs the handling of a message if the node does not have to wait for it
   */
  public void handleAtOnceBy(AtOnce runner) {
    atOnce = runner;
  }

  /**
   * Entries and heartbeats, questions for the commit index, and the changes and renewals of callers
   * at other members. Votes are written down.
   */
  @Override
  public boolean handleAtOnce(int type, byte[] body, Reply reply) {
    RaftServerService running = node;
    AtOnce runner = atOnce;
    // A founding that is not certain may have to be written down as well.
    if (running == null
        || runner == null
        || body.length > AppendAtOnce.BYTES_MAX
        || !founding.own().isCertain()) {
      return false;
    }
    if (type == MessageType.CALL_WITH_HEADER && RpcCodec.isQuick(body, MessageHeader.LENGTH)) {
      answer(type, body, reply);
      return true;
    }
    return (type == MessageType.APPEND || type == MessageType.READ_INDEX)
        && handleAtOnce(runner, running, MessageType.of(type).orElseThrow(), body, reply);
  }

  private boolean handleAtOnce(
      AtOnce runner, RaftServerService running, MessageType type, byte[] body, Reply reply) {
    try {
      Message request = type.parseRequest(body);
      return runner.run(termOf(request), () -> handleUnlessClosing(running, request, type, reply));
    } catch (InvalidProtocolBufferException e) {
      return false; // refused when it is handled
    }
  }

  private static long termOf(Message request) {
    return request instanceof RpcRequests.AppendEntriesRequest append ? append.getTerm() : 0;
  }

  @Override
  public Executor executorOf(int type, byte[] body) {
    return switch (type) {
      case MessageType.LEADER_CALL -> executorOf(RpcCodec.isUrgent(body, 0));
      case MessageType.CALL_WITH_HEADER ->
          executorOf(RpcCodec.isUrgent(body, MessageHeader.LENGTH));
      default -> executors.raft();
    };
  }

  private Executor executorOf(boolean isUrgent) {
    return isUrgent ? executors.urgent() : executors.serve();
  }

  /** The node sorts nothing: entries must come in the order of the log. */
  @Override
  public boolean isOrdered(int type) {
    return type == MessageType.APPEND;
  }

  @Override
  public void handle(int type, byte[] body, Reply reply) {
    if (type == MessageType.LEADER_CALL || type == MessageType.CALL_WITH_HEADER) {
      answer(type, body, reply);
      return;
    }
    Optional<MessageType> known = MessageType.of(type);
    RaftServerService running = node;
    if (known.isEmpty() || running == null) {
      reply.refuse(known.isEmpty() ? "unknown type " + type : "the member is starting or closing");
      return;
    }
    try {
      Message request = known.get().parseRequest(body);
      handleUnlessClosing(running, request, known.get(), reply);
    } catch (InvalidProtocolBufferException e) {
      reply.refuse("the request cannot be read");
    }
  }

  /** Answers a question; one from another founding only with who is here. */
  private void answer(int type, byte[] body, Reply reply) {
    if (type == MessageType.LEADER_CALL) {
      if (founding.own().isCertain()) {
        reply.refuse("the member that asks runs an older release than this cluster allows");
        return;
      }
      CompletableFuture<Void> unused =
          leaderService.answer(body, null).thenAccept(answer -> reply.answer(type, answer));
      return;
    }
    MessageHeader asker;
    try {
      asker = MessageHeader.of(body);
    } catch (StoreException e) {
      reply.refuse(String.valueOf(e.getMessage()));
      return;
    }
    if (others.own().isStrangerTo(asker)) {
      reply.answer(type, others.own().before(new byte[0]));
      return;
    }
    CompletableFuture<Void> unused =
        leaderService
            .answer(MessageHeader.rest(body), asker)
            .thenAccept(answer -> reply.answer(type, others.own().before(answer)));
  }

  private void handleUnlessClosing(
      RaftServerService running, Message request, MessageType type, Reply reply) {
    try {
      handle(running, request, new NodeAnswer(type, reply), reply);
    } catch (IllegalStateException e) {
      if (node == running) {
        throw e;
      }
      reply.refuse("the member is closing"); // it has begun to while this was handled
    }
  }

  private void handle(RaftServerService running, Message request, NodeAnswer done, Reply reply) {
    if (!isForUs(request)) {
      reply.refuse("another member listens on this address");
      return;
    }
    if (request instanceof RpcRequests.RequestVoteRequest vote
        && vote.getLastLogIndex() == 0
        && others.mustLeaveItToOthers()) {
      reply.refuse("another member has the data of the cluster");
      return;
    }
    founding
        .admit(
            request,
            () -> {
              Message answer = dispatch(running, request, done);
              if (answer != null) {
                done.sendResponse(answer);
              }
            })
        .ifPresent(reply::refuse);
  }

  private boolean isForUs(Message request) {
    if (request instanceof RpcRequests.RequestVoteRequest r) {
      return isForUs(r.getGroupId(), r.getPeerId());
    } else if (request instanceof RpcRequests.AppendEntriesRequest r) {
      return isForUs(r.getGroupId(), r.getPeerId());
    } else if (request instanceof RpcRequests.TimeoutNowRequest r) {
      return isForUs(r.getGroupId(), r.getPeerId());
    } else if (request instanceof RpcRequests.InstallSnapshotRequest r) {
      return isForUs(r.getGroupId(), r.getPeerId());
    } else if (request instanceof RpcRequests.ReadIndexRequest r) {
      return isForUs(r.getGroupId(), r.getPeerId());
    }
    return request instanceof RpcRequests.GetFileRequest r && snapshots.accepts(r);
  }

  private boolean isForUs(String groupId, String peerId) {
    return groupId.equals(group) && peerId.equals(self);
  }

  /** The answer, or null if {@code done} gets it. */
  private static @Nullable Message dispatch(
      RaftServerService node, Message request, RpcRequestClosure done) {
    if (request instanceof RpcRequests.RequestVoteRequest r) {
      return r.getPreVote() ? node.handlePreVoteRequest(r) : node.handleRequestVoteRequest(r);
    } else if (request instanceof RpcRequests.AppendEntriesRequest r) {
      return node.handleAppendEntriesRequest(r, done);
    } else if (request instanceof RpcRequests.TimeoutNowRequest r) {
      return node.handleTimeoutNowRequest(r, done);
    } else if (request instanceof RpcRequests.InstallSnapshotRequest r) {
      return node.handleInstallSnapshot(r, done);
    } else if (request instanceof RpcRequests.ReadIndexRequest r) {
      node.handleReadIndexRequest(r, new NodeAnswer.OfReadIndex(done));
      return null;
    } else if (request instanceof RpcRequests.GetFileRequest r) {
      return readFile(r, done);
    }
    throw new AssertionError(request.getClass());
  }

  /**
   * Reads a piece of a snapshot. If this member no longer offers that snapshot, the answer is
   * "cancelled". After "not found" the member that asks would try each file of it three times, one
   * second apart, and only then be ready for the next snapshot.
   */
  private static Message readFile(RpcRequests.GetFileRequest request, RpcRequestClosure done) {
    Message answer = FileService.getInstance().handleGetFile(bounded(request), done);
    return answer instanceof RpcRequests.ErrorResponse error
            && error.getErrorCode() == RaftError.ENOENT.getNumber()
        ? error.toBuilder().setErrorCode(RaftError.ECANCELED.getNumber()).build()
        : answer;
  }

  private static RpcRequests.GetFileRequest bounded(RpcRequests.GetFileRequest request) {
    return request.getCount() <= FILE_BYTES_MAX
        ? request
        : request.toBuilder().setCount(FILE_BYTES_MAX).build();
  }
}
