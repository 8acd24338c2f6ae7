package io.replistore.gateway;

import static io.replistore.gateway.AuthTest.assertDenied;
import static io.replistore.gateway.Served.bytes;
import static io.replistore.gateway.shaded.etcd.PermissionPb.Permission.Type.READWRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.NeedsSockets;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthDisableRequest;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthRoleRevokePermissionRequest;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthUserListRequest;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthUserRevokeRoleRequest;
import io.replistore.gateway.shaded.etcd.ClusterGrpc;
import io.replistore.gateway.shaded.etcd.ClusterPb.MemberRemoveRequest;
import io.replistore.gateway.shaded.etcd.ElectionGrpc;
import io.replistore.gateway.shaded.etcd.ElectionPb.CampaignRequest;
import io.replistore.gateway.shaded.etcd.ElectionPb.LeaderKey;
import io.replistore.gateway.shaded.etcd.ElectionPb.LeaderRequest;
import io.replistore.gateway.shaded.etcd.ElectionPb.ProclaimRequest;
import io.replistore.gateway.shaded.etcd.ElectionPb.ResignRequest;
import io.replistore.gateway.shaded.etcd.KvPb.CompactionRequest;
import io.replistore.gateway.shaded.etcd.KvPb.Compare;
import io.replistore.gateway.shaded.etcd.KvPb.DeleteRangeRequest;
import io.replistore.gateway.shaded.etcd.KvPb.PutRequest;
import io.replistore.gateway.shaded.etcd.KvPb.RangeRequest;
import io.replistore.gateway.shaded.etcd.KvPb.RequestOp;
import io.replistore.gateway.shaded.etcd.KvPb.TxnRequest;
import io.replistore.gateway.shaded.etcd.KvPb.TxnResponse;
import io.replistore.gateway.shaded.etcd.LeasePb.LeaseGrantRequest;
import io.replistore.gateway.shaded.etcd.LeasePb.LeaseLeasesRequest;
import io.replistore.gateway.shaded.etcd.LeasePb.LeaseRevokeRequest;
import io.replistore.gateway.shaded.etcd.LeasePb.LeaseTimeToLiveRequest;
import io.replistore.gateway.shaded.etcd.LockGrpc;
import io.replistore.gateway.shaded.etcd.LockPb.LockRequest;
import io.replistore.gateway.shaded.etcd.LockPb.LockResponse;
import io.replistore.gateway.shaded.etcd.LockPb.UnlockRequest;
import io.replistore.gateway.shaded.etcd.MaintenanceGrpc;
import io.replistore.gateway.shaded.etcd.MaintenancePb.SnapshotRequest;
import io.replistore.gateway.shaded.etcd.WatchGrpc;
import io.replistore.gateway.shaded.etcd.WatchPb.WatchCreateRequest;
import io.replistore.gateway.shaded.etcd.WatchPb.WatchRequest;
import io.replistore.gateway.shaded.etcd.WatchPb.WatchResponse;
import io.replistore.gateway.shaded.google.protobuf.ByteString;
import io.replistore.gateway.shaded.grpc.Channel;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A gateway that has not seen an auth change yet serves nothing that the change forbids. */
@NeedsSockets
class StaleAuthTest {
  private static final long LEASE = 7;
  private static final PutRequest PUT = PutRequest.newBuilder().setKey(bytes("a")).build();
  private static final RangeRequest GET = RangeRequest.newBuilder().setKey(bytes("a")).build();
  private static final Compare EXISTS =
      Compare.newBuilder().setKey(bytes("a")).setResult(Compare.CompareResult.GREATER).build();
  private static final Compare MISSING = Compare.newBuilder().setKey(bytes("a")).build();
  private static final LeaderKey LEADER =
      LeaderKey.newBuilder().setName(bytes("a")).setKey(bytes("a/new")).build();

  private final LaggingUsers gateways = new LaggingUsers(GatewayConfig.Builder::console);
  private final ReplicatedStore store = gateways.current().store();
  private final Channel there = gateways.lagging().channel();
  private final Login root = Login.enable(gateways.current().channel());

  @AfterEach
  void close() {
    gateways.close();
  }

