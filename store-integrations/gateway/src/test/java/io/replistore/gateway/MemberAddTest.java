package io.replistore.gateway;

import static io.replistore.gateway.AuthTest.assertRejected;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Cluster;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberId;
import io.replistore.core.NeedsSockets;
import io.replistore.core.internal.recipes.Proxies;
import io.replistore.gateway.shaded.etcd.ClusterGrpc;
import io.replistore.gateway.shaded.etcd.ClusterGrpc.ClusterBlockingStub;
import io.replistore.gateway.shaded.etcd.ClusterPb;
import io.replistore.gateway.shaded.etcd.ClusterPb.MemberAddRequest;
import io.replistore.gateway.shaded.etcd.ClusterPb.MemberListRequest;
import io.replistore.gateway.shaded.etcd.ClusterPb.MemberPromoteRequest;
import io.replistore.gateway.shaded.etcd.ClusterPb.MemberRemoveRequest;
import io.replistore.gateway.shaded.etcd.ClusterPb.MemberUpdateRequest;
import io.replistore.gateway.shaded.etcd.MaintenanceGrpc;
import io.replistore.gateway.shaded.etcd.MaintenancePb.StatusRequest;
import io.replistore.gateway.shaded.etcd.MaintenancePb.StatusResponse;
import io.replistore.gateway.shaded.grpc.ManagedChannel;
import io.replistore.raft.testing.TestCluster;
import io.replistore.raft.testing.TestMember;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Members that are added by their address, before they run. */
@NeedsSockets
class MemberAddTest {
  private static MemberAddRequest at(String address) {
    return MemberAddRequest.newBuilder().addPeerURLs("http://" + address).build();
  }

  private static List<Member> members(TestCluster cluster) {
    return cluster.leader().store().cluster().members();
  }

  @Test
  void learnerThatHasNotStarted_cannotBePromoted() {
    try (TestCluster cluster = TestCluster.open();
        EtcdGateway gateway =
            EtcdGateway.open(
                cluster.leader().store(), GatewayConfig.builder().listen("127.0.0.1:0").build())) {
      ManagedChannel channel = Served.channel(gateway);
      ClusterBlockingStub client = ClusterGrpc.newBlockingStub(channel);
      long id =
          client
              .memberAdd(at("127.0.0.1:1").toBuilder().setIsLearner(true).build())
              .getMember()
              .getID();
      assertRejected(
          () -> client.memberPromote(MemberPromoteRequest.newBuilder().setID(id).build()),
          "FAILED_PRECONDITION: etcdserver: can only promote a learner member which is in sync with"
              + " leader");
      channel.shutdownNow();
    }
  }

  @Test
  void add_wrapperHidesAReadOnlyView_isRejected() {
    try (TestCluster cluster = TestCluster.open()) {
      ReplicatedStore view = cluster.leader().store().readOnly();
      Cluster hidden =
          Proxies.of(
              Cluster.class,
              view.cluster(),
              (method, args) -> Proxies.call(view.cluster(), method, args));
      ReplicatedStore wrapper =
          Proxies.of(
              ReplicatedStore.class,
              view,
              (method, args) ->
                  method.getName().equals("cluster") ? hidden : Proxies.call(view, method, args));
      try (EtcdGateway gateway =
          EtcdGateway.open(wrapper, GatewayConfig.builder().listen("127.0.0.1:0").build())) {
        assertRejected(
            () -> add(gateway, "127.0.0.1:1"), "PERMISSION_DENIED: etcdserver: permission denied");
      }
    }
  }

  private static EtcdGateway gateway(TestMember member) {
    return EtcdGateway.open(member.store(), GatewayConfig.builder().listen("127.0.0.1:0").build());
  }

  private static Optional<ClusterPb.Member> listed(ManagedChannel channel, String name) {
    return ClusterGrpc.newBlockingStub(channel)
        .memberList(MemberListRequest.newBuilder().setLinearizable(true).build())
        .getMembersList()
        .stream()
        .filter(member -> member.getName().equals(name))
        .findFirst();
  }

