package io.replistore.gateway;

import static io.replistore.gateway.AuthTest.assertRejected;
import static io.replistore.gateway.shaded.etcd.PermissionPb.Permission.Type.READWRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.core.NeedsSockets;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthUserListRequest;
import io.replistore.gateway.shaded.etcd.KvPb.RangeRequest;
import io.replistore.gateway.shaded.grpc.ManagedChannel;
import io.replistore.gateway.shaded.grpc.StatusRuntimeException;
import io.replistore.raft.testing.TestCluster;
import io.replistore.raft.testing.TestMember;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

/** Users and roles apply at the gateways of all members. */
@NeedsSockets
class AuthClusterTest {
  private static EtcdGateway gateway(TestMember member) {
    return EtcdGateway.open(
        member.store(),
        GatewayConfig.builder()
            .listen("127.0.0.1:0")
            .auth(GatewayAuth.DEFAULT.withPasswordRounds(10))
            .limits(GatewayLimits.DEFAULT.withRequestTimeout(Duration.ofMinutes(1)))
            .build());
  }

  private static boolean isRejected(Login login, String text) {
    try {
      login.put("a");
      return false;
    } catch (StatusRuntimeException e) {
      return e.getMessage().contains(text);
    }
  }

  @Test
  void changes_onOneMember_applyOnTheOthers_alsoAfterARestart() {
    try (TestCluster cluster = TestCluster.open()) {
      TestMember other = cluster.followers().get(0);
      EtcdGateway first = gateway(cluster.leader());
      EtcdGateway second = gateway(other);
      ManagedChannel here = Served.channel(first);
      ManagedChannel there = Served.channel(second);
      Login root = Login.enable(here);
      await().until(() -> isRejected(Login.anonymous(there), "user name is empty"));

      root.permit(READWRITE, "a", "");
      Login user = Login.of(here, "u", "p");
      Login elsewhere = new Login(Login.withToken(there, user.token()), user.token());
      await().until(() -> !isRejected(elsewhere, ""));
      root.addUser("v", "p");
      assertThat(
              new Login(Login.withToken(there, root.token()), "")
                  .auth()
                  .userList(AuthUserListRequest.getDefaultInstance())
                  .getUsersList())
          .contains("v");

      there.shutdownNow();
      second.close();
      other.stop();
      other.restart();
      try (EtcdGateway third = gateway(other)) {
        ManagedChannel again = Served.channel(third);
        assertRejected(
            () -> Login.anonymous(again).put("a"),
            "INVALID_ARGUMENT: etcdserver: user name is empty");
        new Login(Login.withToken(again, user.token()), "").put("a");
        again.shutdownNow();
      }
      here.shutdownNow();
      first.close();
    }
  }

  @Test
  void partitionedFollower_servesNothingThatAChangeForbids() throws Exception {
    ExecutorService threads = Executors.newCachedThreadPool();
    try (TestCluster cluster = TestCluster.open()) {
      TestMember follower = cluster.followers().get(0);
      ReplicatedStore store = cluster.leader().store();
      StaleAuthTest.fill(store);
      try (EtcdGateway first = gateway(cluster.leader());
          EtcdGateway second = gateway(follower)) {
        Served there = new Served(follower.store(), second, Served.channel(second));
        ManagedChannel here = Served.channel(first);
        Login.enable(here);
        for (AuthChange change : List.of(AuthChange.USER_DELETED, AuthChange.AUTH_ENABLED)) {
          Login root = Login.of(here, "root", "r");
          Login client = change.prepare(root, there.channel());
          client.range("a", "");
          cluster.network().isolate(follower);
          change.apply(root);
          Revision changed = store.status().revision();

          long before = callsStarted(there);
          Map<String, Future<?>> calls = new LinkedHashMap<>();
          StaleAuthTest.requests()
              .forEach(
                  (name, request) -> calls.put(name, threads.submit(() -> request.accept(client))));
          await().until(() -> callsStarted(there) == before + calls.size());
          cluster.network().heal();

          calls.forEach((name, call) ->
              assertThatThrownBy(call::get, name).hasMessageContaining(change.rejection()));
          assertThat(store.kv().get("a").header().revision()).isEqualTo(changed);
        }
        here.shutdownNow();
        there.channel().shutdownNow();
      }
    } finally {
      threads.shutdownNow();
    }
  }

  private static long callsStarted(Served gateway) throws Exception {
    return gateway
        .get("/metrics")
        .body()
        .lines()
        .filter(line -> line.startsWith("grpc_server_started_total"))
        .mapToLong(line -> Long.parseLong(line.substring(line.lastIndexOf(' ') + 1)))
        .sum();
  }

  @Test
  void isolatedMember_withPossiblyStaleUsers_rejectsAllClients() {
    try (TestCluster cluster = TestCluster.open()) {
      TestMember alone = cluster.followers().get(0);
      try (EtcdGateway gateway = gateway(cluster.leader())) {
        ManagedChannel channel = Served.channel(gateway);
        Login.enable(channel);
        cluster.awaitConverged();
        channel.shutdownNow();
      }
      cluster.members().forEach(TestMember::stop);
      alone.restart();
      try (EtcdGateway gateway =
          EtcdGateway.open(
              alone.store(),
              GatewayConfig.builder()
                  .listen("127.0.0.1:0")
                  .limits(GatewayLimits.DEFAULT.withRequestTimeout(Duration.ofSeconds(1)))
                  .build())) {
        ManagedChannel channel = Served.channel(gateway);
        RangeRequest local =
            RangeRequest.newBuilder().setKey(Served.bytes("a")).setSerializable(true).build();
        assertRejected(
            () -> Login.anonymous(channel).kv().range(local), "UNAVAILABLE: etcdserver: no leader");
        channel.shutdownNow();
      }
    }
  }
}
