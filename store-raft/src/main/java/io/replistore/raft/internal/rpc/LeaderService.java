package io.replistore.raft.internal.rpc;

import io.replistore.api.cluster.Arrangement;
import io.replistore.api.cluster.ClusterHealth;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.codec.MembersCodec;
import io.replistore.core.command.Command;
import io.replistore.core.command.Outcome;
import io.replistore.core.members.ClusterVersion.Feature;
import io.replistore.core.members.MemberTable;
import io.replistore.core.util.Futures;
import io.replistore.raft.internal.bootstrap.MessageHeader;
import io.replistore.raft.internal.context.Members;
import io.replistore.raft.internal.context.NotLeaderSignal;
import io.replistore.raft.internal.wire.AgesCodec;
import io.replistore.raft.internal.wire.AutopilotCodec;
import io.replistore.raft.internal.wire.CheckCodec;
import io.replistore.raft.internal.wire.CommandCodec;
import io.replistore.raft.internal.wire.HealthCodec;
import io.replistore.raft.internal.wire.KeepAliveCodec;
import io.replistore.raft.internal.wire.MemberChangeCodec;
import io.replistore.raft.internal.wire.MemberSettings;
import io.replistore.raft.internal.wire.OutcomeCodec;
import io.replistore.raft.internal.wire.ReportResponse;
import io.replistore.raft.internal.wire.RpcCodec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Decodes requests from other members, executes them, and encodes the responses. Requests come from
 * the network, so invalid ones must do no harm; they get an error response.
 */
public final class LeaderService {
  /** The size limit for a batch of responses; a single response may be larger. */
  private static final long RESPONSES_BYTES_MAX = 1 << 20;

  /** A holder class, because the first encoded error loads all exception types. */
  private static final class TooLong {
    static final byte[] RESPONSE =
        RpcCodec.encode(
            new RpcCodec.Response.Failed(
                new IndeterminateException("the response is too large for its batch")));
  }

  private final Members members;
  private final Handlers handlers;

  /**
   * Executes requests. Each call may fail with {@link NotLeaderSignal} if this member is not the
   * leader.
   */
  public interface Handlers {
    /** Proposes a batch of commands; returns an outcome for each. */
    List<CompletableFuture<Outcome>> propose(List<byte[]> commands, Duration timeout);

    CompletableFuture<Outcome> keepAlive(LeaseId id, Duration timeout);

    /** Renews leases whose keep-alives were batched; returns an outcome for each. */
    CompletableFuture<List<Outcome>> keepAliveAll(List<LeaseId> ids, Duration timeout);

    CompletableFuture<Outcome> timeToLive(LeaseId id, Duration timeout);

    CompletableFuture<Outcome> transferLeadership(MemberId target);

    /**
     * Releases this member from its promise to the leader of {@code term}. Need not be the leader.
     */
    CompletableFuture<Outcome> release(long term);

    CompletableFuture<MemberTable> changeMembers(
        MemberChangeCodec.Request request, Duration timeout);

    /**
     * Reports this member's status. Need not be the leader.
     *
     * @param header the requester's header; null if it runs an older release
     */
    ReportResponse report(MemberId requester, @Nullable MessageHeader header);

    CompletableFuture<ClusterHealth> health();

    /** As {@link #health}, but a follower asks its leader, which the requester may not know. */
    default CompletableFuture<ClusterHealth> relayHealth() {
      return health();
    }

    /**
     * Handles an instance's announcement of its settings; completes with whether it is a member.
     *
     * @param isForAnybody whether the instance knows no leader, so that this member forwards the
     *     announcement
     */
    CompletableFuture<Boolean> announce(MemberSettings settings, boolean isForAnybody);

    CompletableFuture<Arrangement> arrangement();

    /** Whether this member follows {@code id}. Need not be the leader. */
    default boolean isLeader(MemberId id) {
      return false;
    }

    /** This member's attributes. Need not be the leader. */
    Map<String, String> attributes();