  /** Requests that need the keys from "a" to "b". */
  static Map<String, Consumer<Login>> requests() {
    Map<String, Consumer<Login>> all = new LinkedHashMap<>();
    all.put("get", client -> client.kv().range(GET));
    all.put("future get", client -> client.kv().range(GET.toBuilder().setRevision(999).build()));
    all.put("read-only txn", client -> txn(client, TxnRequest.newBuilder().addCompare(EXISTS)));
    all.put("put", client -> client.kv().put(PUT));
    all.put("attach", client -> client.kv().put(PUT.toBuilder().setLease(LEASE).build()));
    all.put(
        "delete",
        client ->
            client.kv().deleteRange(DeleteRangeRequest.newBuilder().setKey(bytes("a")).build()));
    all.put("txn", client -> txn(client, puts(1).addCompare(EXISTS)));
    all.put("failing txn", client -> txn(client, puts(1).addCompare(MISSING)));
    all.put("else branch", client -> txn(client, orElse(puts(1).addCompare(MISSING))));
    all.put("longest txn", client -> txn(client, puts(128)));
    all.put("longest txn with else", client -> txn(client, orElse(puts(128))));
    all.put("largest put", client -> client.kv().put(largestPut()));
    all.put(
        "revoke",
        client ->
            client.leases().leaseRevoke(LeaseRevokeRequest.newBuilder().setID(LEASE).build()));
    all.put(
        "keys of a lease",
        client ->
            client
                .leases()
                .leaseTimeToLive(
                    LeaseTimeToLiveRequest.newBuilder().setID(LEASE).setKeys(true).build()));
    addRecipes(all);
    return all;
  }

  private static void addRecipes(Map<String, Consumer<Login>> all) {
    all.put("lock", client -> LockGrpc.newBlockingStub(client.channel()).lock(lock(LEASE)));
    all.put(
        "unlock",
        client ->
            LockGrpc.newBlockingStub(client.channel())
                .unlock(UnlockRequest.newBuilder().setKey(bytes("a")).build()));
    all.put(
        "campaign",
        client ->
            ElectionGrpc.newBlockingStub(client.channel())
                .campaign(
                    CampaignRequest.newBuilder().setName(bytes("a2")).setLease(LEASE).build()));
    all.put(
        "proclaim",
        client ->
            ElectionGrpc.newBlockingStub(client.channel())
                .proclaim(ProclaimRequest.newBuilder().setLeader(LEADER).build()));
    all.put(
        "resign",
        client ->
            ElectionGrpc.newBlockingStub(client.channel())
                .resign(ResignRequest.newBuilder().setLeader(LEADER).build()));
    all.put(
        "leader",
        client ->
            ElectionGrpc.newBlockingStub(client.channel())
                .leader(LeaderRequest.newBuilder().setName(bytes("a")).build()));
  }

  private static LockRequest lock(long lease) {
    return LockRequest.newBuilder().setName(bytes("a1")).setLease(lease).build();
  }

  private static PutRequest largestPut() {
    int size = StoreLimits.DEFAULT.requestBytesMax() - 17;
    return PUT.toBuilder().setValue(ByteString.copyFrom(new byte[size])).build();
  }

  private static TxnRequest.Builder puts(int count) {
    TxnRequest.Builder txn = TxnRequest.newBuilder();
    for (int i = 0; i < count; i++) {
      txn.addSuccess(RequestOp.newBuilder().setRequestPut(PUT.toBuilder().setKey(bytes("a" + i))));
    }
    return txn;
  }

  private static TxnRequest.Builder orElse(TxnRequest.Builder txn) {
    return txn.addFailure(RequestOp.newBuilder().setRequestPut(PUT));
  }

  private static TxnResponse txn(Login client, TxnRequest.Builder txn) {
    return client.kv().txn(txn.build());
  }

  /** Writes the keys and the lease that the requests use. */
  static void fill(ReplicatedStore store) {
    store.leases().grant(LeaseId.of(LEASE), Duration.ofHours(1));
    store.kv().put("a", "1", o -> o.lease(LeaseId.of(LEASE)));
  }

