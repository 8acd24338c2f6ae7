package io.replistore.client.internal.route;

import io.replistore.api.internal.ExtensionNames;
import io.replistore.api.kv.TxnRequest;
import io.replistore.client.internal.transport.CallFailure;
import io.replistore.client.internal.transport.Connection;
import io.replistore.client.internal.transport.Transport;
import io.replistore.client.internal.wire.Requests;
import io.replistore.gateway.shaded.etcd.HeaderPb.ResponseHeader;
import io.replistore.gateway.shaded.etcd.KVGrpc;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Sends the probes of one endpoint. Only used on the loop.
 *
 * <p>The probe is an empty transaction: it needs no permission, fails without a leader, and returns
 * the revision. Unlike an HTTP/2 ping, it finds a server that is up but cannot serve.
 */
final class Prober {
  static final Duration PROBE_TIMEOUT = Duration.ofSeconds(1);

  /** The first probe includes the TCP and TLS handshakes. */
  static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

  private static final Map<String, String> PROBE_EXTENSIONS =
      Map.of(
          ExtensionNames.TICKET,
          "1",
          ExtensionNames.STOPPING,
          "1",
          ExtensionNames.UNREADY,
          "1",
          ExtensionNames.SLOW,
          "1");

  record Probe(
      ResponseHeader header,
      @Nullable Ticket ticket,
      String namespace,
      boolean isStopping,
      boolean isUnready,
      boolean isSlow) {}

  private final Transport transport;
  private final Login login;

  /**
   * Follows the latency, or the clients of an overloaded server would add to its load by
   * reconnecting.
   */
  private Duration probeTimeout = PROBE_TIMEOUT;

  Prober(Transport transport, Login login) {
    this.transport = transport;
    this.login = login;
  }

  /** For a connection that has responded before. */
  Duration timeout() {
    return probeTimeout;
  }

  /** Whether a new connection is worth adopting. */
  CompletableFuture<Boolean> serves(Connection candidate) {
    return send(candidate, false, CONNECT_TIMEOUT)
        .handle((probe, error) ->
            error == null
                ? !probe.isStopping() && !probe.isUnready()
                : CallFailure.rejectionOf(error).needsLogin());
  }

  CompletableFuture<Probe> send(Connection over, boolean isLinearizable, Duration timeout) {
    Map<String, String> replies = new HashMap<>();
    long sentNanos = transport.loop().nanos();
    return over.call(
            KVGrpc.getTxnMethod(),
            Requests.txn(TxnRequest.when(), !isLinearizable),
            new Connection.Headers(true, login.token(), timeout, PROBE_EXTENSIONS),
            replies::putAll)
        .whenComplete((response, error) -> {
          if (error == null || CallFailure.rejectionOf(error).needsLogin()) {
            adaptTimeout(transport.loop().nanos() - sentNanos);
          }
        })
        .thenApply(response ->
            new Probe(
                response.getHeader(),
                Ticket.in(replies),
                replies.getOrDefault(ExtensionNames.NAMESPACE, ""),
                replies.containsKey(ExtensionNames.STOPPING),
                replies.containsKey(ExtensionNames.UNREADY),
                replies.containsKey(ExtensionNames.SLOW)));
  }

  private void adaptTimeout(long latencyNanos) {
    long nanos = Math.max(PROBE_TIMEOUT.toNanos(), 4 * latencyNanos);
    probeTimeout = Duration.ofNanos(Math.min(nanos, CONNECT_TIMEOUT.toNanos()));
  }
}
