package io.replistore.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.CertificateStatus;
import io.replistore.api.cluster.MemberHealth;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.error.NoLeaderException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.core.InMemoryStore;
import io.replistore.core.NeedsSockets;
import io.replistore.core.internal.common.util.Closer;
import io.replistore.core.internal.recipes.Proxies;
import io.replistore.gateway.EtcdGateway;
import io.replistore.gateway.GatewayConfig;
import io.replistore.gateway.GatewayTls;
import io.replistore.raft.TlsConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@NeedsSockets
class TlsTest {
  private final Closer closer = new Closer();
  private final ReplicatedStore store = InMemoryStore.create();
  private final Map<String, EtcdGateway> gateways = new HashMap<>();

  @AfterEach
  void close() {
    closer.run();
    gateways.values().forEach(EtcdGateway::close);
    store.close();
  }

  private static Path file(String name) {
    return Path.of("src/test/resources/tls", name + ".pem");
  }

  /** Returns the URL. */
  private String serve(String certificate, String address, String host, boolean needsCertificate) {
    TlsConfig tls = TlsConfig.pemFiles(file(certificate), file(certificate + ".key"), file("ca"));
    EtcdGateway gateway =
        EtcdGateway.open(
            store,
            GatewayConfig.builder()
                .listen(address + ":0")
                .tls(new GatewayTls(tls::sslContext, needsCertificate))
                .build());
    String url = "https://" + host + ":" + gateway.addresses().get(0).getPort();
    gateways.put(url, gateway);
    return url;
  }

  private ReplicatedStore open(ClientTls tls, String... urls) {
    ReplicatedStore client =
        RemoteStore.open(RemoteStoreConfig.builder().endpoints(urls).tls(tls).build());
    closer.add(client::close);
    return client;
  }

  @Test
  @EnabledOnOs(OS.LINUX) // for 127.0.0.2
  void threeCertificatesWithOneNameEach_allEndpointsAreUsable() {
    ReplicatedStore client =
        open(
            ClientTls.trusting(file("ca")),
            serve("a", "127.0.0.1", "localhost", false),
            serve("b", "127.0.0.1", "127.0.0.1", false),
            serve("c", "127.0.0.2", "127.0.0.2", false));

    client.kv().put("k", "v");

    await()
        .until(() ->
            client.cluster().health().members().stream()
                    .filter(one -> one.condition() == MemberHealth.Condition.HEALTHY)
                    .count()
                == 3);
    assertThat(client.monitoring().certificates())
        .singleElement()
        .matches(CertificateStatus::isAuthority);
  }

  @Test
  void wrongName_isExplained() {
    ReplicatedStore client =
        open(ClientTls.trusting(file("ca")), serve("a", "127.0.0.1", "127.0.0.1", false));

    await().until(() -> client.cluster().localHealth().state().equals("REJECTED"));

    assertThatThrownBy(() -> client.kv().put("k", "v", o -> o.timeout(Duration.ofMillis(50))))
        .isInstanceOf(NoLeaderException.class)
        .hasMessageContaining("No subject alternative names matching IP address 127.0.0.1")
        .hasRootCauseInstanceOf(CertificateException.class);
  }

  @Test
  void clientCertificate_isTheUser() {
    try (Server plain =
            Server.gateway(
                Proxies.of(
                    ReplicatedStore.class,
                    store,
                    (method, args) ->
                        method.getName().equals("close")
                            ? null
                            : Proxies.call(store, method, args)),
                o -> o);
        Users users = new Users(plain)) {
      users.add("app", "/app/");
    }
    ReplicatedStore client =
        open(
            ClientTls.pemFiles(file("app"), file("app.key"), file("ca")),
            serve("b", "127.0.0.1", "127.0.0.1", true));
    await().until(client.cluster()::isReady); // The JVM's first handshake can be slow.

    client.kv().put("/app/k", "v");

    assertThatThrownBy(() -> client.kv().put("/other", "v"))
        .isInstanceOf(NotPermittedException.class);
  }

  @Test
  void renewedFile_isUsedWithoutARestart(@TempDir Path directory) throws IOException {
    Path authorities = Files.copy(file("c"), directory.resolve("ca.pem"));
    ReplicatedStore client =
        open(ClientTls.trusting(authorities), serve("b", "127.0.0.1", "127.0.0.1", false));
    await().until(() -> client.cluster().localHealth().state().equals("REJECTED"));
    assertThatThrownBy(() -> client.kv().put("k", "v", o -> o.timeout(Duration.ofMillis(50))))
        .hasMessageContaining("its certificate is not from a trusted CA")
        .hasMessageNotContaining("leader");

    Files.copy(file("ca"), authorities, StandardCopyOption.REPLACE_EXISTING);

    client.cluster().awaitReady(Duration.ofMinutes(1));
    assertThat(client.kv().get("k").exists()).isFalse();
  }

  @Test
  void missingFile_failsTheOpen() {
    assertThatThrownBy(() -> open(ClientTls.trusting(file("missing")), "https://127.0.0.1:1"))
        .isInstanceOf(InvalidConfigException.class)
        .hasMessageContaining("missing.pem");
  }
}
