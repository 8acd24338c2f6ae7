package io.replistore.gateway;

import static io.replistore.gateway.AuthTest.assertDenied;
import static io.replistore.gateway.AuthTest.assertRejected;
import static io.replistore.gateway.shaded.etcd.PermissionPb.Permission.Type.READ;
import static io.replistore.gateway.shaded.etcd.PermissionPb.Permission.Type.READWRITE;
import static io.replistore.gateway.shaded.etcd.PermissionPb.Permission.Type.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.core.InMemoryStore;
import io.replistore.core.NeedsSockets;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthStatusRequest;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthUserRevokeRoleRequest;
import io.replistore.gateway.shaded.etcd.ClusterGrpc;
import io.replistore.gateway.shaded.etcd.ClusterPb.MemberListRequest;
import io.replistore.gateway.shaded.etcd.ClusterPb.MemberRemoveRequest;
import io.replistore.gateway.shaded.etcd.ElectionGrpc;
import io.replistore.gateway.shaded.etcd.ElectionPb.LeaderRequest;
import io.replistore.gateway.shaded.etcd.ElectionPb.LeaderResponse;
import io.replistore.gateway.shaded.etcd.KvPb.CompactionRequest;
import io.replistore.gateway.shaded.etcd.KvPb.Compare;
import io.replistore.gateway.shaded.etcd.KvPb.DeleteRangeRequest;
import io.replistore.gateway.shaded.etcd.KvPb.PutRequest;
import io.replistore.gateway.shaded.etcd.KvPb.RangeRequest;
import io.replistore.gateway.shaded.etcd.KvPb.RequestOp;
import io.replistore.gateway.shaded.etcd.KvPb.TxnRequest;
import io.replistore.gateway.shaded.etcd.LeaseGrpc;
import io.replistore.gateway.shaded.etcd.LeasePb.LeaseGrantRequest;
import io.replistore.gateway.shaded.etcd.LeasePb.LeaseKeepAliveRequest;
import io.replistore.gateway.shaded.etcd.LeasePb.LeaseKeepAliveResponse;
import io.replistore.gateway.shaded.etcd.LeasePb.LeaseLeasesRequest;
import io.replistore.gateway.shaded.etcd.LeasePb.LeaseRevokeRequest;
import io.replistore.gateway.shaded.etcd.LeasePb.LeaseTimeToLiveRequest;
import io.replistore.gateway.shaded.etcd.LockGrpc;
import io.replistore.gateway.shaded.etcd.LockPb.LockRequest;
import io.replistore.gateway.shaded.etcd.LockPb.LockResponse;
import io.replistore.gateway.shaded.etcd.LockPb.UnlockRequest;
import io.replistore.gateway.shaded.etcd.MaintenanceGrpc;
import io.replistore.gateway.shaded.etcd.MaintenancePb.DefragmentRequest;
import io.replistore.gateway.shaded.etcd.MaintenancePb.SnapshotRequest;
import io.replistore.gateway.shaded.etcd.MaintenancePb.StatusRequest;
import io.replistore.gateway.shaded.etcd.WatchGrpc;
import io.replistore.gateway.shaded.etcd.WatchPb.WatchCreateRequest;
import io.replistore.gateway.shaded.etcd.WatchPb.WatchRequest;
import io.replistore.gateway.shaded.etcd.WatchPb.WatchResponse;
import io.replistore.gateway.shaded.grpc.ManagedChannel;
import io.replistore.gateway.shaded.grpc.netty.GrpcSslContexts;
import io.replistore.gateway.shaded.grpc.netty.NettyChannelBuilder;
import io.replistore.gateway.shaded.grpc.stub.StreamObserver;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Authorization of requests other than single-key reads and writes. */
@NeedsSockets
class AuthRulesTest {
  private static final String DENIED =
      "rpc error: code = PermissionDenied desc = etcdserver: permission denied";

  private static WatchRequest watch(String key) {
    return WatchRequest.newBuilder()
        .setCreateRequest(WatchCreateRequest.newBuilder().setKey(Served.bytes(key)))
        .build();
  }

