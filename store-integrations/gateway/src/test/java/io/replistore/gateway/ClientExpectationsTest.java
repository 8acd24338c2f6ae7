package io.replistore.gateway;

import static io.replistore.gateway.AuthTest.assertRejected;
import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.maintenance.AutoCompaction;
import io.replistore.core.InMemoryStore;
import io.replistore.core.NeedsSockets;
import io.replistore.core.time.ManualTicker;
import io.replistore.gateway.shaded.etcd.ElectionGrpc;
import io.replistore.gateway.shaded.etcd.ElectionPb.CampaignRequest;
import io.replistore.gateway.shaded.etcd.ElectionPb.LeaderKey;
import io.replistore.gateway.shaded.etcd.KVGrpc;
import io.replistore.gateway.shaded.etcd.KvPb.CompactionRequest;
import io.replistore.gateway.shaded.etcd.KvPb.PutRequest;
import io.replistore.gateway.shaded.etcd.KvPb.RangeRequest;
import io.replistore.gateway.shaded.etcd.KvPb.TxnRequest;
import io.replistore.gateway.shaded.etcd.LeaseGrpc;
import io.replistore.gateway.shaded.etcd.LeasePb.LeaseGrantRequest;
import io.replistore.gateway.shaded.etcd.LeasePb.LeaseGrantResponse;
import io.replistore.gateway.shaded.etcd.LeasePb.LeaseKeepAliveRequest;
import io.replistore.gateway.shaded.etcd.LeasePb.LeaseKeepAliveResponse;
import io.replistore.gateway.shaded.etcd.LeasePb.LeaseRevokeRequest;
import io.replistore.gateway.shaded.etcd.LeasePb.LeaseTimeToLiveRequest;
import io.replistore.gateway.shaded.etcd.MaintenanceGrpc;
import io.replistore.gateway.shaded.etcd.MaintenancePb.DowngradeRequest;
import io.replistore.gateway.shaded.etcd.MaintenancePb.DowngradeRequest.DowngradeAction;
import io.replistore.gateway.shaded.etcd.MaintenancePb.StatusRequest;
import io.replistore.gateway.shaded.etcd.MaintenancePb.StatusResponse;
import io.replistore.gateway.shaded.etcd.WatchGrpc;
import io.replistore.gateway.shaded.etcd.WatchPb.WatchCreateRequest;
import io.replistore.gateway.shaded.etcd.WatchPb.WatchProgressRequest;
import io.replistore.gateway.shaded.etcd.WatchPb.WatchRequest;
import io.replistore.gateway.shaded.etcd.WatchPb.WatchResponse;
import io.replistore.gateway.shaded.google.protobuf.ByteString;
import io.replistore.gateway.shaded.grpc.stub.StreamObserver;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Behavior that clients rely on implicitly, and that no recording of requests would show. */
@NeedsSockets
class ClientExpectationsTest {
  private static Received<WatchRequest, WatchResponse> watch(
      Served served, WatchCreateRequest.Builder wanted) {
    Received<WatchRequest, WatchResponse> client = new Received<>(100);
    WatchGrpc.newStub(served.channel())
        .watch(client)
        .onNext(WatchRequest.newBuilder().setCreateRequest(wanted).build());
    client.await(WatchResponse::getCreated);
    return client;
  }

  private static WatchCreateRequest.Builder prefix(String prefix) {
    return WatchCreateRequest.newBuilder()
        .setKey(Served.bytes(prefix))
        .setRangeEnd(Served.bytes(prefix + "\uffff"));
  }

  @Test
  void downgrade_nothingToCancel_succeeds() {
    try (Served served = Served.open()) {
      DowngradeRequest cancel =
          DowngradeRequest.newBuilder().setAction(DowngradeAction.CANCEL).build();
      assertThat(MaintenanceGrpc.newBlockingStub(served.channel()).downgrade(cancel).getVersion())
          .isEqualTo("3.7");
    }
  }

