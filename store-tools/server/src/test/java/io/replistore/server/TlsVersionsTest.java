package io.replistore.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.core.NeedsProcesses;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NeedsProcesses
class TlsVersionsTest {
  @TempDir Path directory;

  private static String unwanted(String... arguments) {
    return TlsVersions.unwanted(Flags.of(List.of(arguments), Map.of())).orElse("");
  }

  @Test
  void unwanted_areThoseThatTheFlagsExclude() {
    assertThat(unwanted()).isEmpty();
    assertThat(unwanted("--tls-min-version=TLS1.2", "--tls-max-version=TLS1.3")).isEmpty();
    assertThat(unwanted("--tls-min-version=TLS1.3")).isEqualTo("TLSv1.2");
    assertThat(unwanted("--tls-min-version=tls1.3")).isEqualTo("TLSv1.2");
    assertThat(unwanted("--tls-max-version=TLS1.2")).isEqualTo("TLSv1.3");
    assertThatThrownBy(() -> unwanted("--tls-min-version=TLS1.1"))
        .hasMessageContaining("TLS1.2 or TLS1.3");
    assertThatThrownBy(() -> unwanted("--tls-min-version=TLS1.3", "--tls-max-version=TLS1.2"))
        .hasMessageContaining("above");
  }

  @Test
  void minVersion_clientWithAnOlderOne_isRejected() throws Exception {
    try (ServerProcess server =
        ServerProcess.start(directory, "https", "--auto-tls", "--tls-min-version=TLS1.3")) {
      assertThat(versionWith(server, "TLSv1.3")).isEqualTo("TLSv1.3");
      assertThatThrownBy(() -> versionWith(server, "TLSv1.2")).isInstanceOf(SSLException.class);
    }
  }

  @Test
  void cipherSuites_thatAreNotNamed_areRejected() throws Exception {
    String wanted = "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384";
    try (ServerProcess server =
        ServerProcess.start(directory, "https", "--auto-tls", "--cipher-suites=" + wanted)) {
      assertThat(sessionWith(server, "TLSv1.2").getCipherSuite()).isEqualTo(wanted);
      assertThatThrownBy(
              () -> sessionWith(server, "TLSv1.2", "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256"))
          .isInstanceOf(SSLException.class);
      assertThat(versionWith(server, "TLSv1.3")).isEqualTo("TLSv1.3");
    }
  }

  @Test
  void cipherSuites_unknownOrUnusable_rejected() {
    assertThat(unwantedSuites("TLS_RSA_WITH_AES_128_CBC_SHA,TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305"))
        .hasSize(5)
        .doesNotContain("TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256");
    assertThatThrownBy(() -> unwantedSuites("TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384,TLS_NONE"))
        .hasMessageContaining("unexpected TLS cipher suite \"TLS_NONE\"");
    assertThatThrownBy(() -> unwantedSuites("TLS_RSA_WITH_AES_128_CBC_SHA"))
        .hasMessageContaining("must include one of TLS_ECDHE_");
  }

  private static List<String> unwantedSuites(String wanted) {
    return CipherSuites.unwanted(Flags.of(List.of("--cipher-suites", wanted), Map.of()));
  }

  /** The version that both sides agree on, if the client offers only {@code version}. */
  private static String versionWith(ServerProcess server, String version) throws Exception {
    return sessionWith(server, version).getProtocol();
  }

  private static SSLSession sessionWith(ServerProcess server, String version, String... suites)
      throws Exception {
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, new TrustManager[] {new InsecureTrustManager()}, null);
    try (SSLSocket socket =
        (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", server.clientPort())) {
      socket.setEnabledProtocols(new String[] {version});
      if (suites.length > 0) {
        socket.setEnabledCipherSuites(suites);
      }
      socket.startHandshake();
      return socket.getSession();
    }
  }
}
