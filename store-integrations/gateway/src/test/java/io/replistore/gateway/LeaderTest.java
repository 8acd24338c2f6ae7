package io.replistore.gateway;

import static io.replistore.gateway.AuthTest.assertRejected;
import static io.replistore.gateway.shaded.etcd.HealthPb.HealthCheckResponse.ServingStatus.NOT_SERVING;
import static io.replistore.gateway.shaded.etcd.HealthPb.HealthCheckResponse.ServingStatus.SERVING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.Header;
import io.replistore.api.cluster.MemberId;
import io.replistore.core.NeedsSockets;
import io.replistore.gateway.shaded.etcd.HealthGrpc;
import io.replistore.gateway.shaded.etcd.HealthPb.HealthCheckRequest;
import io.replistore.gateway.shaded.etcd.HealthPb.HealthCheckResponse;
import io.replistore.gateway.shaded.etcd.HealthPb.HealthCheckResponse.ServingStatus;
import io.replistore.gateway.shaded.etcd.KVGrpc;
import io.replistore.gateway.shaded.etcd.KvPb.RangeRequest;
import io.replistore.gateway.shaded.etcd.MaintenanceGrpc;
import io.replistore.gateway.shaded.etcd.MaintenancePb.MoveLeaderRequest;
import io.replistore.gateway.shaded.etcd.WatchPb.WatchRequest;
import io.replistore.gateway.shaded.etcd.WatchPb.WatchResponse;
import io.replistore.gateway.shaded.grpc.Channel;
import io.replistore.gateway.shaded.grpc.ClientInterceptors;
import io.replistore.gateway.shaded.grpc.Metadata;
import io.replistore.gateway.shaded.grpc.stub.MetadataUtils;
import io.replistore.gateway.translate.EtcdIds;
import io.replistore.raft.testing.TestCluster;
import io.replistore.raft.testing.TestMember;
import java.net.http.HttpResponse;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** What clients see when there is no leader, or leadership is transferred. */
@NeedsSockets
class LeaderTest {
  private static final String NO_LEADER = "UNAVAILABLE: etcdserver: no leader";
  private static final RangeRequest LOCAL =
      RangeRequest.newBuilder().setKey(Served.bytes("k")).setSerializable(true).build();

  /** Its members start no elections by themselves, so the leader is stable. */
  private static TestCluster stableCluster() {
    return TestCluster.open(o -> o.config(c -> c.electionTimeout(Duration.ofMinutes(1))));
  }

  private static Served served(TestMember member, Duration requestTimeout) {
    GatewayLimits limits = GatewayLimits.DEFAULT.withRequestTimeout(requestTimeout);
    Served served = Served.open(member.store(), options -> options.limits(limits));
    await().ignoreExceptions().untilAsserted(() -> served.put("k", "first"));
    return served;
  }