  @Test
  void txn_everyKeyItCouldTouch_mustBePermitted() {
    try (Served served = AuthTest.open()) {
      Login root = Login.enable(served.channel());
      root.permit(WRITE, "w", "");
      root.permit(READ, "r", "");
      Login user = Login.of(served.channel(), "u", "p");
      RequestOp put =
          RequestOp.newBuilder()
              .setRequestPut(PutRequest.newBuilder().setKey(Served.bytes("w")))
              .build();
      Compare read = Compare.newBuilder().setKey(Served.bytes("r")).build();
      TxnRequest fine = TxnRequest.newBuilder().addCompare(read).addSuccess(put).build();
      assertThat(user.kv().txn(fine).getSucceeded()).isTrue();

      Compare hidden = Compare.newBuilder().setKey(Served.bytes("w")).build();
      assertDenied(() -> user.kv().txn(fine.toBuilder().addCompare(hidden).build()));
      RequestOp other =
          RequestOp.newBuilder()
              .setRequestPut(PutRequest.newBuilder().setKey(Served.bytes("r")))
              .build();
      RequestOp nested =
          RequestOp.newBuilder().setRequestTxn(TxnRequest.newBuilder().addFailure(other)).build();
      assertDenied(() -> user.kv().txn(fine.toBuilder().addFailure(nested).build()));
      assertDenied(() ->
          user.kv().put(PutRequest.newBuilder().setKey(Served.bytes("w")).setPrevKv(true).build()));
      assertDenied(() ->
          user.kv().deleteRange(DeleteRangeRequest.newBuilder().setKey(Served.bytes("r")).build()));
    }
  }

  @Test
  void range_endsBeforeItBegins_firstKeyMustBePermitted() {
    try (Served served = AuthTest.open()) {
      Login root = Login.enable(served.channel());
      root.permit(READWRITE, "m", "n");
      Login user = Login.of(served.channel(), "u", "p");
      RangeRequest own =
          RangeRequest.newBuilder()
              .setKey(Served.bytes("m"))
              .setRangeEnd(Served.bytes("a"))
              .build();
      assertThat(user.kv().range(own).getCount()).isZero();
      assertDenied(() -> user.kv().range(own.toBuilder().setKey(Served.bytes("n")).build()));
      assertDenied(() ->
          user.kv()
              .deleteRange(
                  DeleteRangeRequest.newBuilder()
                      .setKey(Served.bytes("n"))
                      .setRangeEnd(Served.bytes("m"))
                      .build()));
    }
  }

  @Test
  void lease_withForbiddenKeys_isDenied() {
    try (Served served = AuthTest.open()) {
      Login root = Login.enable(served.channel());
      root.permit(READWRITE, "a", "");
      Login user = Login.of(served.channel(), "u", "p");
      LeaseGrantRequest grant = LeaseGrantRequest.newBuilder().setTTL(100).build();
      long lease = user.leases().leaseGrant(grant).getID();
      PutRequest own = PutRequest.newBuilder().setKey(Served.bytes("a")).setLease(lease).build();
      user.kv().put(own);
      user.leases().leaseLeases(LeaseLeasesRequest.getDefaultInstance());
      root.kv().put(own.toBuilder().setKey(Served.bytes("b")).build());

      assertDenied(() -> user.kv().put(own));
      LeaseTimeToLiveRequest time = LeaseTimeToLiveRequest.newBuilder().setID(lease).build();
      assertThat(user.leases().leaseTimeToLive(time).getTTL()).isPositive();
      assertDenied(() -> user.leases().leaseTimeToLive(time.toBuilder().setKeys(true).build()));
      assertDenied(() -> user.leases().leaseLeases(LeaseLeasesRequest.getDefaultInstance()));
      LeaseRevokeRequest revoke = LeaseRevokeRequest.newBuilder().setID(lease).build();
      assertDenied(() -> user.leases().leaseRevoke(revoke));
      Received<LeaseKeepAliveRequest, LeaseKeepAliveResponse> renewed = new Received<>(1);
      LeaseGrpc.newStub(user.channel())
          .leaseKeepAlive(renewed)
          .onNext(LeaseKeepAliveRequest.newBuilder().setID(lease).build());
      assertThat(renewed.end()).failsWithin(Duration.ofMinutes(1));
      root.leases().leaseRevoke(revoke);
      assertRejected(
          () -> Login.anonymous(served.channel()).leases().leaseGrant(grant),
          "INVALID_ARGUMENT: etcdserver: user name is empty");
    }
  }

  @Test
  void lease_withMoreKeysThanFitInAResponse_isStillPermitted() {
    ReplicatedStore store =
        InMemoryStore.create(o -> o.limits(o.limits().toBuilder().responseBytesMax(2_000).build()));
    try (Served served = Served.open(store, AuthTest::options)) {
      Login root = Login.enable(served.channel());
      root.permit(READWRITE, "a", "b");
      Login user = Login.of(served.channel(), "u", "p");
      long lease =
          user.leases().leaseGrant(LeaseGrantRequest.newBuilder().setTTL(100).build()).getID();
      for (int i = 0; i < 20; i++) {
        user.kv()
            .put(PutRequest.newBuilder().setKey(Served.bytes("a" + i)).setLease(lease).build());
      }
      Received<LeaseKeepAliveRequest, LeaseKeepAliveResponse> renewed = new Received<>(1);
      LeaseGrpc.newStub(user.channel())
          .leaseKeepAlive(renewed)
          .onNext(LeaseKeepAliveRequest.newBuilder().setID(lease).build());
      assertThat(renewed.await(response -> true).getTTL()).isEqualTo(100);
      user.leases().leaseRevoke(LeaseRevokeRequest.newBuilder().setID(lease).build());
    }
  }

