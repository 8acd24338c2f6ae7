package io.replistore.raft.internal.io.transport.tcp;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.NeedsSockets;
import io.replistore.raft.TlsConfig;
import io.replistore.raft.internal.io.transport.call.Peers;
import io.replistore.raft.internal.tls.TestCertificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which peers are accepted under mutual TLS, and how rejections are logged. */
@NeedsSockets
class TlsTest {
  private static final Optional<TlsConfig> MEMBER =
      Optional.of(TestCertificates.config("member", "ca"));

  @TempDir Path directory;

  private final TcpEnds ends = new TcpEnds();
  private final int port = TcpEnds.freePort();
  private final String address = "localhost:" + port;

  @AfterEach
  void close() {
    ends.close();
  }

  private Peers caller(Optional<TlsConfig> tls) {
    return ends.open("b", "localhost:" + TcpEnds.freePort(), tls);
  }

  @Test
  void call_bothSignedByTheCa_getsAResponse() {
    ends.open("a", address, MEMBER);
    Peers caller = caller(MEMBER);

    assertThat(TcpEnds.call(caller, address, "x")).isEqualTo("x");
    assertThat(TcpEnds.call(caller, "127.0.0.1:" + port, "y")).isEqualTo("y");
    assertThat(ends.rejections).isEmpty();
  }

  @Test
  void call_largeAndShortFramesTogether_arriveWhole() {
    ends.open("a", address, MEMBER);
    Peers caller = caller(MEMBER);
    List<String> texts =
        IntStream.range(0, 20).mapToObj(i -> (i + ",").repeat(i % 2 == 0 ? 1 : i * 5_000)).toList();

    List<CompletableFuture<String>> responses =
        texts.stream().map(text -> TcpEnds.send(caller, address, text)).toList();

    assertThat(responses).map(CompletableFuture::join).isEqualTo(texts);
  }

  @Test
  void call_withCertificateOfAnotherCa_isRejected() {
    ends.open("a", address, MEMBER);
    Peers other = caller(Optional.of(TestCertificates.config("stranger", "ca")));
    Peers forger = caller(Optional.of(TestCertificates.config("forger", "ca")));

    assertThat(TcpEnds.call(other, address, "x")).isNotEqualTo("x");
    ends.awaitRejection("TLS failed, Empty client certificate chain");
    assertThat(TcpEnds.call(forger, address, "x")).isNotEqualTo("x");
    ends.awaitRejection("TLS failed, Path does not chain");
    assertStillServes();
  }

  @Test
  void call_withRevokedCertificate_isRejected() {
    TlsConfig withList =
        TlsConfig.pemFiles(
            TestCertificates.file("member.pem"),
            TestCertificates.file("member.key.pem"),
            TestCertificates.file("ca.pem"),
            TestCertificates.file("renewed.crl.pem"));
    ends.open("a", address, Optional.of(withList));

    Peers revoked = caller(Optional.of(TestCertificates.config("renewed", "ca")));
    assertThat(TcpEnds.call(revoked, address, "x")).isNotEqualTo("x");
    ends.awaitRejection("CN=renewed is revoked");
    assertStillServes();
  }

  @Test
  void call_certificateIsNotAccepted_isRejectedByBothSides() {
    TlsConfig own = TestCertificates.config("member", "ca");
    TlsConfig choosy =
        own.trustOnly(shown -> shown.getSubjectX500Principal().getName().equals("CN=member"));
    ends.open("a", address, Optional.of(choosy));

    Peers other = caller(Optional.of(TestCertificates.config("renewed", "ca")));
    assertThat(TcpEnds.call(other, address, "x")).isNotEqualTo("x");
    ends.awaitRejection("CN=renewed is not accepted by the application");
    assertStillServes();
    assertThat(TcpEnds.call(caller(Optional.of(own.trustOnly(shown -> false))), address, "x"))
        .contains("CN=member is not accepted by the application");
  }

  @Test
  void call_toAMemberOfAnotherCa_isNotSent() {
    ends.open("a", address, Optional.of(TestCertificates.config("stranger", "ca")));

    assertThat(TcpEnds.call(caller(MEMBER), address, "x"))
        .contains("TLS failed")
        .contains("certification path");
  }

  /** As CAs issue them for web servers. */
  @Test
  void call_certificateIsForServersOnly_isRejectedAndReportsWhatItNeeds() {
    ends.open("a", address, Optional.of(TestCertificates.config("member", "server-ca")));

    assertThat(
            TcpEnds.call(
                caller(Optional.of(TestCertificates.config("server", "ca"))), address, "x"))
        .isNotEqualTo("x");
    ends.awaitRejection("extendedKeyUsage=serverAuth,clientAuth");
  }