  @Test
  void status_idsSizesAndIndexes_noneIsZero() {
    try (Served served = Served.open()) {
      StatusResponse status =
          MaintenanceGrpc.newBlockingStub(served.channel())
              .status(StatusRequest.getDefaultInstance());
      assertThat(
              List.of(
                  status.getHeader().getClusterId(),
                  status.getHeader().getMemberId(),
                  status.getLeader(),
                  status.getRaftTerm(),
                  status.getDbSize(),
                  status.getDbSizeInUse(),
                  status.getRaftAppliedIndex()))
          .doesNotContain(0L);
      assertThat(status.getRaftIndex()).isGreaterThanOrEqualTo(status.getRaftAppliedIndex());
      // Kubernetes requests progress only from 3.5.13 on, and Patroni parses only numbers.
      assertThat(status.getVersion()).matches("3\\.[6-9]\\.[0-9]+");
    }
  }

  @Test
  void watch_fromAFutureRevision_isCreatedAtTheCurrentOne_andStartsAtTheRequestedOne() {
    try (Served served = Served.open()) {
      var client = watch(served, prefix("k").setStartRevision(4));
      assertThat(client.responses().get(0).getHeader().getRevision()).isEqualTo(1);
      for (int i = 2; i <= 5; i++) {
        served.put("k", "" + i);
      }
      client.await(response -> response.getHeader().getRevision() == 5);
      assertThat(client.responses().stream().flatMap(response -> response.getEventsList().stream()))
          .extracting(event -> event.getKv().getModRevision())
          .containsExactly(4L, 5L);
    }
  }

  @Test
  void watch_fromACompactedRevision_isCanceledWithRevisionZero_andReportsTheCompactRevision() {
    try (Served served = Served.open()) {
      for (int i = 2; i <= 4; i++) {
        served.put("k", "" + i);
      }
      served.store().kv().compact(Revision.of(3));
      WatchResponse last =
          watch(served, prefix("k").setStartRevision(2)).await(WatchResponse::getCanceled);
      assertThat(last.getCompactRevision()).isEqualTo(3);
      assertThat(last.getHeader().getRevision()).isZero();
    }
  }

  @Test
  void watch_txn_arrivesInOneResponse_withPreviousValues() {
    try (Served served = Served.open()) {
      served.put("k/a", "old");
      var client = watch(served, prefix("k/").setPrevKv(true));
      TxnRequest.Builder both = TxnRequest.newBuilder();
      for (String key : List.of("k/a", "k/b")) {
        both.addSuccessBuilder()
            .setRequestPut(
                PutRequest.newBuilder().setKey(Served.bytes(key)).setValue(Served.bytes("new")));
      }
      KVGrpc.newBlockingStub(served.channel()).txn(both.build());

      WatchResponse response = client.await(one -> one.getEventsCount() > 0);
      assertThat(response.getEventsList()).hasSize(2);
      assertThat(response.getEvents(0).getPrevKv().getValue()).isEqualTo(Served.bytes("old"));
      assertThat(response.getEvents(1).hasPrevKv()).isFalse();
    }
  }

  @Test
  void watch_progressRequested_withoutEvents_reportsTheNewestRevision() {
    try (Served served = Served.open()) {
      Received<WatchRequest, WatchResponse> client = new Received<>(100);
      StreamObserver<WatchRequest> stream = WatchGrpc.newStub(served.channel()).watch(client);
      stream.onNext(WatchRequest.newBuilder().setCreateRequest(prefix("k")).build());
      client.await(WatchResponse::getCreated);
      served.put("other", "1");
      stream.onNext(
          WatchRequest.newBuilder()
              .setProgressRequest(WatchProgressRequest.getDefaultInstance())
              .build());
      client.await(response -> !response.getCreated() && response.getHeader().getRevision() == 2);
    }
  }

  @Test
  void put_keyOfHighestBytes_isAllowed() {
    String key = "\u00ff".repeat(31);
    ByteString bytes = ByteString.copyFrom(key, StandardCharsets.ISO_8859_1);
    try (Served served = Served.open()) {
      KVGrpc.KVBlockingStub kv = KVGrpc.newBlockingStub(served.channel());
      kv.put(PutRequest.newBuilder().setKey(bytes).build());

      assertThat(kv.range(RangeRequest.newBuilder().setKey(bytes).build()).getCount()).isOne();
    }
  }

