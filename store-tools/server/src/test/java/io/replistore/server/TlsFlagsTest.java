package io.replistore.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.gateway.GatewayConfig;
import io.replistore.raft.RaftStoreConfig;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Flags that describe the same port agree, or the start is rejected. */
class TlsFlagsTest {
  private static final Map<String, String> SHORT_FORMS =
      Map.of(
          "peer=", "--listen-peer-urls=",
          "own=", "--initial-advertise-peer-urls=",
          "cluster=", "--initial-cluster=",
          "client=", "--listen-client-urls=",
          "told=", "--advertise-client-urls=",
          "metrics=", "--listen-metrics-urls=",
          "PEER_FILES", "--peer-cert-file=PEM --peer-key-file=PEM --peer-trusted-ca-file=PEM",
          "CLIENT_FILES", "--cert-file=PEM --key-file=PEM");

  @TempDir Path directory;
  private Path pem;

  /** It only has to exist: certificates are read when a port is opened. */
  @BeforeEach
  void createFile() throws IOException {
    pem = Files.createFile(directory.resolve("any.pem"));
  }

  /** The last column has the protection of the peer port and the client ports, or the error. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --name=default                                             | plaintext, plaintext
          peer=https://h:1 own=https://h:1 PEER_FILES                | TLS, plaintext
          peer=https://h:1 own=https://h:1 --peer-auto-tls           | TLS, plaintext
          peer=http://h:1 own=https://h:1 PEER_FILES                 | TLS, plaintext
          own=https://h:1 cluster=default=http://h:1 PEER_FILES      | TLS, plaintext
          own=https://h:1 PEER_FILES --peer-auto-tls                 | TLS, plaintext
          peer=http://h:1 own=http://h:1 PEER_FILES                  | plaintext, plaintext
          peer=http://h:1,https://h:2 own=http://h:1                 | plaintext, plaintext
          --peer-auto-tls --peer-client-cert-auth                    | plaintext, plaintext
          peer=https://h:1 PEER_FILES --peer-client-cert-auth        | --listen-peer-urls has "https
          peer=https://h:1 own=http://h:1 --peer-auto-tls            | --listen-peer-urls has "https
          peer=https://h:1 own=http://h:1,https://i:1 PEER_FILES     | --listen-peer-urls has "https
          peer=http://0.0.0.0:1,https://h:1 PEER_FILES               | --listen-peer-urls has "https
          peer=http://h:1,http://0.0.0.0:2,https://h:2               | --listen-peer-urls has "https
          own=http://h:1 cluster=default=https://h:1 PEER_FILES      | --initial-cluster has "https
          own=http://h:1 cluster=default=http://h:1,b=https://i:1    | --initial-cluster has "https
          own=https://h:1                                            | need --peer-cert-file
          own=https://h:1 --peer-cert-file=PEM --peer-key-file=PEM   | need --peer-trusted-ca-file
          own=https://h:1 --peer-auto-tls --peer-client-cert-auth    | --peer-client-cert-auth has no
          own=https://h:1 --peer-auto-tls --peer-trusted-ca-file=PEM | --peer-trusted-ca-file has no
          own=https://h:1 --peer-auto-tls --peer-crl-file=PEM        | --peer-crl-file needs
          client=https://h:1 CLIENT_FILES                            | plaintext, TLS
          client=https://h:1 --auto-tls --client-cert-auth=false     | plaintext, TLS
          client=https://h:1 told=http://h:1 CLIENT_FILES            | plaintext, TLS
          client=https://h:1 CLIENT_FILES --client-cert-auth         | plaintext, mutual TLS
          client=https://h:1 CLIENT_FILES --trusted-ca-file=PEM      | plaintext, mutual TLS
          client=https://h:1,http://h:2 CLIENT_FILES                 | plaintext, TLS and plaintext
          client=http://h:1 told=https://proxy:1                     | plaintext, plaintext
          client=http://h:1 --auto-tls --client-cert-auth            | plaintext, plaintext
          client=https://h:1                                         | need --cert-file
          client=https://h:1 --key-file=PEM                          | need --cert-file
          client=https://h:1 --cert-file=PEM                         | needs --key-file
          --listen-client-http-urls=https://h:1                      | need --cert-file
          client=https://h:1 --auto-tls --client-cert-auth           | --client-cert-auth has no
          client=https://h:1 --auto-tls --trusted-ca-file=PEM        | --trusted-ca-file has no
          client=https://h:1 CLIENT_FILES --client-cert-allowed-cn=a | --client-cert-allowed-cn needs
          client=https://h:1 metrics=http://h:2 CLIENT_FILES         | plaintext, TLS
          client=https://h:1 metrics=https://h:1 CLIENT_FILES        | plaintext, TLS
          metrics=https://h:2                                        | need --cert-file
          metrics=https://h:2 --auto-tls --client-cert-auth          | --client-cert-auth has no
          client=http://h:1 metrics=https://h:1 CLIENT_FILES         | --listen-metrics-urls has
          metrics=https://h:2,http://h:2 CLIENT_FILES                | --listen-metrics-urls has
          """)
  void flags_protectEveryHttpsPort_orAreRejected(String command, String expected) {
    Flags flags = flags(command);
    if (expected.contains("--")) {
      assertThatThrownBy(() -> protection(flags))
          .isInstanceOf(UsageException.class)
          .hasMessageContaining(expected);
    } else {
      assertThat(protection(flags)).isEqualTo(expected);
    }
  }

  @Test
  void mismatchThatStarts_isAWarning() {
    List<URI> http = List.of(URI.create("http://h:1"));
    List<URI> https = List.of(URI.create("https://h:1"));
    Flags none = flags("--name=a");

    assertThat(TlsFlags.checkPeers(none, http, http, http, false)).isEmpty();
    assertThat(TlsFlags.checkClients(none, http, http, http)).isEmpty();
    assertThat(TlsFlags.checkPeers(none, http, http, https, true).toString())
        .contains("--initial-cluster has");
    assertThat(TlsFlags.checkPeers(flags("PEER_FILES"), http, http, http, false).toString())
        .contains("despite --peer-cert-file");
    assertThat(TlsFlags.checkClients(flags("--client-cert-auth"), http, https, http).toString())
        .contains("despite --client-cert-auth", "has no https:// URL");
  }

  private Flags flags(String command) {
    List<String> arguments = new ArrayList<>(List.of("--data-dir=" + directory.resolve("data")));
    for (String word : command.split(" ")) {
      String start = word.replaceFirst("(?<==).*", "");
      String full = SHORT_FORMS.getOrDefault(start, start) + word.substring(start.length());
      Stream.of(full.split(" "))
          .map(flag -> flag.replace("=PEM", "=" + pem))
          .forEach(arguments::add);
    }
    return Flags.of(arguments, Map.of());
  }

  private static String protection(Flags flags) {
    RaftStoreConfig member = new MemberOptions(flags).builder().build();
    GatewayConfig clients = new GatewayOptions(flags).config();
    String others = clients.plaintextAddresses().isEmpty() ? "" : " and plaintext";
    return (member.tls().isPresent() ? "TLS, " : "plaintext, ")
        + clients
            .tls()
            .map(tls -> (tls.needsClientCertificate() ? "mutual TLS" : "TLS") + others)
            .orElse("plaintext");
  }
}
