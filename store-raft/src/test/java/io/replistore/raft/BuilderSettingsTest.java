package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.error.InvalidConfigException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BuilderSettingsTest {
  private static final String FILE =
      """
      replistore.cluster=orders
      replistore.member=b
      replistore.peers=a=127.0.0.1:7400, b=127.0.0.1:7401
      replistore.data-directory=data
      server.port=8080
      """;

  @TempDir Path folder;

  private RaftStoreConfig read(String more, Map<?, ?>... overrides) throws IOException {
    Path file = Files.writeString(folder.resolve("store.properties"), FILE + more);
    return RaftStoreConfig.builder().settings(file, overrides).build();
  }

  @Test
  void self_findsItsAddressInAListOfPeers() throws IOException {
    assertThat(
            RaftStoreConfig.builder()
                .clusterName("orders")
                .self("b")
                .peers("a=127.0.0.1:7400, b=127.0.0.1:7401")
                .dataDirectory(Path.of("data"))
                .build())
        .hasToString(read("").toString());
    assertThat(read("").selfAddress()).isEqualTo("127.0.0.1:7401");
  }

  @Test
  void environment_overridesTheFile() throws IOException {
    RaftStoreConfig config =
        read(
            "replistore.never-bootstraps=true\nreplistore.quota=1Gi\nreplistore.sessionTtl=1m",
            Map.of(
                "REPLISTORE_NEVER_BOOTSTRAPS",
                "false",
                "REPLISTORE_RESTORE_FROM",
                folder,
                "REPLISTORE_FORCE_NEW_CLUSTER",
                "b:7c0e51d29a4b8f63:12"));

    assertThat(config.neverBootstraps()).isFalse();
    assertThat(config.limits().quotaBytes()).isEqualTo(1L << 30);
    assertThat(config.sessionTtl()).hasMinutes(1);
    assertThat(config.restoreFrom()).isPresent();
    assertThat(config.forceNewCluster()).hasValue("b:7c0e51d29a4b8f63:12");
  }

  @Test
  void catchUpTimeout_isRead_andMayBeZero() throws IOException {
    assertThat(read("").catchUpTimeout()).hasSeconds(10);
    assertThat(read("replistore.catch-up-timeout=1m").catchUpTimeout()).hasMinutes(1);
    assertThat(read("replistore.catch-up-timeout=0").catchUpTimeout()).isZero();
    assertThat(read("", Map.of("REPLISTORE_CATCH_UP_TIMEOUT", "0s")).catchUpTimeout()).isZero();
  }

  @Test
  void variables_ofOtherPrograms_areNoTypos() throws IOException {
    Map<String, String> others =
        Map.of(
            "REPLISTORE_PORT",
            "tcp://127.0.0.1:1",
            "REPLISTORE_BIND_PORT",
            "tcp://127.0.0.1:1",
            "REPLISTORE_PEERS_SERVICE_HOST",
            "127.0.0.1",
            "REPLISTORE_PEERS_PORT_1_TCP_PORT",
            "1",
            "REPLISTORE_TLS_SERVICE_HOST",
            "127.0.0.1",
            "REPLISTORE_TLS_SERVICE_PORT_PEER",
            "1",
            "REPLISTORE_VERSION",
            "1");

    assertThat(read("", others)).hasToString(read("").toString());
    assertThatThrownBy(() -> read("", Map.of("REPLISTORE_VOTER", "3")))
        .hasMessageContaining("did you mean replistore.voters?");
  }

  @Test
  void variable_unknownInTheTlsSection_isRejected() {
    assertThatThrownBy(() -> read("", Map.of("REPLISTORE_TLS_AUTHORITIES", "ca.pem")))
        .hasMessageContainingAll("REPLISTORE_TLS_AUTHORITIES", "is not a known property");
  }

  @Test
  void file_withByteOrderMarkQuotesAndBlanks_meansTheSame() throws IOException {
    String text = "\uFEFF" + FILE.replaceAll("=(.*)\n", " = \"$1\" \t\r\n");

    assertThat(read(text, "UTF-8")).hasToString(read("").toString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-16", "UTF-16LE", "ISO-8859-1"})
  void file_inAnotherEncoding_isRejected(String charset) {
    assertThatThrownBy(() -> read(FILE + "replistore.data-directory=données", charset))
        .isInstanceOf(InvalidConfigException.class)
        .hasMessageContaining("is not in UTF-8");
  }

  @Test
  void file_withLatin1OnlyInOtherLines_isRead() throws IOException {
    assertThat(read("# für Zürich\ncity=Zürich\n" + FILE, "ISO-8859-1"))
        .hasToString(read("").toString());
  }

  private RaftStoreConfig read(String text, String charset) throws IOException {
    Path file = Files.write(folder.resolve("encoded.properties"), text.getBytes(charset));
    return RaftStoreConfig.builder().settings(file).build();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "qouta=1GB | did you mean replistore.quota?",
        "session-ttl=15 | has no unit",
        "voters=2 | must be 1, 3, 5 or 7",
        "member= | replistore.member must be given",
        "peers= | replistore.address must be given, unless this member is listed in peers",
        "member=c | must contain this member as c=",
        "peers[0]=a=127.0.0.1:1 | separated by commas",
        "tls.private-key=key.pem | replistore.tls.certificate must be set",
        "backup.directory=backups | only read by the Spring Boot starter",
        "client.password=hunter2 | of a client; remove it: ******",
        "data-directory=C:\\data | has a backslash",
        "zone=eu # west | has a comment",
        "data-directory=${HOME} | unresolved placeholder"
      })
  void mistake_isExplained(String line, String message) {
    assertThatThrownBy(() -> read("replistore." + line))
        .isInstanceOf(InvalidConfigException.class)
        .hasMessageContaining(message);
  }

  @Test
  void valueOutOfRange_isReportedWhereItWasSet() throws IOException {
    assertThatThrownBy(() -> read("replistore.voters=2"))
        .hasMessageStartingWith("replistore.voters in line 6 of");
    assertThatThrownBy(() -> read("replistore.member=c"))
        .hasMessageStartingWith("replistore.peers in line 3 of");
    assertThatThrownBy(() -> read("replistore.voters=3", Map.of("REPLISTORE_VOTERS", "2")))
        .hasMessageStartingWith("replistore.voters must be");

    Path file = Files.writeString(folder.resolve("valid"), FILE + "replistore.voters=3");
    assertThatThrownBy(() -> RaftStoreConfig.builder().settings(file).voters(2).build())
        .hasMessageStartingWith("voters must be");
  }

  @Test
  void emptyVariable_keepsTheValueOfTheFile() throws IOException {
    var empty = Map.of("REPLISTORE_PEERS", "", "REPLISTORE_NEVER_BOOTSTRAPS", " ");
    RaftStoreConfig config = read("replistore.never-bootstraps=true", empty);

    assertThat(config.neverBootstraps()).isTrue();
    assertThat(config.selfAddress()).isEqualTo("127.0.0.1:7401");
  }

  @Test
  void typoThatTheStarterTolerates_isRejected() {
    assertThatThrownBy(() -> read("", Map.of("REPLISTORE_NEVER_BOOTSTRAP", "true")))
        .hasMessageContaining("did you mean replistore.never-bootstraps?");
  }
}