  private void assertStillServes() {
    assertThat(TcpEnds.call(caller(MEMBER), address, "still")).isEqualTo("still");
  }

  @Test
  void call_hostDoesNotMatchTheCertificate_isNotSent() {
    ends.open("a", address, Optional.of(TestCertificates.config("elsewhere", "ca")));

    assertThat(TcpEnds.call(caller(MEMBER), address, "x"))
        .contains("TLS failed")
        .contains("localhost");
    assertThat(TcpEnds.call(caller(MEMBER), "127.0.0.1:" + port, "x")).contains("TLS failed");
  }

  @Test
  void connect_withoutCertificate_isRejected() throws Exception {
    ends.open("a", address, MEMBER);
    try (SSLSocket socket = withoutCertificate()) {
      socket.startHandshake();
      socket.getOutputStream().write(1);
      // With TLS 1.3 the client notices the rejection only when it reads.
      assertThat(readsSomething(socket)).isFalse();
    } catch (IOException e) {
      // Rejected in the handshake.
    }
    ends.awaitRejection("TLS failed, Empty client certificate chain");
    assertStillServes();
  }

  private static boolean readsSomething(SSLSocket socket) {
    try {
      return socket.getInputStream().read() >= 0;
    } catch (IOException e) {
      return false;
    }
  }

  /** Trusts any server, and presents no certificate. */
  private SSLSocket withoutCertificate() throws Exception {
    TrustManager trustAll =
        new X509TrustManager() {
          @Override
          public void checkClientTrusted(X509Certificate[] chain, String type) {}

          @Override
          public void checkServerTrusted(X509Certificate[] chain, String type) {}

          @Override
          public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
          }
        };
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, new TrustManager[] {trustAll}, new SecureRandom());
    return (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", port);
  }

  @Test
  void call_plaintextToTls_isRejected() {
    ends.open("a", address, MEMBER);

    assertThat(TcpEnds.call(caller(Optional.empty()), address, "x")).contains("closed");
    ends.awaitRejection("TLS is required");
    assertStillServes();
  }

  @Test
  void call_tlsToPlaintext_isRejected() {
    ends.open("a", address, Optional.empty());

    assertThat(TcpEnds.call(caller(MEMBER), address, "x")).isNotEqualTo("x");
    ends.awaitRejection("not the member protocol");
    assertThat(TcpEnds.call(caller(Optional.empty()), address, "still")).isEqualTo("still");
  }

  @Test
  void connect_unsupportedCipherSuite_isRejected() throws Exception {
    ends.open("a", address, MEMBER);
    try (SSLSocket socket = withoutCertificate()) {
      socket.setEnabledProtocols(new String[] {"TLSv1.2"});
      socket.setEnabledCipherSuites(new String[] {"TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA256"});
      socket.startHandshake();
    } catch (IOException e) {
      // Expected: this suite does not detect tampering.
    }
    ends.awaitRejection("TLS failed, no cipher suites in common");
  }

  @Test
  void call_certificateIsReplaced_newConnectionsPresentTheNewOne() throws Exception {
    replace("member");
    ends.open("a", address, Optional.of(files()));
    Peers old = caller(MEMBER);
    assertThat(TcpEnds.call(old, address, "x")).isEqualTo("x");
    assertThat(presentedName()).isEqualTo("CN=member");
    replace("renewed");

    assertThat(presentedName()).isEqualTo("CN=renewed");
    assertThat(TcpEnds.call(old, address, "y")).isEqualTo("y");
    assertStillServes();
  }

  private TlsConfig files() {
    return TlsConfig.pemFiles(
        directory.resolve("cert.pem"),
        directory.resolve("key.pem"),
        TestCertificates.file("ca.pem"));
  }

  private void replace(String member) throws IOException {
    put(member + ".pem", "cert.pem");
    put(member + ".key.pem", "key.pem");
  }

  private void put(String source, String name) throws IOException {
    Path fresh = Files.copy(TestCertificates.file(source), directory.resolve("fresh"));
    Files.move(fresh, directory.resolve(name), StandardCopyOption.REPLACE_EXISTING);
  }

  /** The subject of the certificate that the member presents. */
  private String presentedName() throws Exception {
    try (SSLSocket socket = withoutCertificate()) {
      socket.startHandshake();
      X509Certificate shown = (X509Certificate) socket.getSession().getPeerCertificates()[0];
      return shown.getSubjectX500Principal().getName();
    }
  }
}
