package io.replistore.raft.internal.io.transport.tcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.replistore.core.NeedsProcesses;
import io.replistore.core.internal.common.util.HostNames;
import io.replistore.core.internal.common.util.Resolver;
import io.replistore.raft.ChildJvm;
import io.replistore.raft.TlsConfig;
import io.replistore.raft.internal.io.transport.call.Peers;
import io.replistore.raft.internal.tls.TestCertificates;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.Security;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Connections to host names, in a JVM whose name service the test controls. */
@NeedsProcesses
class HostNamesTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  @TempDir Path directory;

  @Test
  void call_nameNoLongerResolves_reachesOnlyTheSameMemberAtItsLastAddress() throws Exception {
    ChildJvm.run(directory, List.of(), DnsOutage.class);
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void call_lookupsHang_reconnectsAtTheKnownAddresses() throws Exception {
    ChildJvm.run(directory, List.of(), DnsHangs.class);
  }

  @Test
  void call_underscoreWithTls_verifiesNameAndChain() throws Exception {
    ChildJvm.run(directory, List.of(), Underscore.class);
  }

  @Test
  void resolve_nameAppearsAndMoves_doesNotWaitForTheCacheOfTheJvm() throws Exception {
    ChildJvm.run(directory, List.of(), NewAddress.class);
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void connect_nameHasTwoAddresses_theOneThatLastWorkedDecides() throws Exception {
    ChildJvm.run(directory, List.of(), TwoAddresses.class);
  }

  private static Peers caller(TcpEnds ends, Optional<TlsConfig> tls) {
    Duration brief = Duration.ofSeconds(tls.isPresent() ? 20 : 1);
    TcpLimits limits = new TcpLimits(1 << 20, 1 << 20, 8, 16, brief, TIMEOUT, TIMEOUT);
    return ends.open("caller", "127.0.0.1:" + TcpEnds.freePort(), tls, limits);
  }

  private static void awaitResult(Peers caller, String address, String part) {
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() -> assertThat(TcpEnds.call(caller, address, "echo")).contains(part));
  }

  /**
   * Lists every spelling of the name, because DNS ignores case and the JDK's hosts file does not.
   */
  private static void publish(String ip) throws IOException {
    Stream<String> names = Stream.of("");
    for (char next : "db.test".toCharArray()) {
      names = names.flatMap(start -> Stream.of(start + next, start + Character.toUpperCase(next)));
    }
    ChildJvm.setHosts(ip + " " + String.join(" ", names.distinct().toList()) + "\n");
  }

  static final class DnsOutage {
    private DnsOutage() {}

    public static void main(String[] args) throws IOException {
      int port = TcpEnds.freePort();
      String address = "db.test:" + port;
      try (TcpEnds ends = new TcpEnds()) {
        publish("127.0.0.1");
        Peers caller = caller(ends, Optional.empty());
        Peers member = ends.open("a", address, Optional.empty());
        awaitResult(caller, address, "echo");

        ChildJvm.setHosts("");
        await().until(() -> catchThrowable(() -> HostNames.SYSTEM.resolve("db.test")) != null);
        caller.disconnect(address);
        awaitResult(caller, address, "echo");
        assertThat(caller.isNotRunning(address)).isFalse();

        // The name is gone for good: its IP address is silent, and is then reassigned.
        member.close();
        try (ServerSocket silent = new ServerSocket(port, 50, InetAddress.getByName("127.0.0.1"))) {
          awaitResult(caller, "db.test:" + silent.getLocalPort(), "timed out");
          assertThat(caller.isNotRunning(address)).isTrue();
        }
        ends.open("b", address, Optional.empty());
        awaitResult(caller, address, "b is here, not a");
        assertThat(caller.isNotRunning(address)).isTrue();

        publish("127.0.0.1");
        awaitResult(caller, address, "echo");
      }
    }
  }

  static final class DnsHangs {
    private DnsHangs() {}

    public static void main(String[] args) throws IOException, InterruptedException {
      Security.setProperty("networkaddress.cache.ttl", "0");
      // More names than a member has threads for lookups.
      List<String> hosts =
          Stream.of("a", "b", "c", "d", "e", "f").map(one -> one + ".test").toList();
      ChildJvm.setHosts("127.0.0.1 " + String.join(" ", hosts) + "\n");
      String port = ":" + TcpEnds.freePort();
      TcpEnds ends = new TcpEnds(); // Closing would wait for the lookups.
      Peers caller = caller(ends, Optional.empty());
      Peers member = ends.open("a", "127.0.0.1" + port, Optional.empty());
      hosts.forEach(host -> awaitResult(caller, host + port, "echo"));

      // A read of a pipe without a writer never ends.
      Path file = Path.of(System.getProperty("jdk.net.hosts.file"));
      Files.delete(file);
      assertThat(new ProcessBuilder("mkfifo", file.toString()).start().waitFor()).isZero();
      member.close();
      hosts.forEach(host -> awaitResult(caller, host + port, "cannot connect"));
      ends.open("a", "127.0.0.1" + port, Optional.empty());

      hosts.forEach(host -> awaitResult(caller, host + port, "echo"));
      awaitResult(caller, "127.0.0.1" + port, "echo");
      System.exit(0);
    }
  }

  static final class TwoAddresses {
    private TwoAddresses() {}

    public static void main(String[] args) throws IOException {
      ChildJvm.setHosts("127.0.0.1 db.test\n127.0.0.2 db.test\n");
      int port = TcpEnds.freePort();
      String address = "db.test:" + port;
      try (TcpEnds ends = new TcpEnds()) {
        TcpLimits limits =
            new TcpLimits(1 << 20, 1 << 20, 8, 16, TIMEOUT, Duration.ofMillis(300), TIMEOUT);
        Peers caller = ends.open("b", "127.0.0.1:" + TcpEnds.freePort(), Optional.empty(), limits);
        AtomicReference<Peers.Absence> absence = new AtomicReference<>();
        caller.whenAbsent(absence::set);
        Peers member = ends.open("a", address, Optional.empty());
        awaitResult(caller, address, "echo");

        try (ServerSocket dropping = new ServerSocket(port, 1, InetAddress.getByName("127.0.0.2"));
            // Linux drops further connections once these have filled the backlog.
            Socket _ = new Socket(dropping.getInetAddress(), port);
            Socket _ = new Socket(dropping.getInetAddress(), port)) {
          member.close();
          awaitResult(caller, address, "cannot connect");
          assertThat(caller.isNotRunning(address)).isTrue();
        }

        // A probe that tried the second address would wait here for a handshake.
        try (ServerSocket _ = new ServerSocket(port, 50, InetAddress.getByName("127.0.0.2"))) {
          AtomicBoolean isRefused = new AtomicBoolean();
          await().until(absence::get, Objects::nonNull).ifRefused(() -> isRefused.set(true));
          await().untilTrue(isRefused);
        }

        ends.openAt("127.0.0.2", "a", address);
        awaitResult(caller, address, "echo");
      }
    }
  }

  static final class NewAddress {
    private NewAddress() {}

    public static void main(String[] args) throws IOException {
      // Entries never expire, so that the test needs no time limit.
      Security.setProperty("networkaddress.cache.ttl", "-1");
      Security.setProperty("networkaddress.cache.negative.ttl", "-1");
      Resolver resolver = new Resolver(Runnable::run, (delay, task) -> {});
      assertThat(catchThrowable(() -> resolver.resolve("db.test").join())).isNotNull();

      for (String ip : List.of("127.0.0.2", "127.0.0.3")) {
        publish(ip);
        await()
            .atMost(TIMEOUT)
            .ignoreExceptions()
            .until(() -> resolver.resolve("db.test").join().addresses().toString().contains(ip));
      }
    }
  }

  static final class Underscore {
    private Underscore() {}

    public static void main(String[] args) throws IOException, GeneralSecurityException {
      ChildJvm.setHosts("127.0.0.1 shop_db_1 shop_db_2 db.shop_default a.db.shop_default\n");
      Path certificate = TestCertificates.file("compose.pem");
      TlsConfig tls =
          TlsConfig.pemFiles(certificate, TestCertificates.file("member.key.pem"), certificate);
      String port = ":" + TcpEnds.freePort();
      try (TcpEnds ends = new TcpEnds()) {
        ends.open("a", "shop_db_1" + port, Optional.of(tls));
        Peers caller = caller(ends, Optional.of(tls));
        assertThat(TcpEnds.call(caller, "shop_db_1" + port, "x")).isEqualTo("x");
        assertThat(TcpEnds.call(caller, "db.shop_default" + port, "x")).isEqualTo("x");
        for (String other : List.of("shop_db_2", "a.db.shop_default")) {
          assertThat(TcpEnds.call(caller, other + port, "x"))
              .contains("no DNS name that matches " + other);
        }

        assertThat(callWith(ends, TestCertificates.config("member", "ca"), port))
            .contains("certification path");
        assertThat(callWith(ends, tls.trustOnly(shown -> false), port)).contains("not accepted");
        SSLContext own = trusting(certificate);
        assertThat(callWith(ends, TlsConfig.contexts(() -> own), port)).contains("underscores");
      }
    }

    private static String callWith(TcpEnds ends, TlsConfig tls, String port) {
      return TcpEnds.call(caller(ends, Optional.of(tls)), "shop_db_1" + port, "x");
    }

    private static SSLContext trusting(Path pem) throws IOException, GeneralSecurityException {
      KeyStore trusted = KeyStore.getInstance("PKCS12");
      trusted.load(null, null);
      try (var in = Files.newInputStream(pem)) {
        trusted.setCertificateEntry(
            "ca", CertificateFactory.getInstance("X.509").generateCertificate(in));
      }
      TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
      trust.init(trusted);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, trust.getTrustManagers(), null);
      return context;
    }
  }
}
