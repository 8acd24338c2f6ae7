package io.replistore.raft.internal.common.wire;

import io.replistore.api.cluster.AutopilotStatus;
import io.replistore.api.cluster.ClusterHealth;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.store.codec.MembersCodec;
import io.replistore.core.internal.store.members.MemberTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * A request that one member sends to another, beside Raft's own: its number on the wire, its
 * priority, and the formats of the request and the response. Only the leader responds to a call,
 * unless noted otherwise.
 *
 * @param <Q> the request
 * @param <R> the response
 */
public final class PeerCall<Q, R> {
  private static final List<PeerCall<?, ?>> ALL = new ArrayList<>();

  private static final Format<byte[]> BYTES = new Format<>(bytes -> bytes, bytes -> bytes);
  private static final Format<Empty> EMPTY = new Format<>(any -> new byte[0], any -> Empty.VALUE);
  private static final Format<Empty> MARKER =
      new Format<>(any -> new byte[] {1}, any -> Empty.VALUE);
  private static final Format<List<byte[]>> BATCH =
      new Format<>(RpcCodec::encodeAll, RpcCodec::decodeAll);
  private static final Format<MemberId> MEMBER =
      new Format<>(RpcCodec::encodeMember, RpcCodec::decodeMember);
  private static final Format<Outcome> OUTCOME =
      new Format<>(OutcomeCodec::encode, OutcomeCodec::decode);
  private static final Format<LeaseId> LEASE =
      new Format<>(
          id -> RpcCodec.encodeLease(id.value()), bytes -> LeaseId.of(RpcCodec.decodeLease(bytes)));
  private static final Format<Map.Entry<MemberId, String>> LOCATION =
      new Format<>(
          at -> RpcCodec.encodeAddress(at.getKey(), at.getValue()), RpcCodec::decodeAddress);
  private static final Format<ClusterHealth> CLUSTER_HEALTH =
      new Format<>(HealthCodec::encode, HealthCodec::decodeHealth);

  private static final Format<SpaceReport> SPACE_REPORT =
      new Format<>(SpaceReport::encode, SpaceReport::decode);

  /** Proposes an encoded command. */
  public static final PeerCall<byte[], Outcome> PROPOSE =
      new PeerCall<>(0, Priority.QUICK, BYTES, OUTCOME);

  public static final PeerCall<LeaseId, Outcome> KEEP_ALIVE =
      new PeerCall<>(1, Priority.QUICK_AND_URGENT, LEASE, OUTCOME);

  public static final PeerCall<LeaseId, Outcome> TIME_TO_LIVE =
      new PeerCall<>(2, Priority.NORMAL, LEASE, OUTCOME);

  public static final PeerCall<MemberId, Outcome> TRANSFER_LEADERSHIP =
      new PeerCall<>(3, Priority.NORMAL, MEMBER, OUTCOME);

  public static final PeerCall<MemberChangeCodec.Request, MemberTable> CHANGE_MEMBERS =
      new PeerCall<>(
          4,
          Priority.NORMAL,
          new Format<>(MemberChangeCodec::encode, MemberChangeCodec::decode),
          new Format<>(MembersCodec::encode, MembersCodec::decode));

  /** Any member reports its status. The request names the sender. */
  public static final PeerCall<MemberId, ReportResponse> REPORT =
      new PeerCall<>(
          5,
          Priority.URGENT,
          MEMBER,
          new Format<>(HealthCodec::encode, HealthCodec::decodeResponse));

  public static final PeerCall<Empty, ClusterHealth> HEALTH =
      new PeerCall<>(6, Priority.URGENT, EMPTY, CLUSTER_HEALTH);

  /**
   * Like {@link #HEALTH}, but a follower asks its leader, which the sender may not know. The
   * request need not name the receiving member.
   */
  public static final PeerCall<Empty, ClusterHealth> RELAYED_HEALTH =
      new PeerCall<>(6, Priority.URGENT, MARKER, CLUSTER_HEALTH);

  /** The leader of this term releases any member from its promise not to vote for others. */
  public static final PeerCall<Long, Outcome> RELEASE =
      new PeerCall<>(
          7, Priority.URGENT, new Format<>(RpcCodec::encodeTerm, RpcCodec::decodeTerm), OUTCOME);

  /** Proposes encoded commands, and returns an encoded {@link RpcCodec.Response} for each. */
  public static final PeerCall<List<byte[]>, List<byte[]>> PROPOSE_ALL =
      new PeerCall<>(8, Priority.QUICK, BATCH, BATCH);

  /** Notifies any member that a member has a new address. */
  public static final PeerCall<Map.Entry<MemberId, String>, Empty> MOVED =
      new PeerCall<>(9, Priority.URGENT, LOCATION, EMPTY);

  /**
   * Announces an instance's settings; the response is whether the instance is a member. An instance
   * that does not know the leader addresses the request to its own name, and any member forwards
   * the request.
   */
  public static final PeerCall<MemberSettings, Boolean> ANNOUNCE =
      new PeerCall<>(
          10,
          Priority.URGENT,
          new Format<>(AutopilotCodec::encode, AutopilotCodec::decodeSettings),
          new Format<>(
              isMember -> AutopilotCodec.encode(isMember), AutopilotCodec::decodeIsMember));

