package io.replistore.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.core.LoopbackPorts;
import io.replistore.core.NeedsSockets;
import io.replistore.gateway.shaded.etcd.KVGrpc;
import io.replistore.gateway.shaded.etcd.KvPb.RangeRequest;
import io.replistore.gateway.shaded.etcd.LockGrpc;
import io.replistore.gateway.shaded.etcd.LockPb.LockRequest;
import io.replistore.gateway.shaded.etcd.WatchGrpc;
import io.replistore.gateway.shaded.etcd.WatchPb.WatchCreateRequest;
import io.replistore.gateway.shaded.etcd.WatchPb.WatchRequest;
import io.replistore.gateway.shaded.etcd.WatchPb.WatchResponse;
import io.replistore.gateway.translate.ReservedKeys;
import io.replistore.raft.RaftStore;
import io.replistore.raft.RaftStoreConfig;
import java.nio.file.Path;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The metrics that etcd dashboards query. */
class MetricsTest {
  private static final String WATCH =
      "grpc_method=\"Watch\",grpc_service=\"etcdserverpb.Watch\",grpc_type=\"bidi_stream\"}";
  private static final String PUT =
      "grpc_method=\"Put\",grpc_service=\"etcdserverpb.KV\",grpc_type=\"unary\"}";

  private static OptionalDouble value(Served served, String series) throws Exception {
    return served
        .get("/metrics")
        .body()
        .lines()
        .filter(line -> line.startsWith(series + " "))
        .mapToDouble(line -> Double.parseDouble(line.substring(series.length() + 1)))
        .findFirst();
  }

