package io.replistore.spring;

import static io.replistore.spring.ReplistoreAutoConfigurationTest.RUNNER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.cluster.CertificateStatus;
import io.replistore.core.InMemoryStore;
import io.replistore.core.LoopbackPorts;
import io.replistore.core.NeedsSockets;
import io.replistore.gateway.EtcdGateway;
import io.replistore.gateway.GatewayConfig;
import io.replistore.gateway.GatewayTls;
import io.replistore.raft.TlsConfig;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundleRegistry;
import org.springframework.boot.ssl.pem.PemContent;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;
import org.springframework.boot.ssl.pem.PemSslStoreDetails;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;

@NeedsSockets
class SslBundleTest {
  private static final Path FILES =
      Path.of("../../store-raft/src/test/resources/tls").toAbsolutePath().normalize();
  private static final String PEM = "spring.ssl.bundle.pem.store.";
  private static final String JKS = "spring.ssl.bundle.jks.store.";
  private static final ApplicationContextRunner SSL =
      RUNNER.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class));

  private final TlsConfig files =
      TlsConfig.pemFiles(file("member"), file("member.key"), file("ca"));
  private final int port = LoopbackPorts.free();
  @TempDir Path directory;

  private static Path file(String name) {
    return FILES.resolve(name + ".pem");
  }

  private static ApplicationContextRunner pem(String name) {
    return SSL.withPropertyValues(
        PEM + "keystore.certificate=" + file(name).toUri(),
        PEM + "keystore.private-key=" + file(name + ".key").toUri(),
        PEM + "truststore.certificate=" + file("ca").toUri());
  }

  /** Also contains an untrusted key, which the alias must exclude. */
  private ApplicationContextRunner jks() throws Exception {
    KeyStore keys = KeyStore.getInstance("JKS");
    keys.load(null, null);
    for (String name : List.of("forger", "member")) {
      keys.setKeyEntry(
          name,
          PemContent.load(file(name + ".key")).getPrivateKey(),
          "of-key".toCharArray(),
          PemContent.load(file(name)).getCertificates().toArray(Certificate[]::new));
    }
    KeyStore trusted = KeyStore.getInstance("JKS");
    trusted.load(null, null);
    trusted.setCertificateEntry("ca", PemContent.load(file("ca")).getCertificates().get(0));
    return SSL.withPropertyValues(JKS + "key.alias=member", JKS + "key.password=of-key")
        .withPropertyValues(save("keystore", keys))
        .withPropertyValues(save("truststore", trusted));
  }

  private String[] save(String kind, KeyStore store) throws Exception {
    Path file = directory.resolve(kind + ".jks");
    try (OutputStream out = Files.newOutputStream(file)) {
      store.store(out, "of-store".toCharArray());
    }
    return new String[] {
      JKS + kind + ".location=" + file.toUri(), JKS + kind + ".password=of-store"
    };
  }

  private ApplicationContextRunner member(ApplicationContextRunner bundle, String name) {
    return bundle.withPropertyValues(
        "replistore.member=" + name,
        "replistore.peers.a=127.0.0.1:" + port,
        "replistore.data-directory=" + directory.resolve(name),
        "replistore.tls.bundle=store");
  }

  private ApplicationContextRunner client(ApplicationContextRunner bundle) {
    return bundle.withPropertyValues(
        "replistore.mode=client",
        "replistore.client.endpoints=127.0.0.1:" + port,
        "replistore.client.tls.bundle=store");
  }

  private static ReplicatedStore ready(ApplicationContext context) {
    ReplicatedStore store = context.getBean(ReplicatedStore.class);
    store.cluster().awaitReady(Duration.ofMinutes(1));
    return store;
  }

  private static void assertConnected(
      ApplicationContextRunner one, ApplicationContextRunner other) {
    one.run(first ->
        other.run(second -> {
          ready(first).kv().put("a", "1");
          assertThat(ready(second).kv().get("a").utf8()).isEqualTo("1");
          assertThat(ready(second).monitoring().certificates())
              .extracting(CertificateStatus::subject)
              .containsExactly("CN=member", "CN=ca");
        }));
  }

  /** Uses a new context, so that no session is resumed. */
  private String presentedSubject() throws IOException {
    try (SSLSocket socket =
        (SSLSocket)
            files
                .trustOnly(any -> true)
                .sslContext()
                .getSocketFactory()
                .createSocket("127.0.0.1", port)) {
      return socket.getSession().getPeerPrincipal().getName();
    }
  }

  @Test
  void members_withPemAndJks_replicate() throws Exception {
    String peer = "replistore.peers.b=127.0.0.1:" + LoopbackPorts.free();
    assertConnected(
        member(pem("member"), "a").withPropertyValues(peer),
        member(jks(), "b").withPropertyValues(peer));
  }

  @Test
  void client_withPemOrJks_connectsToAGateway() throws Exception {
    ApplicationContextRunner gateway =
        pem("member")
            .withPropertyValues(
                "replistore.mode=memory",
                "replistore.gateway.listen=127.0.0.1:" + port,
                "replistore.gateway.tls.bundle=store");
    assertConnected(gateway, client(pem("member")));
    assertConnected(gateway, client(jks()));
  }

  @Test
  void client_withOnlyATruststore_connects() {
    GatewayConfig config =
        GatewayConfig.builder()
            .listen("127.0.0.1:" + port)
            .tls(new GatewayTls(files::sslContext, false))
            .build();
    try (ReplicatedStore server = InMemoryStore.create();
        EtcdGateway _ = EtcdGateway.open(server, config)) {
      client(SSL.withPropertyValues(PEM + "truststore.certificate=" + file("ca").toUri()))
          .run(context -> ready(context).kv().put("a", "1"));
      assertThat(server.kv().get("a").utf8()).isEqualTo("1");
    }
  }

  @Test
  void renewedFiles_areUsedForNewConnections() throws IOException {
    Path certificate = Files.copy(file("member"), directory.resolve("tls.crt"));
    Path key = Files.copy(file("member.key"), directory.resolve("tls.key"));
    member(pem("member"), "a")
        .withPropertyValues(
            PEM + "keystore.certificate=" + certificate,
            PEM + "keystore.private-key=" + key,
            PEM + "reload-on-update=true",
            "spring.ssl.bundle.watch.file.quiet-period=50ms")
        .run(context -> {
          assertThat(presentedSubject()).isEqualTo("CN=member");
          Files.write(certificate, Files.readAllBytes(file("renewed")));
          Files.write(key, Files.readAllBytes(file("renewed.key")));
          await()
              .atMost(Duration.ofMinutes(1))
              .until(() -> presentedSubject().equals("CN=renewed"));
        });
  }

  @Test
  void update_withAnotherCertificatesKey_keepsThePreviousOne() throws IOException {
    PemSslStoreDetails keys =
        PemSslStoreDetails.forCertificate(Files.readString(file("renewed")))
            .withPrivateKey(Files.readString(file("member.key")));
    PemSslStoreDetails trusted = PemSslStoreDetails.forCertificate(Files.readString(file("ca")));
    SslBundle halfRenewed = SslBundle.of(new PemSslStoreBundle(keys, trusted));
    member(pem("member"), "a")
        .run(context -> {
          context.getBean(SslBundleRegistry.class).updateBundle("store", halfRenewed);
          assertThat(presentedSubject()).isEqualTo("CN=member");
        });
  }

  @Test
  void expiredCertificate_raisesTheAlarm() {
    for (ApplicationContextRunner runner :
        List.of(member(pem("expired"), "a"), client(pem("expired")))) {
      runner.run(context ->
          assertThat(context.getBean(ReplicatedStore.class).status().alarms())
              .contains(Alarm.CERTIFICATE_EXPIRED));
    }
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          replistore.tls.bundle=other,                                  not among the SSL bundles [store]
          replistore.tls.trusted-ca=ca.pem,                             either the bundle or the files
          spring.ssl.bundle.pem.store.truststore.certificate=,          needs a truststore
          spring.ssl.bundle.pem.store.keystore.certificate=missing.pem, missing.pem
          """)
  void unusableBundle_namesThePropertyAndTheReason(String property, String reason) {
    member(pem("member"), "a")
        .withPropertyValues(property)
        .run(context ->
            assertThat(context)
                .getFailure()
                .rootCause()
                .hasMessageContainingAll("replistore.tls.bundle", reason));
  }
}