  @Test
  void range_negativeRevisionBound_isBelowEveryRevision() {
    try (Served served = Served.open()) {
      served.put("k", "1");
      KVGrpc.KVBlockingStub kv = KVGrpc.newBlockingStub(served.channel());
      RangeRequest key = RangeRequest.newBuilder().setKey(Served.bytes("k")).build();
      assertThat(kv.range(key.toBuilder().setMinModRevision(-1).build()).getKvsCount()).isOne();
      assertThat(kv.range(key.toBuilder().setMaxModRevision(-1).build()).getKvsCount()).isZero();
      assertThat(kv.range(key.toBuilder().setMaxCreateRevision(-1).build()).getKvsCount()).isZero();
    }
  }

  @Test
  void highestRevision_isAFutureRevision() {
    try (Served served = Served.open()) {
      KVGrpc.KVBlockingStub kv = KVGrpc.newBlockingStub(served.channel());
      RangeRequest.Builder range =
          RangeRequest.newBuilder().setKey(Served.bytes("k")).setRevision(Long.MAX_VALUE);
      TxnRequest.Builder txn = TxnRequest.newBuilder();
      txn.addSuccessBuilder().setRequestRange(range);
      CompactionRequest compaction =
          CompactionRequest.newBuilder().setRevision(Long.MAX_VALUE).build();
      String rejection = "OUT_OF_RANGE: etcdserver: mvcc: required revision is a future revision";
      assertRejected(() -> kv.range(range.build()), rejection);
      assertRejected(() -> kv.txn(txn.build()), rejection);
      assertRejected(() -> kv.compact(compaction), rejection);
    }
  }

  @ParameterizedTest
  @CsvSource({
    // result, target, whether it holds for an existing key, and for a missing one
    "9, 0, true, true",
    "9, 3, true, false",
    "0, 9, true, true",
    "1, 9, false, false",
    "3, 9, false, false"
  })
  void txn_compareOfUnknownKind_evaluatesAsInEtcd(
      int result, int target, boolean ifThere, boolean ifNot) {
    try (Served served = Served.open()) {
      served.put("k", "1");
      for (String key : List.of("k", "other")) {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        txn.addCompareBuilder()
            .setKey(Served.bytes(key))
            .setResultValue(result)
            .setTargetValue(target)
            .setVersion(7);
        assertThat(KVGrpc.newBlockingStub(served.channel()).txn(txn.build()).getSucceeded())
            .isEqualTo(key.equals("k") ? ifThere : ifNot);
      }
    }
  }

  @Test
  void lease_ttlBelowEtcdsMinimum_isRaised() {
    try (Served served = Served.open()) {
      LeaseGrantRequest shortest = LeaseGrantRequest.newBuilder().setTTL(1).build();
      assertThat(LeaseGrpc.newBlockingStub(served.channel()).leaseGrant(shortest).getTTL())
          .isEqualTo(2);
    }
  }

  @Test
  void lease_inItsLastSecond_reportsZeroTtl() {
    ManualTicker time = new ManualTicker();
    try (Served served = Served.open(InMemoryStore.create(o -> o.ticker(time)), o -> o)) {
      var leases = LeaseGrpc.newBlockingStub(served.channel());
      long lease = leases.leaseGrant(LeaseGrantRequest.newBuilder().setTTL(7).build()).getID();
      time.advance(Duration.ofMillis(6500));
      var left = leases.leaseTimeToLive(LeaseTimeToLiveRequest.newBuilder().setID(lease).build());
      assertThat(left.getTTL()).isZero();
      assertThat(left.getGrantedTTL()).isEqualTo(7);
    }
  }