  @Test
  void clusterOperations_requireRoot() {
    try (Served served = AuthTest.open()) {
      Login root = Login.enable(served.channel());
      Login user = Login.of(served.channel(), "u", "p");
      var maintenance = MaintenanceGrpc.newBlockingStub(user.channel());
      maintenance.status(StatusRequest.getDefaultInstance());
      ClusterGrpc.newBlockingStub(user.channel())
          .memberList(MemberListRequest.getDefaultInstance());
      assertDenied(() -> maintenance.defragment(DefragmentRequest.getDefaultInstance()));
      assertDenied(() -> maintenance.snapshot(SnapshotRequest.getDefaultInstance()).next());
      assertDenied(() ->
          ClusterGrpc.newBlockingStub(user.channel())
              .memberRemove(MemberRemoveRequest.getDefaultInstance()));
      CompactionRequest compaction = CompactionRequest.newBuilder().setRevision(1).build();
      assertDenied(() -> user.kv().compact(compaction));
      root.kv().compact(compaction);
    }
  }

  @Test
  void authStatus_needsNoLogin_butRejectsAnInvalidToken() {
    try (Served served = AuthTest.open()) {
      Login.enable(served.channel());
      AuthStatusRequest status = AuthStatusRequest.getDefaultInstance();
      Login user = Login.of(served.channel(), "u", "p");
      assertThat(user.auth().authStatus(status).getEnabled()).isTrue();
      assertThat(Login.anonymous(served.channel()).auth().authStatus(status).getEnabled()).isTrue();
      assertRejected(
          () ->
              new Login(Login.withToken(served.channel(), "a.b"), "a.b").auth().authStatus(status),
          "UNAUTHENTICATED: etcdserver: invalid auth token");
    }
  }

  @Test
  void lock_needsTheKeysBelowItsName() {
    try (Served served = AuthTest.open()) {
      Login root = Login.enable(served.channel());
      root.permit(READWRITE, "l/", "l0");
      Login user = Login.of(served.channel(), "u", "p");
      var locks = LockGrpc.newBlockingStub(user.channel());
      LockResponse held = locks.lock(LockRequest.newBuilder().setName(Served.bytes("l")).build());
      locks.unlock(UnlockRequest.newBuilder().setKey(held.getKey()).build());
      String rejection = "UNKNOWN: etcdserver: permission denied";
      assertRejected(
          () -> locks.lock(LockRequest.newBuilder().setName(Served.bytes("m")).build()), rejection);
      assertRejected(
          () -> locks.unlock(UnlockRequest.newBuilder().setKey(Served.bytes("m/1")).build()),
          rejection);
    }
  }

  @Test
  void watch_tokenHasExpired_isReportedInAResponse() {
    try (Served served = AuthTest.open()) {
      Login.enable(served.channel());
      Received<WatchRequest, WatchResponse> seen = new Received<>(10);
      WatchGrpc.newStub(Login.withToken(served.channel(), "ended")).watch(seen).onNext(watch("a"));
      WatchResponse response = seen.await(WatchResponse::getCanceled);
      assertThat(response.getCreated()).isTrue();
      assertThat(response.getCancelReason()).contains("etcdserver: invalid auth token");
    }
  }

  @Test
  void watch_permissionIsRevoked_endsAndReportsWhy() {
    try (Served served = AuthTest.open()) {
      Received<WatchRequest, WatchResponse> early = new Received<>(10);
      WatchGrpc.newStub(served.channel()).watch(early).onNext(watch("a"));
      early.await(WatchResponse::getCreated);
      Login root = Login.enable(served.channel());
      assertThat(early.await(WatchResponse::getCanceled).getCancelReason())
          .contains("user name is empty");

      root.permit(READ, "a", "");
      root.permit(READ, "e/", "e0");
      Login user = Login.of(served.channel(), "u", "p");
      Received<WatchRequest, WatchResponse> seen = new Received<>(100);
      StreamObserver<WatchRequest> requests = WatchGrpc.newStub(user.channel()).watch(seen);
      requests.onNext(watch("b"));
      assertThat(seen.await(WatchResponse::getCanceled).getCancelReason()).isEqualTo(DENIED);
      requests.onNext(watch("a"));
      seen.await(response -> response.getCreated() && !response.getCanceled());
      root.put("a");
      seen.await(response -> response.getEventsCount() == 1);
      Received<LeaderRequest, LeaderResponse> observed = new Received<>(10);
      ElectionGrpc.newStub(user.channel())
          .observe(LeaderRequest.newBuilder().setName(Served.bytes("e")).build(), observed);

      root.auth()
          .userRevokeRole(
              AuthUserRevokeRoleRequest.newBuilder().setName("u").setRole("team").build());
      WatchResponse end = seen.await(response -> response.getCanceled() && !response.getCreated());
      assertThat(end.getCancelReason()).isEqualTo(DENIED);
      assertThat(observed.end()).failsWithin(Duration.ofMinutes(1));
    }
  }

