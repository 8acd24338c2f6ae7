package io.replistore.gateway.auth;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthRoleGetRequest;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthRoleListRequest;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthStatusRequest;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthUserGetRequest;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthUserListRequest;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthenticateRequest;
import io.replistore.gateway.shaded.etcd.ClusterPb.MemberListRequest;
import io.replistore.gateway.shaded.etcd.ElectionPb.CampaignRequest;
import io.replistore.gateway.shaded.etcd.ElectionPb.LeaderKey;
import io.replistore.gateway.shaded.etcd.ElectionPb.LeaderRequest;
import io.replistore.gateway.shaded.etcd.ElectionPb.ProclaimRequest;
import io.replistore.gateway.shaded.etcd.ElectionPb.ResignRequest;
import io.replistore.gateway.shaded.etcd.HealthPb.HealthCheckRequest;
import io.replistore.gateway.shaded.etcd.KvPb.CompactionRequest;
import io.replistore.gateway.shaded.etcd.KvPb.Compare;
import io.replistore.gateway.shaded.etcd.KvPb.DeleteRangeRequest;
import io.replistore.gateway.shaded.etcd.KvPb.PutRequest;
import io.replistore.gateway.shaded.etcd.KvPb.RangeRequest;
import io.replistore.gateway.shaded.etcd.KvPb.RequestOp;
import io.replistore.gateway.shaded.etcd.KvPb.TxnRequest;
import io.replistore.gateway.shaded.etcd.LeasePb.LeaseGrantRequest;
import io.replistore.gateway.shaded.etcd.LeasePb.LeaseKeepAliveRequest;
import io.replistore.gateway.shaded.etcd.LeasePb.LeaseLeasesRequest;
import io.replistore.gateway.shaded.etcd.LeasePb.LeaseRevokeRequest;
import io.replistore.gateway.shaded.etcd.LeasePb.LeaseTimeToLiveRequest;
import io.replistore.gateway.shaded.etcd.LockPb.LockRequest;
import io.replistore.gateway.shaded.etcd.LockPb.UnlockRequest;
import io.replistore.gateway.shaded.etcd.MaintenancePb.AlarmRequest;
import io.replistore.gateway.shaded.etcd.MaintenancePb.AlarmRequest.AlarmAction;
import io.replistore.gateway.shaded.etcd.MaintenancePb.DefragmentRequest;
import io.replistore.gateway.shaded.etcd.MaintenancePb.DowngradeRequest;
import io.replistore.gateway.shaded.etcd.MaintenancePb.HashKVRequest;
import io.replistore.gateway.shaded.etcd.MaintenancePb.HashRequest;
import io.replistore.gateway.shaded.etcd.MaintenancePb.SnapshotRequest;
import io.replistore.gateway.shaded.etcd.MaintenancePb.StatusRequest;
import io.replistore.gateway.shaded.etcd.WatchPb.WatchRequest;
import io.replistore.gateway.shaded.google.protobuf.ByteString;
import io.replistore.gateway.shaded.google.protobuf.Message;
import io.replistore.gateway.translate.Transactions;
import io.replistore.gateway.translate.Wire;
import io.replistore.gateway.translate.Writes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** The permissions that each request requires. Unlisted requests require root. */
public final class Permissions {
  private static final Map<Class<?>, Rule<Message>> RULES = new HashMap<>();
  private static final Map<Class<?>, Timing> TIMINGS = new HashMap<>();

  static {
    forUsers();
    forKeys();
    forLeases();
    forLocks();
    timings();
  }

  private final Access access;
  private final Set<Long> written = new HashSet<>();
  private final Set<Long> read = new HashSet<>();

  private Permissions(Access access) {
    this.access = access;
  }

  private interface Rule<Q> {
    void check(Permissions rules, Q request);
  }

  /**
   * Leases whose keys must be checked as well. No request needs both kinds.
   *
   * @param written the client needs write permission on all their keys
   * @param read the client needs read permission on all their keys
   */
  public record Leases(Set<Long> written, Set<Long> read) {}

  /** Whether {@code request} is always allowed for every client. */
  public static boolean isOpen(Message request) {
    return request instanceof HealthCheckRequest || request instanceof AuthenticateRequest;
  }