  /** The autopilot's status. */
  public static final PeerCall<Empty, AutopilotStatus> AUTOPILOT_STATUS =
      new PeerCall<>(
          11,
          Priority.URGENT,
          EMPTY,
          new Format<>(AutopilotCodec::encode, AutopilotCodec::decodeAutopilotStatus));

  /** Any member returns its attributes. */
  public static final PeerCall<Empty, Map<String, String>> ATTRIBUTES =
      new PeerCall<>(
          12,
          Priority.URGENT,
          EMPTY,
          new Format<>(RpcCodec::encodeAttributes, RpcCodec::decodeAttributes));

  /** Any member exports the ages of its revisions. */
  public static final PeerCall<Empty, byte[]> REVISION_AGES =
      new PeerCall<>(
          12, Priority.URGENT, MARKER, new Format<>(RpcCodec::encodeAges, RpcCodec::decodeAges));

  /** Returns an outcome for each lease. */
  public static final PeerCall<List<LeaseId>, List<Outcome>> KEEP_ALIVE_ALL =
      new PeerCall<>(13, Priority.URGENT, LEASE.list(), OUTCOME.list());

  /** A step of the corruption check, on any member. */
  public static final PeerCall<CheckCodec.Message, byte[]> CORRUPTION_CHECK =
      new PeerCall<>(
          14, Priority.NORMAL, new Format<>(CheckCodec::encode, CheckCodec::decode), BYTES);

  /** Any member looks a member up in its table. */
  public static final PeerCall<MemberId, Map.Entry<MemberId, String>> ADDRESS =
      new PeerCall<>(15, Priority.NORMAL, MEMBER, LOCATION);

  /** The state of the rollback window. */
  public static final PeerCall<Empty, UpgradeProgress> UPGRADE_PROGRESS =
      new PeerCall<>(
          16,
          Priority.NORMAL,
          EMPTY,
          new Format<>(UpgradeProgress::encode, UpgradeProgress::decode));

  /** Ends the rollback window. */
  public static final PeerCall<Empty, Empty> FINALIZE_UPGRADE =
      new PeerCall<>(17, Priority.NORMAL, EMPTY, EMPTY);

  /** Any two members exchange reports. */
  public static final PeerCall<SpaceReport, SpaceReport> SPACE =
      new PeerCall<>(18, Priority.URGENT, SPACE_REPORT, SPACE_REPORT);

  /** A leader of release 0.8.0 cannot read this. */
  public static final PeerCall<LeaseId, Outcome> TIME_TO_LIVE_WITHOUT_KEYS =
      new PeerCall<>(19, Priority.NORMAL, LEASE, OUTCOME);

  /** A request or a response without content. */
  public enum Empty {
    VALUE
  }

  private enum Priority {
    NORMAL,
    QUICK,
    URGENT,
    QUICK_AND_URGENT
  }

  private record Format<T>(Function<T, byte[]> encoder, Function<byte[], T> decoder) {

    Format<List<T>> list() {
      return new Format<>(
          all -> RpcCodec.encodeAll(all.stream().map(encoder).toList()),
          bytes -> RpcCodec.decodeAll(bytes).stream().map(decoder).toList());
    }
  }

  private final int number;
  private final Priority priority;
  private final Format<Q> request;
  private final Format<R> response;

  private PeerCall(int number, Priority priority, Format<Q> request, Format<R> response) {
    this.number = number;
    this.priority = priority;
    this.request = request;
    this.response = response;
    ALL.add(this);
  }

  /**
   * Looks a call up. Two calls share the number of another, whose request is empty, and have a
   * marker as their request.
   */
  static PeerCall<?, ?> of(int number, boolean hasPayload) {
    PeerCall<?, ?> found = null;
    for (PeerCall<?, ?> call : ALL) {
      if (call.number == number && (found == null || hasPayload)) {
        found = call;
      }
    }
    if (found == null) {
      throw HessianReader.malformed("call");
    }
    return found;
  }

  public static List<PeerCall<?, ?>> all() {
    return List.copyOf(ALL);
  }

  int number() {
    return number;
  }

  /**
   * Whether sessions or the cluster depend on the response, so that the call never queues behind
   * others.
   */
  public boolean isUrgent() {
    return priority == Priority.URGENT || priority == Priority.QUICK_AND_URGENT;
  }

  /** Whether the request and its response never block, so the network thread may handle them. */
  public boolean isQuick() {
    return priority == Priority.QUICK || priority == Priority.QUICK_AND_URGENT;
  }

  /** Whether an instance that knows no member's name may send this to any member. */
  public boolean isForAnyMember() {
    return this == ANNOUNCE || this == RELAYED_HEALTH;
  }

  public byte[] encodeRequest(Q value) {
    return request.encoder().apply(value);
  }

  public Q decodeRequest(byte[] bytes) {
    return request.decoder().apply(bytes);
  }

  public byte[] encodeResponse(R value) {
    return response.encoder().apply(value);
  }

  public R decodeResponse(byte[] bytes) {
    return response.decoder().apply(bytes);
  }

  @Override
  public String toString() {
    return "call " + number;
  }
}