  private static long add(EtcdGateway gateway, String address) {
    ManagedChannel channel = Served.channel(gateway);
    try {
      MemberAddRequest learner = at(address).toBuilder().setIsLearner(true).build();
      return ClusterGrpc.newBlockingStub(channel).memberAdd(learner).getMember().getID();
    } finally {
      channel.shutdownNow();
    }
  }

  @Test
  void added_keepsItsId_onAllGateways_alsoAfterARestart() {
    try (TestCluster cluster = TestCluster.open()) {
      long id;
      try (EtcdGateway requested = gateway(cluster.leader())) {
        id = add(requested, members(cluster).get(0).address().replaceFirst("^[^.]+", "d"));
      }
      try (EtcdGateway first = gateway(cluster.leader());
          EtcdGateway second = gateway(cluster.followers().get(0))) {
        ManagedChannel here = Served.channel(first);
        ManagedChannel there = Served.channel(second);
        cluster.join("d", options -> options.neverVotes());
        await().until(() -> listed(there, "d").isPresent());
        assertThat(listed(there, "d")).map(ClusterPb.Member::getID).contains(id);
        assertThat(listed(here, "d")).map(ClusterPb.Member::getID).contains(id);
        try (EtcdGateway own = gateway(cluster.member("d"))) {
          ManagedChannel channel = Served.channel(own);
          await().until(() -> status(channel).getHeader().getMemberId() == id);
          channel.shutdownNow();
        }

        remove(there, id);
        assertThat(listed(here, "d")).isEmpty();
        here.shutdownNow();
        there.shutdownNow();
      }
    }
  }

  @Test
  void added_canBeRemovedBeforeItStarts_onAnyGateway() {
    try (TestCluster cluster = TestCluster.open();
        EtcdGateway first = gateway(cluster.leader());
        EtcdGateway second = gateway(cluster.followers().get(0))) {
      long id = add(first, "127.0.0.1:1");
      ManagedChannel there = Served.channel(second);
      assertThat(listed(there, "")).map(ClusterPb.Member::getID).contains(id);
      remove(there, id);
      assertThat(listed(there, "")).isEmpty();
      there.shutdownNow();
    }
  }

  @Test
  void added_atAWrongAddress_canBeCorrectedBeforeItStarts() {
    try (TestCluster cluster = TestCluster.open();
        EtcdGateway gateway = gateway(cluster.leader())) {
      String behindTheName = members(cluster).get(0).address().replaceFirst("^[^.]+", "");
      long id = add(gateway, "wrong" + behindTheName);
      ManagedChannel channel = Served.channel(gateway);
      MemberUpdateRequest right =
          MemberUpdateRequest.newBuilder()
              .setID(id)
              .addPeerURLs("http://d" + behindTheName)
              .build();
      ClusterBlockingStub client = ClusterGrpc.newBlockingStub(channel);
      assertThat(client.memberUpdate(right).getMembersList())
          .anyMatch(member -> member.getPeerURLsList().equals(right.getPeerURLsList()));

      cluster.join("d", options -> options.neverVotes());
      await().until(() -> listed(channel, "d").isPresent());
      assertThat(listed(channel, "d")).map(ClusterPb.Member::getID).contains(id);
      channel.shutdownNow();
    }
  }

  @Test
  void added_aRemovedMemberStillRuns_doesNotTakeItsPlace() {
    try (TestCluster cluster = TestCluster.open();
        EtcdGateway gateway = gateway(cluster.leader())) {
      String behindTheName = members(cluster).get(0).address().replaceFirst("^[^.]+", "");
      ManagedChannel channel = Served.channel(gateway);
      long id = add(gateway, "d" + behindTheName);
      cluster.join("d", options -> options.neverVotes());
      await().until(() -> listed(channel, "d").isPresent());
      remove(channel, id);
      await().until(() -> !waiting(cluster).isEmpty());

      add(gateway, "e" + behindTheName);
      cluster.join("e", options -> options.neverVotes());

      await().until(() -> listed(channel, "e").isPresent());
      assertThat(listed(channel, "d")).isEmpty();
      channel.shutdownNow();
    }
  }