  /** The client that {@code change} has just locked out, unknown to its gateway. */
  private Login lockedOut(AuthChange change) {
    Login client = change.prepare(root, there);
    gateways.freeze();
    change.apply(root);
    return client;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void everyRequest_isRejected_andWritesNothing(boolean hasOlderMember) {
    if (hasOlderMember) {
      gateways.addOlderMember();
    }
    fill(store);
    requests()
        .forEach((name, request) -> {
          root.permit(READWRITE, "a", "b");
          Login client = Login.of(there, "u", "p");
          gateways.freeze();
          revoke("a", "b");
          Revision before = store.status().revision();

          assertThatThrownBy(() -> request.accept(client), name)
              .hasMessageContaining("permission denied");
          assertThat(store.status().revision()).as(name).isEqualTo(before);
        });
  }

  private void revoke(String key, String end) {
    root.auth()
        .roleRevokePermission(
            AuthRoleRevokePermissionRequest.newBuilder()
                .setRole("team")
                .setKey(bytes(key))
                .setRangeEnd(bytes(end))
                .build());
  }

  @ParameterizedTest
  @EnumSource
  void watch_getsNoEventAfterTheChange(AuthChange change) {
    Received<WatchRequest, WatchResponse> seen = watch(lockedOut(change));
    store.kv().put("a", "secret");

    assertThat(seen.await(WatchResponse::getCanceled).getCancelReason())
        .endsWith(change.rejection());
    assertThat(seen.responses()).allMatch(response -> response.getEventsCount() == 0);
  }

  private static Received<WatchRequest, WatchResponse> watch(Login client) {
    Received<WatchRequest, WatchResponse> seen = new Received<>(10);
    WatchCreateRequest.Builder key = WatchCreateRequest.newBuilder().setKey(bytes("a"));
    WatchGrpc.newStub(client.channel())
        .watch(seen)
        .onNext(WatchRequest.newBuilder().setCreateRequest(key).build());
    seen.await(WatchResponse::getCreated);
    return seen;
  }

  @Test
  void unrelatedChange_eachWriteAndEventHappensOnce() {
    root.permit(READWRITE, "a", "b");
    Login client = Login.of(there, "u", "p");
    Received<WatchRequest, WatchResponse> seen = watch(client);
    List<Runnable> writes =
        List.of(
            () -> root.put("a"),
            () -> client.put("a"),
            () -> txn(client, orElse(puts(1).addCompare(MISSING))),
            () ->
                txn(
                    client,
                    TxnRequest.newBuilder()
                        .addCompare(EXISTS)
                        .addSuccess(RequestOp.newBuilder().setRequestPut(PUT))));
    for (Runnable write : writes) {
      gateways.freeze();
      root.permit(READWRITE, "z", "");
      long before = store.status().revision().value();
      write.run();
      assertThat(store.status().revision().value()).isEqualTo(before + 1);
      seen.await(response -> response.getHeader().getRevision() > before);
    }

    assertThat(seen.responses().stream().flatMap(response -> response.getEventsList().stream()))
        .extracting(event -> event.getKv().getVersion())
        .containsExactly(1L, 2L, 3L, 4L);
  }

  @Test
  void requestsAtTheLimits_areAccepted_largerOnesAreNot() {
    Login client = Login.of(there, "root", "r");
    TxnRequest.Builder longest = orElse(puts(128));
    for (int i = 0; i < 128; i++) {
      longest.addCompare(MISSING);
    }

    assertThat(txn(client, longest).getResponsesCount()).isEqualTo(128);
    client.kv().put(largestPut());
    assertThatThrownBy(() -> txn(client, puts(129))).hasMessageContaining("too many operations");
    assertThatThrownBy(() -> client.kv().put(largestPut().toBuilder().setKey(bytes("ab")).build()))
        .hasMessageContaining("request is too large");
  }

  @Test
  void newPermission_appliesImmediately() {
    Login client = Login.of(there, "u", "p");
    gateways.freeze();
    root.permit(READWRITE, "a", "b");

    client.put("a");
    assertThat(store.kv().get("a").exists()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"put", "largest put", "delete", "longest txn with else", "grant", "revoke"})
  void changeBetweenCheckAndCommit_rejectsTheWrite(String request) {
    fill(store);
    Login client = AuthChange.USER_DELETED.prepare(root, there);
    Map<String, Consumer<Login>> writes = requests();
    writes.put(
        "grant", c -> c.leases().leaseGrant(LeaseGrantRequest.newBuilder().setTTL(9).build()));
    AtomicReference<Revision> changed = new AtomicReference<>();
    gateways.beforeNextWrite(() -> {
      AuthChange.USER_DELETED.apply(root);
      changed.set(store.status().revision());
    });

    assertThatThrownBy(() -> writes.get(request).accept(client))
        .hasMessageContaining("invalid auth token");
    assertThat(store.status().revision()).isEqualTo(changed.get());
    assertThat(store.leases().list().leases()).containsExactly(LeaseId.of(LEASE));
  }

  @Test
  void administratorDemotedBetweenCheckAndCommit_changesNoUsers() {
    root.grant("u", "root");
    Login admin = Login.of(there, "u", "p");
    admin.addUser("v", "p");
    gateways.beforeNextWrite(() ->
        root.auth()
            .userRevokeRole(
                AuthUserRevokeRoleRequest.newBuilder().setName("u").setRole("root").build()));

    assertDenied(() -> admin.auth().authDisable(AuthDisableRequest.getDefaultInstance()));
    assertDenied(() -> admin.put("a"));
  }

  /** As in etcd, the lock service reports a rejection with the code UNKNOWN. */
  @ParameterizedTest
  @CsvSource({"attach, PERMISSION_DENIED", "revoke, PERMISSION_DENIED", "lock, UNKNOWN"})
  void foreignKeyAttachedBetweenCheckAndCommit_rejectsTheWrite(String request, String code) {
    fill(store);
    root.permit(READWRITE, "a", "b");
    root.permit(READWRITE, "zz", "");
    Login client = Login.of(there, "u", "p");
    gateways.beforeNextWrite(() -> store.kv().put("z", "1", o -> o.lease(LeaseId.of(LEASE))));

    assertThatThrownBy(() -> requests().get(request).accept(client))
        .hasMessage(code + ": etcdserver: permission denied");
    assertThat(store.leases().timeToLive(LeaseId.of(LEASE)).keys()).hasSize(2);
    assertThat(store.kv().get("z").exists()).isTrue();
  }

  static Stream<Arguments> otherRequests() {
    Map<String, Consumer<Login>> all = new LinkedHashMap<>();
    all.put("serializable", c -> c.kv().range(GET.toBuilder().setSerializable(true).build()));
    all.put("compact", c -> c.kv().compact(CompactionRequest.newBuilder().setRevision(2).build()));
    all.put("grant", c -> c.leases().leaseGrant(LeaseGrantRequest.newBuilder().setTTL(9).build()));
    all.put("leases", c -> c.leases().leaseLeases(LeaseLeasesRequest.getDefaultInstance()));
    all.put("user add", c -> c.addUser("v", "p"));
    all.put("user list", c -> c.auth().userList(AuthUserListRequest.getDefaultInstance()));
    all.put(
        "member remove",
        c ->
            ClusterGrpc.newBlockingStub(c.channel())
                .memberRemove(MemberRemoveRequest.getDefaultInstance()));
    all.put(
        "snapshot",
        c ->
            MaintenanceGrpc.newBlockingStub(c.channel())
                .snapshot(SnapshotRequest.getDefaultInstance())
                .next());
    all.put(
        "observe",
        c ->
            ElectionGrpc.newBlockingStub(c.channel())
                .observe(LeaderRequest.newBuilder().setName(bytes("a")).build())
                .next());
    return all.entrySet().stream().map(one -> Arguments.of(one.getKey(), one.getValue()));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("otherRequests")
  void authEnabled_anonymousRequestIsRejected(String name, Consumer<Login> request) {
    store.kv().put("a/leader", "secret");
    Login anonymous = lockedOut(AuthChange.AUTH_ENABLED);

    assertThatThrownBy(() -> request.accept(anonymous), name)
        .hasMessageContaining("user name is empty");
  }

  @ParameterizedTest
  @ValueSource(strings = {"/v3/kv/range", "/v3/kv/put", "/console/keys", "/console/jobs"})
  void authEnabled_anonymousHttpRequestIsRejected(String path) throws Exception {
    lockedOut(AuthChange.AUTH_ENABLED);

    assertThat(gateways.lagging().post(path, "{\"key\":\"YQ==\"}").body())
        .contains("user name is empty");
  }

  @Test
  void lockWaiterLosesItsPermission_doesNotGetTheLock_andLeavesTheQueue() {
    fill(store);
    store.kv().put("a1/holder", "");
    Login client = AuthChange.ROLE_REVOKED.prepare(root, there);
    Future<LockResponse> waiting = LockGrpc.newFutureStub(client.channel()).lock(lock(LEASE));
    await().until(() -> store.kv().get("a1/" + LEASE).exists());
    AuthChange.ROLE_REVOKED.apply(root);
    store.kv().delete("a1/holder");

    assertThatThrownBy(waiting::get).hasMessageContaining("permission denied");
    await().until(() -> !store.kv().get("a1/" + LEASE).exists());
  }

  @Test
  void clientWithANamespace_isRejectedToo() {
    try (LaggingUsers scoped =
        new LaggingUsers(o -> o.viewFor((all, shown) -> all.namespace("n/")))) {
      Login anonymous = Login.anonymous(scoped.lagging().channel());
      anonymous.put("a");
      scoped.freeze();
      Login.enable(scoped.current().channel());

      assertThatThrownBy(() -> anonymous.put("b")).hasMessageContaining("user name is empty");
      assertThat(scoped.current().store().kv().get("n/b").exists()).isFalse();
    }
  }
}
