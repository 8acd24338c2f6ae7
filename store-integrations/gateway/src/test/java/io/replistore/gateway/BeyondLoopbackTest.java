package io.replistore.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.abort;

import io.replistore.api.ReplicatedStore;
import io.replistore.core.InMemoryStore;
import io.replistore.core.LoopbackPorts;
import io.replistore.core.NeedsSockets;
import io.replistore.core.internal.common.util.Closer;
import io.replistore.core.internal.common.util.LocalAddresses;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthDisableRequest;
import io.replistore.gateway.shaded.etcd.KvPb.RangeRequest;
import io.replistore.gateway.shaded.etcd.LeasePb.LeaseGrantRequest;
import io.replistore.gateway.shaded.etcd.WatchGrpc;
import io.replistore.gateway.shaded.etcd.WatchPb.WatchCreateRequest;
import io.replistore.gateway.shaded.etcd.WatchPb.WatchRequest;
import io.replistore.gateway.shaded.etcd.WatchPb.WatchResponse;
import io.replistore.gateway.shaded.grpc.Channel;
import io.replistore.gateway.shaded.grpc.ManagedChannel;
import io.replistore.gateway.shaded.grpc.netty.GrpcSslContexts;
import io.replistore.gateway.shaded.grpc.netty.NettyChannelBuilder;
import io.replistore.raft.RaftStore;
import io.replistore.raft.RaftStoreConfig;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.function.UnaryOperator;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A gateway with only a server certificate, and clients at a non-loopback address of this host. */
@NeedsSockets
class BeyondLoopbackTest {
  private static final String REJECTED = "a client needs a certificate or a login";

  private final InetAddress outside =
      LocalAddresses.likeliest(false).orElseGet(() -> abort("needs a non-loopback address"));
  private final Closer closer = new Closer();
  private int port;

  @AfterEach
  void close() {
    closer.run();
  }

  private void open(UnaryOperator<GatewayConfig.Builder> options) {
    ReplicatedStore store = InMemoryStore.create();
    store.kv().put("k", "secret");
    open(store, options);
  }

  private void open(ReplicatedStore store, UnaryOperator<GatewayConfig.Builder> options) {
    closer.add(store::close);
    port = LoopbackPorts.free();
    GatewayConfig.Builder config =
        AuthTest.options(GatewayConfig.builder())
            .listen("0.0.0.0:" + port)
            .tls(new GatewayTls(TestTls.config()::sslContext, false));
    EtcdGateway gateway = EtcdGateway.open(store, options.apply(config).build());
    closer.add(gateway::close);
  }

  private Channel channel(InetAddress address, boolean withCertificate) throws SSLException {
    var tls = GrpcSslContexts.forClient().trustManager(TestTls.file("ca.pem").toFile());
    if (withCertificate) {
      tls.keyManager(TestTls.file("member.pem").toFile(), TestTls.file("member.key.pem").toFile());
    }
    ManagedChannel channel =
        NettyChannelBuilder.forAddress(new InetSocketAddress(address, port))
            .overrideAuthority("localhost")
            .sslContext(tls.build())
            .build();
    closer.add(channel::shutdownNow);
    return channel;
  }

  private Login stranger() throws SSLException {
    return Login.anonymous(channel(outside, false));
  }

