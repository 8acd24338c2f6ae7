package io.replistore.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.core.InMemoryStore;
import io.replistore.core.NeedsSockets;
import io.replistore.gateway.shaded.etcd.KVGrpc;
import io.replistore.gateway.shaded.etcd.KvPb.PutRequest;
import io.replistore.gateway.shaded.grpc.ManagedChannel;
import io.replistore.gateway.shaded.grpc.netty.GrpcSslContexts;
import io.replistore.gateway.shaded.grpc.netty.NettyChannelBuilder;
import io.replistore.raft.TlsConfig;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;

/** TLS, client certificates, and the addresses on which plaintext is allowed. */
@NeedsSockets
class TlsTest {
  private static SSLContext context() {
    return TestTls.config().sslContext();
  }

  private static Path file(String name) {
    return TestTls.file(name);
  }

  private static ManagedChannel channel(EtcdGateway gateway, boolean withCertificate)
      throws Exception {
    var context = GrpcSslContexts.forClient().trustManager(file("ca.pem").toFile());
    if (withCertificate) {
      context.keyManager(file("member.pem").toFile(), file("member.key.pem").toFile());
    }
    return NettyChannelBuilder.forAddress("localhost", gateway.addresses().get(0).getPort())
        .sslContext(context.build())
        .build();
  }

  private static void put(ManagedChannel channel) {
    try {
      KVGrpc.newBlockingStub(channel)
          .put(PutRequest.newBuilder().setKey(Served.bytes("k")).build());
    } finally {
      channel.shutdownNow();
    }
  }

  private static EtcdGateway open(ReplicatedStore store, boolean needsCertificate) {
    return EtcdGateway.open(
        store,
        GatewayConfig.builder()
            .listen("127.0.0.1:0")
            .tls(new GatewayTls(TlsTest::context, needsCertificate))
            .viewFor((whole, shown) -> shown.isEmpty() ? whole.readOnly() : whole)
            .build());
  }

  @Test
  void certificate_selectsTheView_jsonAndGrpcOnOnePort() throws Exception {
    try (ReplicatedStore store = InMemoryStore.create();
        EtcdGateway gateway = open(store, false)) {
      put(channel(gateway, true));
      assertThatThrownBy(() -> put(channel(gateway, false)))
          .hasMessage("PERMISSION_DENIED: etcdserver: permission denied");
      HttpResponse<String> version =
          HttpClient.newBuilder()
              .sslContext(context())
              .build()
              .send(
                  HttpRequest.newBuilder(
                          URI.create(
                              "https://localhost:"
                                  + gateway.addresses().get(0).getPort()
                                  + "/version"))
                      .build(),
                  HttpResponse.BodyHandlers.ofString());
      assertThat(version.version()).isEqualTo(HttpClient.Version.HTTP_1_1);
      assertThat(version.body()).contains("etcdserver");
    }
  }

  @Test
  void certificates_areMonitoredWhileTheGatewayIsOpen() throws Exception {
    try (ReplicatedStore store = InMemoryStore.create()) {
      try (EtcdGateway gateway = open(store, false)) {
        URI metrics =
            URI.create("https://localhost:" + gateway.addresses().get(0).getPort() + "/metrics");
        HttpResponse<String> page =
            HttpClient.newBuilder()
                .sslContext(context())
                .build()
                .send(
                    HttpRequest.newBuilder(metrics).build(), HttpResponse.BodyHandlers.ofString());

        assertThat(page.body())
            .contains("replistore_certificate_remaining_seconds{kind=\"own\",use=\"gateway\"} ")
            .contains("replistore_certificate_remaining_seconds{kind=\"ca\",use=\"gateway\"} ");
      }
      assertThat(store.monitoring().certificates()).isEmpty();
    }
  }

  /** etcd clients present their certificate to any server that requests one. */
  @Test
  void unusedClientCertificates_areNotRequested() throws Exception {
    try (ReplicatedStore store = InMemoryStore.create();
        EtcdGateway gateway =
            EtcdGateway.open(
                store,
                GatewayConfig.builder()
                    .listen("127.0.0.1:0")
                    .tls(new GatewayTls(TlsTest::context, false))
                    .usersByPasswordOnly()
                    .viewFor((whole, shown) -> shown.isEmpty() ? whole : whole.readOnly())
                    .build())) {
      put(channel(gateway, true));
    }
  }

  @Test
  void certificateNeeded_clientWithoutIt_isRejected() throws Exception {
    try (ReplicatedStore store = InMemoryStore.create();
        EtcdGateway gateway = open(store, true)) {
      put(channel(gateway, true));
      assertThatThrownBy(() -> put(channel(gateway, false))).hasMessageContaining("UNAVAILABLE");
    }
  }

  @Test
  void missingCertificate_isRejected_beforeAnythingIsServed() {
    TlsConfig files =
        TlsConfig.pemFiles(
            file("ca.pem").resolveSibling("none.pem"), file("member.key.pem"), file("ca.pem"));
    try (ReplicatedStore store = InMemoryStore.create()) {
      GatewayConfig.Builder config =
          GatewayConfig.builder()
              .listen("127.0.0.1:0")
              .tls(new GatewayTls(files::sslContext, false));
      assertThatThrownBy(() -> EtcdGateway.open(store, config.build()).close())
          .isInstanceOf(InvalidConfigException.class)
          .hasMessageContaining("none.pem");
    }
  }

  @Test
  void invalidClientUrl_isRejected() {
    try (ReplicatedStore store = InMemoryStore.create()) {
      GatewayConfig.Builder config =
          GatewayConfig.builder().listen("127.0.0.1:0").clientUrls(List.of("http://db 1:2379"));
      assertThatThrownBy(() -> EtcdGateway.open(store, config.build()))
          .isInstanceOf(InvalidConfigException.class)
          .hasMessageContaining("clientUrls");
    }
  }

  @Test
  void plaintextBeyondLoopback_isRejected_unlessAllowed() {
    try (ReplicatedStore store = InMemoryStore.create()) {
      GatewayConfig.Builder config = GatewayConfig.builder().listen("0.0.0.0:0");
      assertThatThrownBy(() -> EtcdGateway.open(store, config.build()))
          .isInstanceOf(InvalidConfigException.class)
          .hasMessageContaining("allowPlaintextOutsideLoopback");
    }
  }
}