  private static Channel requiringLeader(Served served) {
    Metadata headers = new Metadata();
    headers.put(Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER), "true");
    return ClientInterceptors.intercept(
        served.channel(), MetadataUtils.newAttachHeadersInterceptor(headers));
  }

  private static Received<WatchRequest, WatchResponse> watch(Channel channel) {
    Received<WatchRequest, WatchResponse> client = GreedyClientTest.watch(channel);
    await().until(() -> client.end().isDone() || !client.responses().isEmpty());
    return client;
  }

  private static void assertEndsForNoLeader(Received<?, ?> stream) {
    await().until(stream.end()::isDone);
    assertThatThrownBy(stream.end()::join).hasRootCauseMessage(NO_LEADER);
  }

  @Test
  void hasleader_memberIsPartitioned_streamsEndAndCallsAreRejected_othersResume() throws Exception {
    try (TestCluster cluster = TestCluster.open()) {
      TestMember member = cluster.followers().get(0);
      try (Served served = served(member, Duration.ofMinutes(1))) {
        Channel needy = requiringLeader(served);
        var ended = await().until(() -> watch(needy), opened -> !opened.end().isDone());
        var patient = watch(served.channel());

        cluster.network().isolate(member);
        assertEndsForNoLeader(ended);
        assertEndsForNoLeader(watch(needy));
        assertRejected(() -> KVGrpc.newBlockingStub(needy).range(LOCAL), NO_LEADER);
        assertThat(KVGrpc.newBlockingStub(served.channel()).range(LOCAL).getCount()).isOne();
        String local = "{\"key\":\"aw==\",\"serializable\":true}";
        HttpResponse<String> json =
            served.post("/v3/kv/range", local, "Grpc-Metadata-hasleader", "true");
        assertThat(json.statusCode()).isEqualTo(503);
        assertThat(json.body()).contains("etcdserver: no leader");

        cluster.network().heal();
        cluster.leader().store().kv().put("k", "second");
        patient.await(response -> response.getEventsCount() == 1);
        await().until(() -> !watch(needy).end().isDone());
      }
    }
  }

  private static ServingStatus check(Served served) {
    return HealthGrpc.newBlockingStub(served.channel())
        .check(HealthCheckRequest.getDefaultInstance())
        .getStatus();
  }

  private static void awaitHealth(
      ServingStatus wanted, Served served, Received<?, HealthCheckResponse> stream) {
    await().until(() -> check(served) == wanted);
    await()
        .untilAsserted(() ->
            assertThat(stream.responses().stream().map(HealthCheckResponse::getStatus))
                .endsWith(wanted));
  }

  @Test
  void health_memberIsPartitioned_isNotServing_untilItIsBack() {
    try (TestCluster cluster = TestCluster.open()) {
      TestMember member = cluster.followers().get(0);
      try (Served served = served(member, Duration.ofMinutes(1))) {
        Received<HealthCheckRequest, HealthCheckResponse> stream = new Received<>(100);
        HealthGrpc.newStub(served.channel()).watch(HealthCheckRequest.getDefaultInstance(), stream);
        awaitHealth(SERVING, served, stream);
        cluster.network().isolate(member);
        awaitHealth(NOT_SERVING, served, stream);
        cluster.network().heal();
        awaitHealth(SERVING, served, stream);
      }
    }
  }

  @Test
  void put_leaderReceivesNoMessages_timesOut() {
    try (TestCluster cluster = stableCluster()) {
      TestMember leader = cluster.leader();
      try (Served served = served(leader, Duration.ofMillis(500))) {
        cluster.followers().forEach(TestMember::pause);
        assertRejected(() -> served.put("k", "late"), "UNAVAILABLE: etcdserver: request timed out");
        cluster.members().stream().filter(TestMember::isPaused).forEach(TestMember::resume);
      }
    }
  }

  private static void moveLeader(Served served, String name) {
    var cluster = served.store().cluster();
    long id = new EtcdIds(cluster.name(), cluster.self()).id(MemberId.of(name));
    MaintenanceGrpc.newBlockingStub(served.channel())
        .moveLeader(MoveLeaderRequest.newBuilder().setTargetID(id).build());
  }

  @Test
  void moveLeader_atLeaderOrFollower_targetLeads_unlessItIsNoMember() {
    try (TestCluster cluster = stableCluster()) {
      TestMember first = cluster.leader();
      try (Served served = served(first, Duration.ofMinutes(1))) {
        for (TestMember target : cluster.followers()) {
          moveLeader(served, target.name());
          assertThat(served.store().cluster().leader()).contains(MemberId.of(target.name()));
        }
        assertRejected(
            () -> moveLeader(served, "stranger"),
            "FAILED_PRECONDITION: etcdserver: bad leader transferee");
      }
    }
  }

  @Test
  void watch_afterAnElection_reportsTheNewTerm() {
    try (TestCluster cluster = stableCluster()) {
      TestMember member = cluster.followers().get(0);
      try (Served served = served(member, Duration.ofMinutes(1))) {
        Received<WatchRequest, WatchResponse> client = watch(served.channel());
        served.put("k", "before");
        long before = client.await(r -> r.getEventsCount() > 0).getHeader().getRaftTerm();

        member.store().cluster().transferLeadership(member.store().cluster().self());
        Header put = member.store().kv().put("k", "after").header();

        WatchResponse event =
            client.await(r -> r.getHeader().getRevision() == put.revision().value());
        assertThat(event.getHeader().getRaftTerm())
            .isEqualTo(put.term().value())
            .isGreaterThan(before);
      }
    }
  }
}
