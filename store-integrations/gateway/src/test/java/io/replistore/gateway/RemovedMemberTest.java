package io.replistore.gateway;

import static io.replistore.gateway.AuthTest.assertRejected;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Cluster;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberId;
import io.replistore.core.NeedsSockets;
import io.replistore.core.internal.recipes.Proxies;
import io.replistore.gateway.shaded.etcd.ClusterGrpc;
import io.replistore.gateway.shaded.etcd.ClusterPb.MemberRemoveRequest;
import io.replistore.gateway.shaded.etcd.KVGrpc;
import io.replistore.gateway.shaded.etcd.KvPb.RangeRequest;
import io.replistore.gateway.shaded.grpc.ManagedChannel;
import io.replistore.gateway.translate.EtcdIds;
import io.replistore.raft.testing.TestCluster;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The errors that clients get after the application has removed a member. */
@NeedsSockets
class RemovedMemberTest {
  private static void remove(TestCluster cluster, MemberId member) {
    List<Member> _ = cluster.leader().store().cluster().membership().remove(member);
  }

  @Test
  void gatewaysOwnMember_clientsResumeElsewhere() {
    try (TestCluster cluster = TestCluster.open()) {
      ReplicatedStore store = cluster.followers().get(0).store();
      try (EtcdGateway gateway =
          EtcdGateway.open(store, GatewayConfig.builder().listen("127.0.0.1:0").build())) {
        ManagedChannel channel = Served.channel(gateway);
        remove(cluster, store.cluster().self());
        await().until(() -> store.status().failure().isPresent());

        RangeRequest range = RangeRequest.newBuilder().setKey(Served.bytes("k")).build();
        assertRejected(
            () -> KVGrpc.newBlockingStub(channel).range(range),
            "UNAVAILABLE: etcdserver: server stopped");
        channel.shutdownNow();
      }
    }
  }

  @Test
  void memberNamedInTheRequest_isNotFound() {
    try (TestCluster cluster = TestCluster.open()) {
      ReplicatedStore store = cluster.leader().store();
      MemberId removed = MemberId.of(cluster.followers().get(0).name());
      ReplicatedStore late = withFrozenMembers(store);
      remove(cluster, removed);
      try (EtcdGateway gateway =
          EtcdGateway.open(
              store,
              GatewayConfig.builder()
                  .listen("127.0.0.1:0")
                  .viewFor((all, shown) -> late)
                  .build())) {
        ManagedChannel channel = Served.channel(gateway);
        long id = new EtcdIds(store.cluster().name(), store.cluster().self()).id(removed);
        assertRejected(
            () ->
                ClusterGrpc.newBlockingStub(channel)
                    .memberRemove(MemberRemoveRequest.newBuilder().setID(id).build()),
            "NOT_FOUND: etcdserver: member not found");
        channel.shutdownNow();
      }
    }
  }

  /** Wraps the store so that it keeps reporting the current members after a removal. */
  private static ReplicatedStore withFrozenMembers(ReplicatedStore store) {
    List<Member> members = store.cluster().members();
    Cluster late =
        Proxies.of(
            Cluster.class,
            store.cluster(),
            (method, args) ->
                method.getName().equals("members")
                    ? members
                    : Proxies.call(store.cluster(), method, args));
    return Proxies.of(
        ReplicatedStore.class,
        store,
        (method, args) ->
            method.getName().equals("cluster") ? late : Proxies.call(store, method, args));
  }
}
