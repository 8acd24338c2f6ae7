package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.replistore.api.error.InvalidConfigException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Files that are not quite properties files. */
class SettingsFileTest {
  private static final String A = "a=127.0.0.1:1";
  private static final String B = "b=127.0.0.1:2";
  private static final String PEERS = "replistore.peers=";

  @TempDir Path folder;

  private RaftStoreConfig read(String text, Map<?, ?>... overrides) throws IOException {
    return RaftStoreConfig.builder()
        .clusterName("orders")
        .self("a", "127.0.0.1:1")
        .dataDirectory(folder)
        .settings(Files.writeString(folder.resolve("store.properties"), text), overrides)
        .build();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        PEERS + A + ",\n  " + B,
        PEERS + A + ",\r\n" + B,
        PEERS + A + ",\\ \n  " + B,
        PEERS + A + "\n  " + B,
        PEERS + "\n  " + A + ",\n  " + B,
        PEERS + "\n" + A + ",\n" + B,
        PEERS + "\n" + A + ", " + B,
        PEERS + "\na=10.0.0.1:7400\nb=10.0.0.2:7400",
        PEERS + "\na=10.0.0.1:7400\n,b=10.0.0.2:7400",
        PEERS + "\na=10.0.0.1:9000\n# the second\nb=10.0.0.2:9000",
        PEERS + "\na=10.0.0.1:9000\n,b=10.0.0.2:9000",
        PEERS + "\n" + A + "\n" + B + "\nreplistore.address=127.0.0.1:1",
        "replistore.peers:\n- " + A + "\n- " + B,
        "---\nreplistore:\n  peers: " + A + "," + B,
        PEERS + A + ",\n  " + B + " # the second",
        PEERS + A + "\n," + B,
        "replistore.peers:\n  a: 127.0.0.1:1\n  b: 127.0.0.1:2",
        "\nreplistore: {peers: \"" + A + "," + B + "\"}",
        "\n  export replistore.peers.b=127.0.0.1:2",
        "\n[replistore]\npeers = " + A + "," + B,
        "#!/bin/sh\n  export REPLISTORE_PEERS=" + A + "," + B,
        "\n\texport REPLISTORE_NEVER_BOOTSTRAPS=true",
        "\nset REPLISTORE_ZONE=eu",
        "\ndeclare -x REPLISTORE_VOTERS=\"3\"",
        "\nREPLISTORE_DATA_DIRECTORY=\"/data\";",
        "\nexport REPLISTORE_DATA_DIRECTORY=/data REPLISTORE_ZONE=eu",
        "\n$env:REPLISTORE_ZONE = 'eu'",
        "\n\"replistore.zone\"=eu",
        "replistore.join=\nnode-a=10.0.0.1:7400",
        "ENV MODE=fast \\\n    REPLISTORE_PEERS=" + A + "," + B
      })
  void lineThatWouldNotBeRead_isRejected(String text) {
    assertThatThrownBy(() -> read(text))
        .isInstanceOf(InvalidConfigException.class)
        .hasMessageContaining("line 2 of");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        PEERS + "\n\n" + A + "\n" + B + "\nreplistore.address=127.0.0.1:1",
        PEERS + "\n# the members\n" + A + ",\n" + B,
        "replistore.peers:\n\na: 10.0.0.1:7400\nb: 10.0.0.2:7400",
        "replistore.join=\n\nb=10.0.0.2:7400"
      })
  void membersAtADistanceFromTheirEmptyList_areRejected(String text) {
    assertThatThrownBy(() -> read(text))
        .isInstanceOf(InvalidConfigException.class)
        .hasMessageContainingAll("line 3 of", "remove the list if it is empty");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        PEERS + A + "\\\n," + B,
        PEERS + A + ",b=127.0.\\\n0.1\\\n:2",
        "# two files, concatenated\n\uFEFFexport REPLISTORE_PEERS=" + A + "," + B
      })
  void unusualButValidList_isReadWhole(String text) throws IOException {
    assertThat(read(text).peers()).hasSize(2);
  }

  @Test
  void latin1_isHarmless_exceptInAPropertyOfTheStore() throws IOException {
    Path file = folder.resolve("application.properties");
    RaftStoreConfig.Builder builder =
        RaftStoreConfig.builder().clusterName("orders").self("a").dataDirectory(folder);
    String text = "# café\ngröße=Ü\\\n  ß\n" + PEERS + A + "," + B + "\n";

    Files.writeString(file, text, StandardCharsets.ISO_8859_1);
    assertThat(builder.settings(file).build().peers()).hasSize(2);

    Files.writeString(file, text + "replistore.data-directory=é", StandardCharsets.ISO_8859_1);
    assertThatThrownBy(() -> builder.settings(file)).hasMessageContaining("is not in UTF-8");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        PEERS + A + ",\ndb.address=127.0.0.1:5432",
        PEERS + A + "\ndb=127.0.0.1:5432",
        PEERS + "\n\nlisten=127.0.0.1:8080",
        "replistore.join=\n\n# the web server\nlisten=127.0.0.1:8080",
        PEERS + "\n\nserver.listen=127.0.0.1:8080",
        "replistore.also-bind=\n\nlisten=127.0.0.1:8080",
        PEERS + "\ndb.primary=db1:5432\ndb.replica=db2:5432",
        "replistore.join=\n\n# the web server\nport:8080",
        "REPLISTORE_PEERS=\n\n# the cache\nREDIS_URL=redis://localhost:6379",
        "; replistore.zone=eu\ndatabase: replistore\nreplistore-ui.port=1"
      })
  void linesOfTheApplication_areIgnored(String text) throws IOException {
    assertThat(read(text)).hasToString(read("").toString());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "log.dir=C:\\logs\\\nreplistore.never-bootstraps=true",
        "log.dir=C:\\logs\\\r\n  replistore.never-bootstraps: true",
        "hosts=a,b,\\\nreplistore.never-bootstraps true",
        "OPTIONS=-Xmx1g \\\nexport REPLISTORE_NEVER_BOOTSTRAPS=true",
        "replistore.zone=eu\\\n" + PEERS + A + "," + B,
        "log.dir=logs\\\nreplistore.client.password=sesame"
      })
  void propertyAfterABackslash_isRejected(String text) {
    assertThatThrownBy(() -> read(text))
        .isInstanceOf(InvalidConfigException.class)
        .hasMessageContainingAll("line 2 of", "backslash at the end of line 1")
        .hasMessageNotContaining("sesame");
  }

  @ParameterizedTest
  @ValueSource(strings = {"db.password=sesame", "# sesame"})
  void ownLineThatSwallowsTheApplications_isRejected(String next) {
    assertThatThrownBy(() -> read("replistore.zone=eu\\\n" + next))
        .isInstanceOf(InvalidConfigException.class)
        .hasMessageContainingAll("replistore.zone in line 1 of", "ends with a backslash")
        .hasMessageNotContaining("sesame");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "hosts=a,\\\n  b,\\\nc\n",
        "log.dir=C:\\\\logs\\\\\n",
        "# C:\\logs\\\n",
        "log.dir=C:\\logs\\\n\n",
        "\\\n",
        "watched=server.port,\\\nreplistore.voters,\\\nreplistore.zone\n",
        "levels=root=info,\\\nreplistore.raft=debug\n"
      })
  void backslashThatSwallowsNoProperty_isAccepted(String before) throws IOException {
    assertThat(read(before + PEERS + A + ",\\\n  " + B))
        .hasToString(read(PEERS + A + "," + B).toString());
  }

  @Test
  void join_replacesThePeersOfAnEarlierSource() throws IOException {
    String file = PEERS + B + ",c=127.0.0.1:3\nreplistore.voters=3";

    assertThat(read(file, Map.of("REPLISTORE_JOIN", B)).peers()).isEmpty();
    assertThat(read(file, Map.of("REPLISTORE_JOIN", B, "REPLISTORE_PEERS", "")).peers()).isEmpty();
    assertThat(read(PEERS + A + "," + B, Map.of("REPLISTORE_JOIN", "")).peers()).hasSize(2);
  }

  /** Peers that replaced a join could bootstrap a second cluster. */
  @Test
  void peers_replaceNoJoin() {
    String join = "replistore.join=" + B;

    assertThatThrownBy(() -> read(join + "\n" + PEERS + A)).hasMessageContaining("together");
    assertThatThrownBy(() -> read(join, Map.of("REPLISTORE_PEERS", A)))
        .hasMessageContaining("together");
  }

  @Test
  void home_isExpanded() throws IOException {
    Path directory = read("export REPLISTORE_DATA_DIRECTORY=\"$HOME/data\"").dataDirectory();

    assertThat(directory).isAbsolute().hasFileName("data");
    assertThat(directory.toString()).doesNotContain("$");
  }

  @Test
  void backslashBeforeADot_separates_unlessAMemberIsUnderTheFormerName() throws IOException {
    String text = "replistore.data-directory=" + folder.toString().replace('\\', '/') + "/a\\.data";
    assertThat(read(text).dataDirectory()).isEqualTo(folder.resolve("a/.data"));

    Files.createFile(Files.createDirectory(folder.resolve("a.data")).resolve("IDENTITY"));
    assertThat(read(text).dataDirectory()).isEqualTo(folder.resolve("a.data"));
  }

  @Test
  void checkInterval_withoutAUnit_isMillisecondsExceptForWholeHours() throws IOException {
    String name = "replistore.corruption-check-interval=";

    assertThat(read(name + "3600").corruptionCheckInterval()).hasHours(1);
    assertThat(read(name + "500").corruptionCheckInterval()).hasMillis(500);
    assertThat(read(name + "18000").corruptionCheckInterval()).hasSeconds(18);
  }

  @Test
  void largeFile_isRejected() {
    assertThatThrownBy(() -> read("#".repeat((4 << 20) + 1))).hasMessageContaining("at most 4 MiB");
  }

  @ParameterizedTest
  @ValueSource(strings = {"pwd=sesame", "client.pwd=sesame", "api-key=a\\sesame"})
  void unknownName_isReportedWithItsLine_withoutItsValue(String line) {
    assertThatThrownBy(() -> read("\n\nreplistore." + line))
        .hasMessageContaining("line 3 of")
        .hasMessageNotContaining("sesame");
  }

  @Test
  void keyInPlaceOfItsPath_isNotShown() throws GeneralSecurityException, IOException {
    byte[] key = KeyPairGenerator.getInstance("EC").generateKeyPair().getPrivate().getEncoded();
    String body = Base64.getMimeEncoder().encodeToString(key).replace("\r\n", " ");
    String pem = "-----BEGIN PRIVATE KEY----- " + body + " -----END PRIVATE KEY-----";
    String encoded = Base64.getEncoder().encodeToString(pem.getBytes(StandardCharsets.US_ASCII));

    for (String text : List.of(pem, body, encoded)) {
      Path path = Path.of(text);
      RaftStoreConfig config =
          RaftStoreConfig.builder()
              .clusterName("orders")
              .self("a", "127.0.0.1:1")
              .dataDirectory(folder)
              .tls(TlsConfig.pemFiles(path, path, path))
              .build();
      Throwable failure = catchThrowable(() -> RaftStore.open(config).close());

      assertThat(failure).hasMessageContaining("needs the path of the key");
      assertThat(failure + " " + config + catchThrowable(() -> read("replistore.voters=" + text)))
          .doesNotContain(text.substring(40, 48));
    }
  }
}