  @Test
  void lease_grantedAsRequested_thenRevoked_cannotBeKeptAlive() {
    try (Served served = Served.open()) {
      var leases = LeaseGrpc.newBlockingStub(served.channel());
      LeaseGrantResponse lease =
          leases.leaseGrant(LeaseGrantRequest.newBuilder().setTTL(7).build());
      assertThat(lease.getTTL()).isEqualTo(7);
      LeaseTimeToLiveRequest left =
          LeaseTimeToLiveRequest.newBuilder().setID(lease.getID()).build();
      assertThat(leases.leaseTimeToLive(left).getGrantedTTL()).isEqualTo(7);

      Received<LeaseKeepAliveRequest, LeaseKeepAliveResponse> client = new Received<>(10);
      var stream = LeaseGrpc.newStub(served.channel()).leaseKeepAlive(client);
      var once = LeaseKeepAliveRequest.newBuilder().setID(lease.getID()).build();
      stream.onNext(once);
      assertThat(client.await(response -> true).getTTL()).isEqualTo(7);
      leases.leaseRevoke(LeaseRevokeRequest.newBuilder().setID(lease.getID()).build());
      stream.onNext(once);
      client.await(response -> response.getTTL() == 0);
    }
  }

  @Test
  void campaign_againWithTheSameLease_keepsTheKey_changesTheValue() {
    try (Served served = Served.open()) {
      var client = ElectionGrpc.newBlockingStub(served.channel());
      long lease =
          LeaseGrpc.newBlockingStub(served.channel())
              .leaseGrant(LeaseGrantRequest.newBuilder().setTTL(60).build())
              .getID();
      CampaignRequest.Builder campaign =
          CampaignRequest.newBuilder().setName(Served.bytes("e")).setLease(lease);
      LeaderKey first = client.campaign(campaign.setValue(Served.bytes("a")).build()).getLeader();
      LeaderKey second = client.campaign(campaign.setValue(Served.bytes("b")).build()).getLeader();
      assertThat(second).isEqualTo(first);
      assertThat(served.store().kv().get(first.getKey().toStringUtf8()).utf8()).isEqualTo("b");
    }
  }

  @Test
  void fullStore_rejectsWithEtcdsText_andAcceptsPutsAfterTheUsualRemedy() throws Exception {
    StoreLimits limits = StoreLimits.builder().quotaBytes(64 << 10).build();
    try (Served served =
        Served.open(
            InMemoryStore.create(
                store -> store.limits(limits).autoCompaction(AutoCompaction.off())),
            options -> options)) {
      String put = "{\"key\":\"aw==\",\"value\":\"" + "AAAA".repeat(8 << 10) + "\"}";
      String rejected = "";
      for (int i = 0; i < 10 && rejected.isEmpty(); i++) {
        var response = served.post("/v3/kv/put", put);
        rejected = response.statusCode() == 200 ? "" : response.body();
      }
      assertThat(rejected).contains("etcdserver: mvcc: database space exceeded");
      assertThat(served.post("/v3/maintenance/alarm", "{}").body())
          .contains("\"alarm\":\"NOSPACE\"");

      String revision = "" + served.store().status().revision().value();
      served.post("/v3/kv/compaction", "{\"revision\":" + revision + ",\"physical\":true}");
      served.post("/v3/maintenance/defragment", "{}");
      String disarm = "{\"action\":\"DEACTIVATE\",\"alarm\":\"NOSPACE\"}";
      assertThat(served.post("/v3/maintenance/alarm", disarm).body()).contains("NOSPACE");
      assertThat(served.post("/v3/maintenance/alarm", "{}").body()).doesNotContain("NOSPACE");
      served.put("k", "small");
    }
  }

  @Test
  void json_hashSnapshotAndDefragment_asScriptsReadThem() throws Exception {
    try (Served served = Served.open()) {
      served.put("k", "1");
      assertThat(served.post("/v3/maintenance/hashkv", "{}").body())
          .contains("\"compact_revision\"");
      assertThat(served.post("/v3/maintenance/snapshot", "{}").body())
          .contains("\"result\":{\"blob\":\"");
      assertThat(served.post("/v3/maintenance/defragment", "{}").body()).isEqualTo("{}");
    }
  }
}