  @Test
  void added_anotherInstanceAskedToJoinAndStopped_doesNotTakeItsPlace() {
    try (TestCluster cluster = TestCluster.open(o -> o.size(1));
        EtcdGateway gateway = gateway(cluster.leader())) {
      String behindTheName = members(cluster).get(0).address().replaceFirst("^[^.]+", "");
      ManagedChannel channel = Served.channel(gateway);
      long id = add(gateway, "d" + behindTheName);
      TestMember stranger = cluster.join("x", options -> options.neverVotes());
      await().until(() -> !waiting(cluster).isEmpty());
      stranger.kill();
      await().until(() -> waiting(cluster).isEmpty());
      assertThat(listed(channel, "x")).isEmpty();

      cluster.join("d", options -> options.neverVotes());

      await().until(() -> listed(channel, "d").isPresent());
      assertThat(listed(channel, "d")).map(ClusterPb.Member::getID).contains(id);
      assertThat(members(cluster)).hasSize(2);
      channel.shutdownNow();
    }
  }

  private static List<MemberId> waiting(TestCluster cluster) {
    return cluster.leader().store().cluster().membership().autopilotStatus().waiting();
  }

  private static void remove(ManagedChannel channel, long id) {
    ClusterGrpc.newBlockingStub(channel)
        .memberRemove(MemberRemoveRequest.newBuilder().setID(id).build());
  }

  private static StatusResponse status(ManagedChannel channel) {
    return MaintenanceGrpc.newBlockingStub(channel).status(StatusRequest.getDefaultInstance());
  }

  @Test
  void added_votesOnceStarted_andBlocksTheNextAddUntilThen() {
    try (TestCluster cluster = TestCluster.open();
        EtcdGateway gateway =
            EtcdGateway.open(
                cluster.leader().store(), GatewayConfig.builder().listen("127.0.0.1:0").build())) {
      String behindTheName = members(cluster).get(0).address().replaceFirst("^[^.]+", "");
      ManagedChannel channel = Served.channel(gateway);
      ClusterBlockingStub client = ClusterGrpc.newBlockingStub(channel);
      assertThat(client.memberAdd(at("d" + behindTheName)).getMembersList()).hasSize(4);
      assertRejected(
          () -> client.memberAdd(at("e" + behindTheName)),
          "FAILED_PRECONDITION: etcdserver: re-configuration failed due to not enough started"
              + " members");

      cluster.join("d", options -> options.neverVotes());
      await().until(() -> members(cluster).stream().filter(Member::voter).count() == 4);
      assertThat(client.memberAdd(at("e" + behindTheName)).getMembersList()).hasSize(5);
      channel.shutdownNow();
    }
  }

  @Test
  void add_containerNameAndAnotherAddress_takesTheFirst() {
    try (TestCluster cluster = TestCluster.open(o -> o.size(1));
        EtcdGateway gateway =
            EtcdGateway.open(
                cluster.leader().store(), GatewayConfig.builder().listen("127.0.0.1:0").build())) {
      ManagedChannel channel = Served.channel(gateway);
      MemberAddRequest learner =
          at("etcd_2:2380").toBuilder()
              .addPeerURLs("http://10.0.0.2:2380")
              .setIsLearner(true)
              .build();
      assertThat(
              ClusterGrpc.newBlockingStub(channel).memberAdd(learner).getMember().getPeerURLsList())
          .containsExactly("http://etcd_2:2380");
      channel.shutdownNow();
    }
  }
}