    /** Handles a request of the corruption check. Need not be the leader. */
    default byte[] corruptionCheck(CheckCodec.Message message) {
      return CheckCodec.encode(CheckCodec.Progress.UNABLE);
    }

    /** The exported ages of revisions; empty if there are none. Need not be the leader. */
    default byte[] revisionAges() {
      return new byte[0];
    }
  }

  public LeaderService(Members members, Handlers handlers) {
    this.members = members;
    this.handlers = handlers;
  }

  /**
   * Executes a request. The future always completes with a response, which may be an error.
   *
   * @param requester the requester's header; null if it runs an older release
   */
  CompletableFuture<byte[]> response(byte[] request, @Nullable MessageHeader requester) {
    return begin(request, requester)
        .handle((outcome, error) -> RpcCodec.encode(response(outcome, error)));
  }

  private CompletableFuture<byte[]> begin(byte[] request, @Nullable MessageHeader requester) {
    try {
      RpcCodec.Question question = RpcCodec.decodeQuestion(request);
      boolean isForUs =
          question.cluster().equals(members.cluster())
              && (question.target().equals(members.self())
                  || question.kind() == RpcCodec.Kind.ANNOUNCE);
      return isForUs
          ? dispatch(question, requester)
          : CompletableFuture.failedFuture(
              new UnavailableException("another member listens on this address"));
    } catch (CorruptionException e) {
      return CompletableFuture.failedFuture(RpcCodec.Response.Failed.unreadable(e));
    } catch (StoreException e) {
      return CompletableFuture.failedFuture(e);
    } catch (IllegalStateException e) {
      // The node has been closed in the meantime.
      return CompletableFuture.failedFuture(e);
    }
  }

  private CompletableFuture<byte[]> dispatch(
      RpcCodec.Question question, @Nullable MessageHeader requester) {
    byte[] payload = question.payload().bytes();
    Duration timeout = Duration.ofMillis(Math.max(1, question.timeoutMillis()));
    boolean isExtended = requester != null && requester.version().supports(Feature.EXTENDED_HEALTH);
    return switch (question.kind()) {
      case PROPOSE -> {
        requireOrdinary(payload);
        yield encoded(handlers.propose(List.of(payload), timeout).get(0));
      }
      case PROPOSE_ALL -> {
        List<byte[]> commands = RpcCodec.decodeAll(payload);
        // Validate all first, so that an error for the message applies to every command.
        commands.forEach(LeaderService::requireOrdinary);
        yield proposeAll(commands, timeout);
      }
      case KEEP_ALIVE ->
          encoded(handlers.keepAlive(LeaseId.of(RpcCodec.decodeLease(payload)), timeout));
      case KEEP_ALIVE_ALL ->
          handlers
              .keepAliveAll(KeepAliveCodec.decodeIds(payload), timeout)
              .thenApply(KeepAliveCodec::encodeOutcomes);
      case TIME_TO_LIVE ->
          encoded(handlers.timeToLive(LeaseId.of(RpcCodec.decodeLease(payload)), timeout));
      case TRANSFER_LEADERSHIP ->
          encoded(handlers.transferLeadership(RpcCodec.decodeMember(payload)));
      case CHANGE_MEMBERS ->
          handlers
              .changeMembers(MemberChangeCodec.decode(payload), timeout)
              .thenApply(MembersCodec::encode);
      case REPORT -> {
        MemberId sender = RpcCodec.decodeMember(payload);
        if (sender.equals(members.isolation().prober())) {
          throw new UnavailableException("the probe has reached its own sender");
        }
        yield CompletableFuture.completedFuture(
            HealthCodec.encode(handlers.report(sender, requester), isExtended));
      }
      case ADDRESS -> CompletableFuture.completedFuture(addressOf(RpcCodec.decodeMember(payload)));
      case HEALTH ->
          (HealthCodec.isRelayRequest(payload) ? handlers.relayHealth() : handlers.health())
              .thenApply(health -> HealthCodec.encode(health, isExtended));
      case ANNOUNCE ->
          handlers
              .announce(
                  AutopilotCodec.decodeSettings(payload), !question.target().equals(members.self()))
              .thenApply(AutopilotCodec::encode);
      case ARRANGEMENT -> handlers.arrangement().thenApply(AutopilotCodec::encode);
      case ATTRIBUTES ->
          CompletableFuture.completedFuture(
              AgesCodec.isRequest(payload)
                  ? AgesCodec.encode(handlers.revisionAges())
                  : RpcCodec.encodeAttributes(handlers.attributes()));
      case CORRUPTION_CHECK ->
          CompletableFuture.completedFuture(handlers.corruptionCheck(CheckCodec.decode(payload)));
      case RELEASE -> encoded(handlers.release(RpcCodec.decodeTerm(payload)));
      case MOVED -> {
        Map.Entry<MemberId, String> there = RpcCodec.decodeAddress(payload);
        if (handlers.isLeader(there.getKey())) {
          members.trustLeader(there.getKey());
        }
        if (members.mayContain(there.getKey()) && !there.getKey().equals(members.self())) {
          members.addresses().onAnnounced(there.getKey(), there.getValue());
        }
        yield CompletableFuture.completedFuture(new byte[0]);
      }
    };
  }