  @Test
  void json_nameWithUnpairedSurrogate_isAClientError() throws Exception {
    try (Served served = AuthTest.open()) {
      Login.enable(served.channel());
      HttpResponse<String> rejected =
          served.post("/v3/auth/authenticate", "{\"name\":\"a\\ud800\",\"password\":\"r\"}");
      assertThat(rejected.body()).contains("unpaired surrogate");
      assertThat(rejected.statusCode()).isEqualTo(400);
    }
  }

  @Test
  void json_tokenInEitherHeader() throws Exception {
    try (Served served = AuthTest.open()) {
      Login.enable(served.channel());
      assertThat(served.post("/v3/kv/range", "{\"key\":\"YQ==\"}").body())
          .contains("user name is empty");
      String response =
          served.post("/v3/auth/authenticate", "{\"name\":\"root\",\"password\":\"r\"}").body();
      String token = response.replaceAll(".*\"token\":\"([^\"]+)\".*", "$1");
      String range = "{\"key\":\"YQ==\"}";
      assertThat(served.post("/v3/kv/range", range, "Authorization", token).body())
          .contains("\"revision\"");
      String[] both = {"Authorization", "of a proxy", "Grpc-Metadata-Token", token};
      assertThat(served.post("/v3/kv/range", range, both).body()).contains("\"revision\"");
    }
  }

  @Test
  void namespacedView_cannotManageUsers() {
    try (Served served = Served.open(o -> o.viewFor((store, shown) -> store.namespace("/n/")))) {
      assertDenied(() -> Login.anonymous(served.channel()).addUser("root", ""));
      Login.anonymous(served.channel()).put("a");
    }
  }

  /** The time of a hash varies 10x with the JIT, so the rounds grow until one is slow enough. */
  @Test
  void passwordChecks_doNotBlockOtherRequests() {
    assertThat(IntStream.of(125_000, 500_000, 2_000_000).anyMatch(AuthRulesTest::putsOvertakeAHash))
        .as("10 puts complete while a password is hashed")
        .isTrue();
  }

  private static boolean putsOvertakeAHash(int rounds) {
    try (Served served = Served.open(o -> o.auth(GatewayAuth.DEFAULT.withPasswordRounds(rounds)))) {
      Login anonymous = Login.anonymous(served.channel());
      var adding = CompletableFuture.runAsync(() -> anonymous.addUser("slow", "p"));
      await().until(() -> isHashing() || adding.isDone());
      for (int i = 0; i < 10; i++) {
        anonymous.put("k" + i);
      }
      boolean isOvertaken = isHashing();
      adding.join();
      return isOvertaken;
    }
  }

  /** A pending response would not show this, because the user is stored after the hash. */
  private static boolean isHashing() {
    return Thread.getAllStackTraces().values().stream()
        .flatMap(Arrays::stream)
        .anyMatch(frame -> frame.getClassName().endsWith(".auth.Passwords"));
  }

  @Test
  void certificate_namesAUser() throws Exception {
    GatewayTls tls = new GatewayTls(() -> TestTls.config().sslContext(), true);
    try (Served served = AuthTest.open();
        EtcdGateway encrypted =
            EtcdGateway.open(
                served.store(), GatewayConfig.builder().listen("127.0.0.1:0").tls(tls).build())) {
      Login root = Login.enable(served.channel());
      root.permit(READWRITE, "a", "");
      var context =
          GrpcSslContexts.forClient()
              .trustManager(TestTls.file("ca.pem").toFile())
              .keyManager(
                  TestTls.file("member.pem").toFile(), TestTls.file("member.key.pem").toFile())
              .build();
      ManagedChannel channel =
          NettyChannelBuilder.forAddress("localhost", encrypted.addresses().get(0).getPort())
              .sslContext(context)
              .build();
      // The gateway learns of the users with a short delay.
      await().untilAsserted(() -> assertDenied(() -> Login.anonymous(channel).put("a")));
      root.addUser("member", "");
      root.grant("member", "team");
      await().untilAsserted(() -> Login.anonymous(channel).put("a"));
      assertDenied(() -> Login.anonymous(channel).put("b"));
      new Login(Login.withToken(channel, root.token()), "").put("b");
      channel.shutdownNow();
    }
  }
}