  @Test
  void page_etcdDashboard_findsItsMetrics() throws Exception {
    requireAll(
        "etcd_server_has_leader",
        "etcd_server_leader_changes_seen_total",
        "etcd_server_proposals_committed_total",
        "etcd_server_proposals_applied_total",
        "etcd_server_proposals_pending",
        "etcd_server_proposals_failed_total",
        "etcd_mvcc_db_total_size_in_bytes",
        "etcd_mvcc_db_total_size_in_use_in_bytes",
        "etcd_server_quota_backend_bytes",
        "etcd_server_slow_apply_total",
        "etcd_server_read_indexes_failed_total",
        "etcd_mvcc_range_total",
        "etcd_mvcc_txn_total",
        "etcd_disk_wal_fsync_duration_seconds_bucket{le=\"+Inf\"}",
        "etcd_disk_backend_commit_duration_seconds_bucket{le=\"+Inf\"}",
        "etcd_network_client_grpc_received_bytes_total",
        "etcd_network_client_grpc_sent_bytes_total",
        "etcd_network_peer_received_bytes_total",
        "etcd_network_peer_sent_bytes_total",
        "grpc_server_started_total{" + WATCH,
        "grpc_server_handled_total{grpc_code=\"OK\"," + WATCH,
        "grpc_server_handling_seconds_count{" + WATCH,
        "process_cpu_seconds_total",
        "process_start_time_seconds");
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void page_onLinux_reportsMemoryAndFiles() throws Exception {
    requireAll("process_resident_memory_bytes", "process_open_fds", "process_max_fds");
  }

  private static void requireAll(String... series) throws Exception {
    try (Served served = Served.open()) {
      for (String one : series) {
        assertThat(value(served, one)).as(one).isPresent();
      }
    }
  }

  @Test
  void calls_areCountedWhenTheyBeginAndEnd() throws Exception {
    try (Served served = Served.open()) {
      served.put("k", "v");
      assertThat(value(served, "grpc_server_started_total{" + PUT)).hasValue(1);
      assertThat(value(served, "grpc_server_handled_total{grpc_code=\"OK\"," + PUT)).hasValue(1);

      assertThatThrownBy(() -> served.put("", "v")).hasMessageContaining("key is not provided");
      String rejected = "grpc_server_handled_total{grpc_code=\"InvalidArgument\"," + PUT;
      assertThat(value(served, rejected)).hasValue(1);
    }
  }

  @Test
  void rejectedLock_isCountedWithTheCodeThatTheClientGets() throws Exception {
    try (Served served = Served.open()) {
      LockRequest lock = LockRequest.newBuilder().setName(Served.bytes("l")).setLease(7).build();
      assertThatThrownBy(() -> LockGrpc.newBlockingStub(served.channel()).lock(lock))
          .hasMessageStartingWith("UNKNOWN");
      String rejected =
          "grpc_server_handled_total{grpc_code=\"Unknown\","
              + "grpc_method=\"Lock\",grpc_service=\"v3lockpb.Lock\",grpc_type=\"unary\"}";
      assertThat(value(served, rejected)).hasValue(1);
    }
  }

  @Test
  void writes_areCountedWhenTheyAreApplied() throws Exception {
    try (Served served = Served.open()) {
      double before = value(served, "etcd_mvcc_put_total").orElseThrow();
      served.put("k", "v");
      assertThat(value(served, "etcd_mvcc_put_total")).hasValue(before + 1);

      assertThat(value(served, "etcd_mvcc_delete_total")).hasValue(0);
      served.store().kv().delete("k");
      assertThat(value(served, "etcd_mvcc_delete_total")).hasValue(1);
    }
  }

  @Test
  void calls_areMeasuredWhenTheyEnd() throws Exception {
    try (Served served = Served.open()) {
      String time = "grpc_server_handling_seconds";
      String all = time + "_bucket{" + PUT.replace("}", ",le=\"+Inf\"}");
      assertThat(value(served, all)).hasValue(0);

      served.put("k", "v");

      assertThat(value(served, all)).hasValue(1);
      assertThat(value(served, all.replace("+Inf", "10"))).isPresent();
      assertThat(value(served, time + "_count{" + PUT)).hasValue(1);
      assertThat(value(served, time + "_sum{" + PUT).orElse(0)).isPositive();
    }
  }

  @Test
  void stream_clientDisconnects_endsAsCanceled() throws Exception {
    try (Served served = Served.open()) {
      Received<WatchRequest, WatchResponse> client = new Received<>(Integer.MAX_VALUE);
      WatchGrpc.newStub(served.channel())
          .watch(client)
          .onNext(
              WatchRequest.newBuilder()
                  .setCreateRequest(WatchCreateRequest.newBuilder().setKey(Served.bytes("k")))
                  .build());
      client.await(WatchResponse::getCreated);
      assertThat(value(served, "grpc_server_started_total{" + WATCH)).hasValue(1);
      String canceled = "grpc_server_handled_total{grpc_code=\"Canceled\"," + WATCH;
      assertThat(value(served, canceled)).isEmpty();
      assertThat(value(served, "etcd_debugging_mvcc_watch_stream_total")).hasValue(1);

      client.cancel();

      await().until(() -> value(served, canceled).orElse(0) == 1);
      assertThat(value(served, "etcd_debugging_mvcc_watch_stream_total")).hasValue(0);
    }
  }

  @Test
  void traffic_countsBytesSentAndReceived() throws Exception {
    try (Served served = Served.open()) {
      served.put("k", "v".repeat(10_000));
      assertThat(value(served, "etcd_network_client_grpc_received_bytes_total").orElse(0))
          .isBetween(10_000.0, 11_000.0);

      KVGrpc.newBlockingStub(served.channel())
          .range(RangeRequest.newBuilder().setKey(Served.bytes("k")).build());

      assertThat(value(served, "etcd_network_client_grpc_sent_bytes_total").orElse(0))
          .isBetween(10_000.0, 11_000.0);
    }
  }

  @Test
  void keys_countsOnlyKeysVisibleToClients() throws Exception {
    try (Served served = Served.open()) {
      served.put("a", "1");
      served.put("a", "2");
      served.put("b", "1");
      served.store().kv().put(ReservedKeys.of("other"), Bytes.utf8("hidden"));
      assertThat(value(served, "etcd_debugging_mvcc_keys_total")).hasValue(2);

      served.store().kv().delete("a");
      assertThat(value(served, "etcd_debugging_mvcc_keys_total")).hasValue(1);
    }
  }

  private static ReplicatedStore onDisk(Path directory) {
    String address = "127.0.0.1:" + LoopbackPorts.free();
    return RaftStore.open(
        RaftStoreConfig.builder()
            .clusterName("metrics")
            .self("a", address)
            .peers("a=" + address)
            .dataDirectory(directory)
            .build());
  }

  @Test
  @NeedsSockets
  void size_afterCompaction_isWhatTheQuotaCounts(@TempDir Path directory) throws Exception {
    try (Served served = Served.open(onDisk(directory), options -> options)) {
      for (int i = 0; i < 10; i++) {
        served.put("k", "v".repeat(100_000));
      }
      served.store().kv().compact(served.store().status().revision());

      long counted = served.store().status().liveBytes();
      assertThat(counted).isBetween(100_000L, 110_000L);
      assertThat(value(served, "etcd_mvcc_db_total_size_in_bytes")).hasValue((double) counted);
      assertThat(served.post("/v3/maintenance/status", "{}").body())
          .contains("\"dbSize\":\"" + counted + "\"");
      assertThat(value(served, "replistore_storage_size_bytes")).isPresent();
    }
  }

  @Test
  void page_hasTheSeriesOfTheAlertRules() throws Exception {
    requireAll(
        "replistore_raft_leader_known",
        "replistore_failed",
        "replistore_alarm{alarm=\"no_space\"}",
        "replistore_data_reclaimable_bytes");
    try (Served served = Served.open()) {
      new TroubledShop(served.store().namespace("t/")).deadLetters("q", "declined");
      String series = "replistore_problems{kind=\"dead_letters\",scope=\"namespaces\"}";
      await().untilAsserted(() -> assertThat(value(served, series)).hasValue(1));
      assertThat(served.get("/metrics").body().lines().filter(line -> line.startsWith("# TYPE")))
          .doesNotHaveDuplicates();
    }
  }
}