  private byte[] addressOf(MemberId id) {
    return members
        .table()
        .get(id)
        .map(member -> RpcCodec.encodeAddress(id, member.address()))
        .orElseThrow(() -> new UnavailableException("there is no member " + id));
  }

  private CompletableFuture<byte[]> proposeAll(List<byte[]> commands, Duration timeout) {
    List<CompletableFuture<byte[]>> responses =
        handlers.propose(commands, timeout).stream()
            .map(outcome -> encoded(outcome).handle((o, e) -> RpcCodec.encode(response(o, e))))
            .toList();
    return CompletableFuture.allOf(responses.toArray(new CompletableFuture<?>[0]))
        .thenApply(done -> RpcCodec.encodeAll(bounded(responses)));
  }

  /**
   * The responses that fit into one message. A command whose response does not fit is retried
   * alone, and the state machine then returns its original outcome.
   */
  private static List<byte[]> bounded(List<CompletableFuture<byte[]>> responses) {
    List<byte[]> bounded = new ArrayList<>();
    long bytes = 0;
    for (CompletableFuture<byte[]> future : responses) {
      byte[] response = future.join();
      boolean fits = bytes == 0 || bytes + response.length <= RESPONSES_BYTES_MAX;
      bounded.add(fits ? response : TooLong.RESPONSE);
      bytes += fits ? response.length : 0;
    }
    return bounded;
  }

  /**
   * An undecodable command must not enter the log, where it would stop every member. Membership
   * changes are only proposed by the leader itself, which protects the quorum.
   */
  private static void requireOrdinary(byte[] bytes) {
    CommandCodec.Proposed proposed = CommandCodec.decode(bytes);
    Command command = proposed.command();
    if (command instanceof Command.BeginMemberChange
        || command instanceof Command.SettleMemberChange) {
      throw new UnavailableException("membership changes cannot be forwarded as commands");
    }
    if (proposed.requestId() == null) {
      throw new UnavailableException("a forwarded command must have an origin");
    }
  }

  private static CompletableFuture<byte[]> encoded(CompletableFuture<Outcome> outcome) {
    return outcome.thenApply(OutcomeCodec::encode);
  }

  private static RpcCodec.Response response(byte @Nullable [] result, @Nullable Throwable error) {
    if (result != null) {
      return new RpcCodec.Response.Done(new RpcCodec.Payload(result));
    }
    Throwable cause = error == null ? new IllegalStateException() : Futures.cause(error);
    if (cause instanceof NotLeaderSignal) {
      return new RpcCodec.Response.NotLeader();
    }
    return new RpcCodec.Response.Failed(
        cause instanceof StoreException e ? e : new IndeterminateException("the leader failed"));
  }
}