  private static Received<WatchRequest, WatchResponse> watch(Login client) {
    Received<WatchRequest, WatchResponse> responses = new Received<>(10);
    WatchGrpc.newStub(client.channel())
        .watch(responses)
        .onNext(
            WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder().setKey(Served.bytes("k")))
                .build());
    return responses;
  }

  private static KeyStore ca() throws Exception {
    KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
    trusted.load(null, null);
    try (InputStream ca = Files.newInputStream(TestTls.file("ca.pem"))) {
      trusted.setCertificateEntry(
          "ca", CertificateFactory.getInstance("X.509").generateCertificate(ca));
    }
    return trusted;
  }

  /** The whole response to a request without a certificate. */
  private String http(String method, String path, String body) throws Exception {
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(ca());
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(null, trust.getTrustManagers(), null);
    try (Socket socket = tls.getSocketFactory().createSocket(outside, port)) {
      socket.setSoTimeout(60_000);
      String request =
          "%s %s HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\nContent-Length: %s\r\n\r\n%s"
              .formatted(method, path, body.length(), body);
      socket.getOutputStream().write(request.getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }

  @Test
  void withoutCredentials_grpcIsRejected() throws Exception {
    open(o -> o);
    Login stranger = stranger();

    assertThatThrownBy(() -> stranger.range("k", ""))
        .hasMessageContainingAll("PERMISSION_DENIED", REJECTED, "allowPlaintextOutsideLoopback");
    assertThatThrownBy(() -> stranger.put("k")).hasMessageContaining(REJECTED);
    assertThatThrownBy(() -> stranger.addUser("root", "r")).hasMessageContaining(REJECTED);
    assertThatThrownBy(() -> stranger.leases().leaseGrant(LeaseGrantRequest.getDefaultInstance()))
        .hasMessageContaining(REJECTED);
    assertThat(watch(stranger).await(WatchResponse::getCanceled).getCancelReason())
        .contains(REJECTED);
    Login withToken = Login.anonymous(Login.withToken(stranger.channel(), "any"));
    assertThatThrownBy(() -> withToken.put("k")).hasMessageContaining(REJECTED);
  }

  @Test
  void withoutCredentials_httpServesOnlyProbesAndMetrics() throws Exception {
    open(GatewayConfig.Builder::consoleOperations);

    assertThat(http("POST", "/v3/kv/range", "{\"key\":\"aw==\"}")).contains(" 403 ", REJECTED);
    for (String page : new String[] {"state", "keys", "problems"}) {
      assertThat(http("GET", "/console/" + page, "")).contains(" 403 ", REJECTED);
    }
    for (String page : new String[] {"/livez", "/readyz", "/health", "/metrics"}) {
      assertThat(http("GET", page, "")).startsWith("HTTP/1.1 200");
    }
  }

  @Test
  void certificate_isAdmitted() throws Exception {
    open(o -> o);

    Login.anonymous(channel(outside, true)).put("k");
  }

  @Test
  void certificateFromADefaultCa_isAdmittedOnlyIfCertificatesAreRequired(@TempDir Path directory)
      throws Exception {
    Path defaults = directory.resolve("cacerts");
    try (OutputStream out = Files.newOutputStream(defaults)) {
      ca().store(out, "changeit".toCharArray());
    }
    System.setProperty("javax.net.ssl.trustStore", defaults.toString());
    System.setProperty("javax.net.ssl.trustStorePassword", "changeit");
    closer.add(() -> System.clearProperty("javax.net.ssl.trustStore"));
    closer.add(() -> System.clearProperty("javax.net.ssl.trustStorePassword"));

    open(o -> o);
    assertThatThrownBy(() -> Login.anonymous(channel(outside, true)).put("k"))
        .hasMessageContaining(REJECTED);

    open(o -> o.tls(new GatewayTls(TestTls.config()::sslContext, true)));
    Login.anonymous(channel(outside, true)).put("k");
  }

  @Test
  void plaintextAddress_doesNotOpenTheOneWithTls() throws Exception {
    int plaintext = LoopbackPorts.free();
    open(o -> o.allowPlaintextOutsideLoopback().listenPlaintext("0.0.0.0:" + plaintext));
    ManagedChannel trusted =
        NettyChannelBuilder.forAddress(new InetSocketAddress(outside, plaintext))
            .usePlaintext()
            .build();
    closer.add(trusted::shutdownNow);

    Login.anonymous(trusted).put("k");
    assertThatThrownBy(() -> stranger().put("k")).hasMessageContaining(REJECTED);
  }

  @Test
  void usersAreSetUpAtLoopback_andALoginIsAdmittedUntilAuthenticationIsDisabled() throws Exception {
    open(o -> o);
    Login stranger = stranger();

    Login local = Login.enable(channel(InetAddress.getLoopbackAddress(), false));
    Login root = Login.of(stranger.channel(), "root", "r");
    root.put("k");
    Received<WatchRequest, WatchResponse> events = watch(root);
    assertThat(events.await(WatchResponse::getCreated).getCanceled()).isFalse();

    local.auth().authDisable(AuthDisableRequest.getDefaultInstance());
    local.put("k");

    assertThat(events.await(WatchResponse::getCanceled).getCancelReason()).contains(REJECTED);
    assertThatThrownBy(() -> root.put("k")).hasMessageContaining(REJECTED);
    assertThatThrownBy(() -> stranger.range("k", "")).hasMessageContaining(REJECTED);
  }

  @Test
  void trustedNetwork_admitsAnyone_toItsView() throws Exception {
    open(o ->
        o.allowPlaintextOutsideLoopback()
            .viewFor((whole, shown) -> shown.isEmpty() ? whole.readOnly() : whole));
    Login stranger = stranger();

    assertThat(stranger.range("k", "").getCount()).isOne();
    assertThatThrownBy(() -> stranger.put("k"))
        .hasMessage("PERMISSION_DENIED: etcdserver: permission denied");
  }

  /** The client may have a valid token, so it gets an error after which it tries another member. */
  @Test
  void usersAreUnknown_evenALocalReadIsUnavailable_butProbesRespond(@TempDir Path data)
      throws Exception {
    open(
        RaftStore.open(
            RaftStoreConfig.builder()
                .clusterName("orders")
                .peers("a=127.0.0.1:" + LoopbackPorts.free(), "b=127.0.0.1:" + LoopbackPorts.free())
                .self("a")
                .dataDirectory(data)
                .build()),
        o -> o.limits(GatewayLimits.DEFAULT.withRequestTimeout(Duration.ofMillis(200))));
    RangeRequest local =
        RangeRequest.newBuilder().setKey(Served.bytes("k")).setSerializable(true).build();

    assertThatThrownBy(() -> stranger().kv().range(local)).hasMessageStartingWith("UNAVAILABLE");
    assertThat(http("GET", "/livez", "")).startsWith("HTTP/1.1 200");
  }
}
