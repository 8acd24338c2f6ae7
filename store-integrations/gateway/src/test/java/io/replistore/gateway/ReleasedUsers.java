package io.replistore.gateway;

import static io.replistore.gateway.shaded.etcd.PermissionPb.Permission.Type.READ;
import static io.replistore.gateway.shaded.etcd.PermissionPb.Permission.Type.READWRITE;
import static io.replistore.gateway.shaded.etcd.PermissionPb.Permission.Type.WRITE;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Cluster;
import io.replistore.gateway.service.flow.DelayedExecutor;
import io.replistore.gateway.service.members.MemberMetadata;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthUserAddRequest;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthUserChangePasswordRequest;
import io.replistore.gateway.shaded.etcd.ClusterGrpc;
import io.replistore.gateway.shaded.etcd.ClusterGrpc.ClusterBlockingStub;
import io.replistore.gateway.shaded.etcd.ClusterPb.MemberAddRequest;
import io.replistore.gateway.shaded.etcd.ClusterPb.MemberListRequest;
import io.replistore.gateway.shaded.etcd.ClusterPb.MemberUpdateRequest;
import io.replistore.gateway.shaded.etcd.PermissionPb.UserAddOptions;
import io.replistore.gateway.shaded.grpc.Channel;
import io.replistore.gateway.shaded.grpc.ManagedChannel;
import io.replistore.gateway.translate.EtcdIds;
import io.replistore.gateway.translate.ReservedKeys;
import io.replistore.raft.testing.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ScheduledThreadPoolExecutor;

/** Records everything that the gateway of a release stores, for {@link ReleasedUsersTest}. */
final class ReleasedUsers {
  private ReleasedUsers() {}

  /** Writes the backup {@code args[0]}, and beside it a token and the member IDs. */
  public static void main(String[] args) throws IOException {
    Path file = Path.of(args[0]);
    try (TestCluster cluster = TestCluster.open();
        EtcdGateway gateway =
            EtcdGateway.open(
                cluster.leader().store(),
                AuthTest.options(GatewayConfig.builder().listen("127.0.0.1:0")).build())) {
      ManagedChannel channel = Served.channel(gateway);
      ClusterBlockingStub members = ClusterGrpc.newBlockingStub(channel);
      String facts =
          "joined=%d\ninvited=%d\ntoken=%s\n"
              .formatted(join(cluster, members), invite(members), addUsers(channel));
      ReplicatedStore store = cluster.leader().store();
      publishClientUrls(cluster.member("d").store());
      store.maintenance().backup(file);
      Files.writeString(file.resolveSibling(file.getFileName() + ".properties"), facts);
      channel.shutdownNow();
    }
  }

  /** Returns a token of "u". */
  private static String addUsers(Channel channel) {
    Login root = Login.enable(channel);
    root.permit(READWRITE, "/shop/", "/shop0");
    root.permit(READ, "/config", "");
    root.permit(WRITE, "/z", "\0");
    root.put("/config");
    root.addUser("Zoë", "old");
    root.auth()
        .userChangePassword(
            AuthUserChangePasswordRequest.newBuilder().setName("Zoë").setPassword("nëw").build());
    root.auth()
        .userAdd(
            AuthUserAddRequest.newBuilder()
                .setName("service")
                .setOptions(UserAddOptions.newBuilder().setNoPassword(true))
                .build());
    root.grant("service", "team");
    return Login.of(channel, "u", "p").token();
  }

  private static long join(TestCluster cluster, ClusterBlockingStub members) {
    Cluster known = cluster.leader().store().cluster();
    long id = add(members, known.members().get(0).address().replaceFirst("^[^.]+", "d"));
    cluster.join("d", options -> options.neverVotes());
    MemberListRequest list = MemberListRequest.newBuilder().setLinearizable(true).build();
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() ->
            members.memberList(list).getMembersList().stream()
                .noneMatch(member -> member.getName().isEmpty()));
    return id;
  }

  /** Leaves a withdrawn invitation and an open one. */
  private static long invite(ClusterBlockingStub members) {
    long id = add(members, "127.0.0.1:1");
    members.memberUpdate(
        MemberUpdateRequest.newBuilder().setID(id).addPeerURLs("http://127.0.0.1:2").build());
    return id;
  }

  private static long add(ClusterBlockingStub members, String address) {
    MemberAddRequest learner =
        MemberAddRequest.newBuilder().addPeerURLs("http://" + address).setIsLearner(true).build();
    return members.memberAdd(learner).getMember().getID();
  }

  /** Does at once what a gateway does ten minutes after a membership change. */
  private static void publishClientUrls(ReplicatedStore store) {
    ScheduledThreadPoolExecutor threads = new ScheduledThreadPoolExecutor(1);
    EtcdIds identity = new EtcdIds(store.cluster().name(), store.cluster().self());
    try (var _ =
        new MemberMetadata(store, identity, Duration.ZERO)
            .follow(
                () -> List.of("http://d:2379", "https://d:2479"),
                new DelayedExecutor(threads, threads))) {
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> store.kv().get(ReservedKeys.of("member/client-urls/d"), o -> o).exists());
    } finally {
      threads.shutdownNow();
    }
  }
}