  /** Whether a member can serve {@code request} without contacting its peers. */
  public static boolean isLocal(Message request) {
    if (request instanceof RangeRequest range) {
      return range.getSerializable();
    }
    if (request instanceof TxnRequest txn) {
      return Transactions.isSerializable(txn);
    }
    if (request instanceof MemberListRequest list) {
      return !list.getLinearizable();
    }
    return request instanceof WatchRequest
        || request instanceof StatusRequest
        || request instanceof AlarmRequest
        || request instanceof HashRequest
        || request instanceof HashKVRequest;
  }

  /** When a request is authorized against users that are known to be current. */
  public enum Timing {
    /** After the read and before the response, against users at least as new as the read. */
    AFTER_READ,
    /** By its handler: atomically with a write, or before each response of a stream. */
    BY_HANDLER,
    /** Before it begins, after a read barrier: the store cannot make it conditional. */
    AFTER_BARRIER,
    /** Never: it exposes no keys and must not wait, so the users of this member decide. */
    LOCALLY
  }

  /** The timing for {@code request}. One that is not listed gets the barrier, which is safe. */
  public static Timing timing(Message request) {
    if (request instanceof DowngradeRequest downgrade) {
      return downgrade.getVersion().equals(Wire.FINALIZE_UPGRADE)
          ? Timing.AFTER_BARRIER
          : Timing.LOCALLY;
    }
    return request instanceof MemberListRequest list && !list.getLinearizable()
        ? Timing.LOCALLY
        : TIMINGS.getOrDefault(request.getClass(), Timing.AFTER_BARRIER);
  }

  private static void timings() {
    timing(
        Timing.AFTER_READ,
        RangeRequest.class,
        LeaderRequest.class,
        LeaseTimeToLiveRequest.class,
        LeaseLeasesRequest.class,
        HashRequest.class,
        HashKVRequest.class,
        AuthStatusRequest.class,
        AuthUserGetRequest.class,
        AuthUserListRequest.class,
        AuthRoleGetRequest.class,
        AuthRoleListRequest.class);
    timing(
        Timing.BY_HANDLER,
        PutRequest.class,
        DeleteRangeRequest.class,
        TxnRequest.class,
        CompactionRequest.class,
        LeaseGrantRequest.class,
        LeaseRevokeRequest.class,
        LockRequest.class,
        UnlockRequest.class,
        CampaignRequest.class,
        ProclaimRequest.class,
        ResignRequest.class,
        SnapshotRequest.class);
    timing(
        Timing.LOCALLY,
        StatusRequest.class,
        AlarmRequest.class,
        DefragmentRequest.class,
        LeaseKeepAliveRequest.class);
  }

  private static void timing(Timing timing, Class<?>... types) {
    for (Class<?> type : types) {
      TIMINGS.put(type, timing);
    }
  }

  /** Throws the rejection for the client if it may not make this request. */
  public static Leases check(Message request, Access access) {
    Permissions rules = new Permissions(access);
    Rule<Message> rule = RULES.get(request.getClass());
    if (rule == null) {
      access.requireRoot();
    } else {
      rule.check(rules, request);
    }
    return new Leases(rules.written, rules.read);
  }

  @SuppressWarnings("unchecked") // Each rule is looked up by its request type.
  private static <Q extends Message> void rule(Class<Q> type, Rule<Q> rule) {
    RULES.put(type, (Rule<Message>) rule);
  }

  private static void forUsers() {
    // As in etcd 3.7, a client can ask whether it has to log in.
    rule(AuthStatusRequest.class, (rules, request) -> {});
    rule(MemberListRequest.class, (rules, request) -> rules.access.requireUser());
    rule(StatusRequest.class, (rules, request) -> rules.access.requireUser());
    rule(
        AlarmRequest.class,
        (rules, request) -> {
          if (request.getAction() == AlarmAction.GET) {
            rules.access.requireUser();
          } else {
            rules.access.requireRoot();
          }
        });
    rule(
        AuthUserGetRequest.class,
        (rules, request) -> rules.access.requireRootOrUser(request.getName()));
    rule(
        AuthRoleGetRequest.class,
        (rules, request) -> rules.access.requireRootOrRole(request.getRole()));
  }

