package io.replistore.gateway.http;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.cluster.PeerTraffic;
import io.replistore.api.cluster.Role;
import io.replistore.api.cluster.StoreMetrics;
import io.replistore.api.cluster.StoreStatus;
import io.replistore.gateway.service.CallCounts;
import io.replistore.gateway.service.Caller;
import io.replistore.gateway.service.Versions;
import io.replistore.gateway.shaded.etcd.WatchGrpc;
import io.replistore.gateway.shaded.grpc.MethodDescriptor;
import io.replistore.gateway.translate.ErrorMapping;
import io.replistore.gateway.translate.EtcdIds;
import io.replistore.gateway.translate.GrpcCodeNames;
import io.replistore.gateway.translate.Outcomes;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/**
 * Prometheus metrics. Those with an etcd equivalent use etcd's names, so that its dashboards work.
 */
public final class MetricsPage {
  private final CallCounts calls;
  private final Clients clients;
  private final StoreLatencies times;
  private final KeyCount keys;
  private final StoreMeters meters;
  private final EtcdIds identity;
  private final Executor blocking;

  /**
   * Client statistics.
   *
   * @param connections open connections
   * @param receivedBytes bytes received from clients
   * @param sentBytes bytes sent to clients
   */
  public record Clients(
      IntSupplier connections, LongSupplier receivedBytes, LongSupplier sentBytes) {}

  /**
   * Reads its sources on each request.
   *
   * @param calls call counts
   * @param times store latencies
   * @param keys counts the keys
   * @param identity provides this member's ID
   * @param blocking runs file access
   */
  public MetricsPage(
      CallCounts calls,
      Clients clients,
      StoreLatencies times,
      KeyCount keys,
      StoreMeters meters,
      EtcdIds identity,
      Executor blocking) {
    this.calls = calls;
    this.clients = clients;
    this.times = times;
    this.keys = keys;
    this.meters = meters;
    this.identity = identity;
    this.blocking = blocking;
  }

  void handle(Exchange exchange, Caller caller) {
    Outcomes.of(
        CompletableFuture.supplyAsync(() -> text(caller.store()), blocking),
        (text, failure) -> {
          if (failure == null) {
            exchange.respond(200, "text/plain; version=0.0.4; charset=utf-8", text);
          } else {
            exchange.fail(ErrorMapping.status(failure));
          }
        });
  }

  private String text(ReplicatedStore store) {
    MetricsText text = new MetricsText();
    StoreStatus status = store.status();
    addStatus(text, status);
    keys.at(status.revision())
        .ifPresent(count -> text.gauge("etcd_debugging_mvcc_keys_total", count));
    text.labelled("etcd_server_id", "gauge", "server_id", Long.toHexString(identity.selfId()), 1);
    addMetrics(text, store.metrics());
    text.gauge("etcd_debugging_mvcc_slow_watcher_total", store.monitoring().watchersBehind());
    text.counter("etcd_mvcc_put_total", store.monitoring().puts());
    text.counter("etcd_mvcc_delete_total", store.monitoring().deletes());
    meters.addTo(text);
    addTraffic(text, store.monitoring().peerTraffic());
    times.addTo(text);
    addCalls(text);
    ProcessMetrics.addTo(text);
    return text.toString();
  }

  private void addTraffic(MetricsText text, PeerTraffic peers) {
    text.gauge("replistore_gateway_connections", clients.connections().getAsInt());
    text.counter(
        "etcd_network_client_grpc_received_bytes_total", clients.receivedBytes().getAsLong());
    text.counter("etcd_network_client_grpc_sent_bytes_total", clients.sentBytes().getAsLong());
    text.counter("etcd_network_peer_received_bytes_total", peers.receivedBytes());
    text.counter("etcd_network_peer_sent_bytes_total", peers.sentBytes());
  }

  private static void addStatus(MetricsText text, StoreStatus status) {
    text.gauge("etcd_server_has_leader", status.leader().isPresent() ? 1 : 0);
    text.gauge("etcd_server_is_leader", status.isLeader() ? 1 : 0);
    text.gauge("etcd_server_is_learner", status.role() == Role.LEARNER ? 1 : 0);
    text.gauge("etcd_server_quota_backend_bytes", status.quotaBytes());
    text.gauge("etcd_mvcc_db_total_size_in_use_in_bytes", status.liveBytes());
    // Alerts divide this by the quota, so it is what the quota counts, and not the size on disk.
    text.gauge("etcd_mvcc_db_total_size_in_bytes", status.liveBytes());

    text.gauge("etcd_debugging_mvcc_current_revision", status.revision().value());
    text.gauge(
        "etcd_debugging_mvcc_compact_revision",
        status.compactRevision().map(Revision::value).orElse(-1L));
    text.labelled("etcd_server_version", "gauge", "server_version", Versions.SERVER, 1);
    text.labelled("etcd_cluster_version", "gauge", "cluster_version", Versions.CLUSTER_MINOR, 1);
    text.gauge("replistore_alarms", status.alarms().size());
    text.gauge("replistore_term", status.term().value());
  }

  private static void addMetrics(MetricsText text, StoreMetrics metrics) {
    text.counter("etcd_server_leader_changes_seen_total", metrics.leaderChanges());
    text.gauge("etcd_server_proposals_committed_total", metrics.commitIndex());
    text.gauge("etcd_server_proposals_applied_total", metrics.appliedIndex());
    text.gauge("etcd_server_proposals_pending", metrics.pendingChanges());
    text.gauge("etcd_debugging_mvcc_watcher_total", metrics.watchers());
    text.gauge("replistore_waiting_reads", metrics.waitingReads());
    text.gauge("replistore_log_bytes", metrics.log().bytes());
    text.gauge("replistore_log_entries", metrics.log().entries());
    text.counter("replistore_snapshots_failed_total", metrics.snapshots().failed());
  }

  private void addCalls(MetricsText text) {
    // Read the finished calls first, so that they never exceed the started ones.
    var ended = calls.ended();
    text.gauge("etcd_debugging_mvcc_watch_stream_total", calls.running(WatchGrpc.getWatchMethod()));
    text.type("grpc_server_started_total", "counter");
    calls
        .begun()
        .forEach((method, count) ->
            text.line("grpc_server_started_total{" + labels(method) + "}", count));
    text.type("grpc_server_handled_total", "counter");
    ended.forEach((key, count) ->
        text.line(
            "grpc_server_handled_total{grpc_code=\"%s\",%s}"
                .formatted(GrpcCodeNames.of(key.code()), labels(key.method())),
            count));
    text.type("grpc_server_handling_seconds", "histogram");
    calls
        .times()
        .forEach(
            (method, time) -> text.lines("grpc_server_handling_seconds", labels(method), time));
  }

  private static String labels(MethodDescriptor<?, ?> method) {
    return "grpc_method=\"%s\",grpc_service=\"%s\",grpc_type=\"%s\""
        .formatted(method.getBareMethodName(), method.getServiceName(), typeOf(method));
  }

  private static String typeOf(MethodDescriptor<?, ?> method) {
    return switch (method.getType()) {
      case BIDI_STREAMING -> "bidi_stream";
      case SERVER_STREAMING -> "server_stream";
      case CLIENT_STREAMING -> "client_stream";
      case UNARY, UNKNOWN -> "unary";
    };
  }
}
