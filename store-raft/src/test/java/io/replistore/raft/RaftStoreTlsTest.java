package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.cluster.LocalHealth;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.error.UnavailableException;
import io.replistore.core.NeedsSockets;
import io.replistore.raft.internal.common.wire.Hostile;
import io.replistore.raft.internal.tls.TestCertificates;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Members that use mutual TLS. */
@NeedsSockets
class RaftStoreTlsTest {
  private static final TlsConfig MEMBER = TestCertificates.config("member", "ca");

  private static final int CLOSED = -1;
  private static final int TLS_ALERT = 21;

  @TempDir Path root;

  private static RaftStoreConfig.Builder withLongTimeouts(RaftStoreConfig.Builder options) {
    return options.requestTimeout(Duration.ofMinutes(1));
  }

  @Test
  void put_membersOfTheSameCa_isReplicatedDespiteUntrustedTraffic() throws IOException {
    try (TcpCluster cluster = TcpCluster.open(root, 3, o -> withLongTimeouts(o).tls(MEMBER))) {
      String name = cluster.config("a").build().clusterName();
      int number = 0;
      for (Hostile.Body body : Hostile.bodies()) {
        String member = cluster.names().get(number % 3);
        send(cluster.address(member), Hostile.handshake(name, "b", member), body);
        cluster.get(member).kv().put("k" + number % 3, "v" + number);
        number++;
      }
      for (ReplicatedStore store : cluster.all()) {
        assertThat(store.kv().get("k0").utf8()).isEqualTo("v" + (number - 1) / 3 * 3);
      }
    }
  }

  /** A message that would be valid without encryption. */
  private static void send(String address, byte[] handshake, Hostile.Body body) throws IOException {
    int port = Integer.parseInt(address.split(":")[1]);
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.getOutputStream().write(handshake);
      socket.getOutputStream().write(Hostile.request(1, body));
      assertThat(socket.getInputStream().read()).isIn(CLOSED, TLS_ALERT);
    } catch (IOException e) {
      // The member closed the connection during the write.
    }
  }

  @Test
  void put_oneMemberHasAForgedCertificate_excludesThatMember() {
    TcpCluster cluster = new TcpCluster(root, 3, o -> withLongTimeouts(o).tls(MEMBER));
    RaftStoreConfig forger =
        cluster.config("c").tls(TestCertificates.config("forger", "ca")).build();
    try (cluster;
        ReplicatedStore third = RaftStore.open(forger)) {
      cluster.bootstrap(List.of("a", "b"));
      cluster.get("a").kv().put("k", "v");

      assertThat(cluster.get("b").kv().get("k").utf8()).isEqualTo("v");
      assertThatThrownBy(() -> third.kv().get("k", o -> o.timeout(Duration.ofSeconds(1))))
          .isInstanceOf(UnavailableException.class);
      await().until(() -> third.cluster().localHealth().state().equals("REJECTED"));
    }
  }

  @Test
  void localHealth_certificatesHaveExpired_isRejectedAndReportsExpiry() {
    TlsConfig expired = TestCertificates.config("expired", "issuer-of-expired");
    try (TcpCluster cluster = new TcpCluster(root, 2, o -> o.tls(expired))) {
      cluster.startAll();
      ReplicatedStore store = cluster.any();

      LocalHealth health =
          await().until(store.cluster()::localHealth, now -> now.state().equals("REJECTED"));
      assertThat(health.ready()).isFalse();
      assertThat(health.reason()).contains("has expired");
      assertThat(store.status().alarms()).containsExactly(Alarm.CERTIFICATE_EXPIRED);
    }
  }

  @Test
  void open_unusableCertificate_throwsAndHoldsNoResources() {
    TcpCluster cluster = new TcpCluster(root, 1, o -> o);
    TlsConfig mixed =
        TlsConfig.pemFiles(
            TestCertificates.file("member.pem"),
            TestCertificates.file("renewed.key.pem"),
            TestCertificates.file("ca.pem"));

    assertThatThrownBy(() -> RaftStore.open(cluster.config("a").tls(mixed).build()))
        .isInstanceOfSatisfying(
            InvalidConfigException.class, e -> assertThat(e.option()).isEqualTo("tls"));
    try (ReplicatedStore store = RaftStore.open(cluster.config("a").tls(MEMBER).build())) {
      store.kv().put("k", "v");
    }
  }

  @Test
  void build_withTls_mayListenOnAllInterfaces() {
    RaftStoreConfig config =
        new TcpCluster(root, 1, o -> o.bindHost("0.0.0.0").tls(MEMBER)).config("a").build();

    assertThat(config.bindHost()).isEqualTo("0.0.0.0");
    assertThat(config.tls()).containsSame(MEMBER);
  }
}