  private static void forKeys() {
    rule(RangeRequest.class, Permissions::range);
    rule(PutRequest.class, Permissions::put);
    rule(DeleteRangeRequest.class, Permissions::delete);
    rule(TxnRequest.class, Permissions::txn);
  }

  private void range(RangeRequest request) {
    access.requireRead(range(request.getKey(), request.getRangeEnd()));
  }

  /** The start key must be permitted even if the range is empty. */
  private static KeyRange range(ByteString key, ByteString end) {
    KeyRange range = Wire.range(key, end);
    return range.isEmpty() ? KeyRange.single(Wire.bytes(key)) : range;
  }

  private void put(PutRequest request) {
    KeyRange key = KeyRange.single(Wire.key(request.getKey()));
    access.requireWrite(key);
    if (request.getPrevKv()) {
      access.requireRead(key);
    }
    if (!Writes.hasTtl(request)) {
      useLease(request.getLease());
    }
  }

  /**
   * A client that cannot write all keys of a lease cannot revoke it, so it must not attach keys.
   */
  private void useLease(long id) {
    if (id != 0) {
      written.add(id);
    }
  }

  private void delete(DeleteRangeRequest request) {
    KeyRange range = range(request.getKey(), request.getRangeEnd());
    access.requireWrite(range);
    if (request.getPrevKv()) {
      access.requireRead(range);
    }
  }

  private void txn(TxnRequest request) {
    access.requireUser();
    for (Compare compare : request.getCompareList()) {
      access.requireRead(range(compare.getKey(), compare.getRangeEnd()));
    }
    request.getSuccessList().forEach(this::op);
    request.getFailureList().forEach(this::op);
  }

  private void op(RequestOp op) {
    switch (op.getRequestCase()) {
      case REQUEST_RANGE -> range(op.getRequestRange());
      case REQUEST_PUT -> put(op.getRequestPut());
      case REQUEST_DELETE_RANGE -> delete(op.getRequestDeleteRange());
      case REQUEST_TXN -> txn(op.getRequestTxn());
      case REQUEST_NOT_SET -> {}
    }
  }

  private static void forLeases() {
    rule(LeaseGrantRequest.class, (rules, request) -> rules.access.requireUser());
    // The keys that it lists are checked later.
    rule(LeaseLeasesRequest.class, (rules, request) -> rules.access.requireUser());
    rule(LeaseRevokeRequest.class, (rules, request) -> rules.changeLease(request.getID()));
    rule(LeaseKeepAliveRequest.class, (rules, request) -> rules.changeLease(request.getID()));
    rule(
        LeaseTimeToLiveRequest.class,
        (rules, request) -> {
          rules.access.requireUser();
          if (request.getKeys()) {
            rules.read.add(request.getID());
          }
        });
  }

  private void changeLease(long id) {
    access.requireUser();
    useLease(id);
  }

  private static void forLocks() {
    rule(LockRequest.class, (rules, request) -> rules.queue(request.getName(), request.getLease()));
    rule(
        CampaignRequest.class,
        (rules, request) -> rules.queue(request.getName(), request.getLease()));
    rule(
        UnlockRequest.class,
        (rules, request) -> rules.access.requireWrite(KeyRange.single(Wire.key(request.getKey()))));
    rule(ProclaimRequest.class, (rules, request) -> rules.place(request.getLeader()));
    rule(ResignRequest.class, (rules, request) -> rules.place(request.getLeader()));
    rule(
        LeaderRequest.class,
        (rules, request) -> rules.access.requireRead(below(request.getName())));
  }

  private void queue(ByteString name, long lease) {
    access.requireRead(below(name));
    access.requireWrite(below(name));
    useLease(lease);
  }

  private void place(LeaderKey leader) {
    access.requireUser();
    if (!leader.getKey().isEmpty()) {
      KeyRange key = KeyRange.single(Wire.key(leader.getKey()));
      access.requireRead(key);
      access.requireWrite(key);
      useLease(leader.getLease());
    }
  }

  private static KeyRange below(ByteString name) {
    return KeyRange.prefix(Wire.key(name).concat(Bytes.utf8("/")));
  }
}
