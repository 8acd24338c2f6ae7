package io.replistore.server;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.replistore.api.error.AddressInUseException;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.maintenance.AutoCompaction;
import io.replistore.gateway.GatewayConfig;
import io.replistore.raft.RaftStoreConfig;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Configuration files in the forms that users write. */
class FlagsFileTest extends FlagsFixture {
  @Test
  void file_asSavedOnWindows_isRead() throws IOException {
    Flags flags =
        file(
            "\uFEFF# a comment\r\n"
                + "name: 'a # b'\r\n"
                + "data-dir: \"d\" # where\r\n"
                + "client-transport-security:\r\n"
                + "  cert-file: c.pem\r\n"
                + "  client-cert-auth: True\r\n"
                + "peer-transport-security:\r\n"
                + "  key-file: k.pem\r\n\r\n"
                + "max-txn-ops: 9\r\n"
                + "wal-dir:\r\n");
    assertThat(flags.text("name", "")).isEqualTo("a # b");
    assertThat(flags.text("data-dir", "")).isEqualTo("d");
    assertThat(flags.text("cert-file", "")).isEqualTo("c.pem");
    assertThat(flags.isOn("client-cert-auth")).isTrue();
    assertThat(flags.text("peer-key-file", "")).isEqualTo("k.pem");
    assertThat(flags.number("max-txn-ops", 0)).isEqualTo(9);
  }

  @Test
  void file_sampleOfEtcd_listsAndEmptyNames() throws IOException {
    Flags flags =
        file(
            """
            name: 'default'
            peer-transport-security:
              # Allowed CN for inter peer authentication.
              allowed-cn:
              allowed-hostname:
            log-outputs: [stderr]
            cipher-suites: [
              TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256, # the first one
              TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384
            ]
            cors: ["http://a", 'http://b']
            """);
    assertThat(flags.list("cipher-suites", "")).hasSize(2);
    assertThat(flags.list("cors", "")).containsExactly("http://a", "http://b");
    assertThat(file("peer-transport-security:\n  allowed-cn: a\n").text("peer-cert-allowed-cn", ""))
        .isEqualTo("a");
  }

  @Test
  void file_generated_hasBlockListsAndNumericDurations() throws IOException {
    Flags flags =
        file(
            """
            experimental-watch-progress-notify-interval: 5000000000
            log-outputs:
            - stderr
            cors:
              - http://a
              - "http://b"
            name: a
            """);
    assertThat(flags.list("log-outputs", "")).containsExactly("stderr");
    assertThat(flags.list("cors", "")).containsExactly("http://a", "http://b");
    assertThat(flags.text("name", "")).isEqualTo("a");
    assertThat(new GatewayOptions(flags).config().progressInterval())
        .isEqualTo(Duration.ofSeconds(5));
  }

  @Test
  void file_invalid_namesTheLine() {
    assertThatThrownBy(() -> file("name: a\n- b\n")).hasMessageContaining("line 2");
    assertThatThrownBy(() -> file("name: a\n\tdata-dir: b\n")).hasMessageContaining("line 2");
    assertThatThrownBy(() -> file("name: a\nname: b\n")).hasMessageContaining("second time");
    assertThatThrownBy(() -> file("name: 'a\n")).hasMessageContaining("unclosed");
    assertThatThrownBy(() -> file("name: a\nnmae: a\n"))
        .hasMessageEndingWith("etcd.conf.yml, line 2: unknown flag --nmae");
  }

  @Test
  void file_valueThatCannotBeUsed_namesTheLineAndTheCause() {
    Map<String, String> causes =
        Map.of(
            "max-txn-ops: many", "--max-txn-ops must be a number",
            "heartbeat-interval: 900", "five times --heartbeat-interval",
            "listen-peer-urls: localhost", "must be URLs",
            "force-new-cluster: Yes", "is not supported",
            "listen-peer-urls: http://localhost:99999", "ports up to 65535",
            "snapshot-count: -1", "--snapshot-count must be at least 0",
            "name: a b", "a b");
    causes.forEach((line, cause) ->
        assertThatThrownBy(
                () -> {
                  Flags flags = file("# mine\ndata-dir: d\n" + line);
                  flags.use(() -> new MemberOptions(flags).builder().build());
                })
            .isInstanceOf(UsageException.class)
            .hasMessageContainingAll("etcd.conf.yml, line 3: ", cause));
  }

  @Test
  void file_certificateIsMissing_isReportedBeforeAnythingIsOpened() throws IOException {
    Flags flags = file("client-transport-security:\n  key-file: no.key\n  cert-file: no.pem\n");

    assertThatThrownBy(() -> flags.use(new GatewayOptions(flags)::config))
        .hasMessageEndingWith("line 3: --cert-file must be a readable file, but is \"no.pem\"");
  }

  @Test
  void file_theStoreRejectsAValue_namesItsLineAndNoOther() throws IOException {
    Flags flags =
        file(
            """
            name: a
            data-dir: a
            listen-client-urls: http://127.0.0.1:2379
            listen-peer-urls: http://127.0.0.1:237
            listen-metrics-urls: http://127.0.0.1:9,http://127.0.0.1:2381
            client-transport-security:
              cert-file: a.pem
              key-file: a.key
            """);

    assertThat(reported(flags, new InvalidConfigException("tls", "a.key", "is not like a.pem")))
        .contains("line 8: ");
    assertThat(reported(flags, new InvalidConfigException("tls", "[a.pem, a.key]", "do not match")))
        .contains("line 7: ");
    assertThat(reported(flags, new UsageException("not --name", "data-dir"))).contains("line 2: ");
    assertThat(reported(flags, new InvalidConfigException("dataDirectory", "a", "is a file")))
        .contains("line 2: ");
    assertThat(reported(flags, new AddressInUseException("127.0.0.1:2379"))).contains("line 3: ");
    assertThat(reported(flags, new AddressInUseException("127.0.0.1:2381"))).contains("line 5: ");
    assertThat(reported(flags, new AddressInUseException("127.0.0.1:1"))).doesNotContain("line");
  }

  private static String reported(Flags flags, RuntimeException rejection) {
    return catchThrowable(() ->
            flags.use(() -> {
              throw rejection;
            }))
        .getMessage();
  }

  /** It would otherwise serve clients without the TLS that was asked for. */
  @Test
  void file_sectionInOneLine_isNeverDropped() throws IOException {
    assertThat(file("client-transport-security: {cert-file: c.pem}\n").text("cert-file", ""))
        .isEqualTo("c.pem");
    assertThatThrownBy(() -> file("client-transport-security: c.pem\n"))
        .hasMessageContainingAll("line 1", "name: value");
    assertThat(file("client-transport-security: {}\n").names()).isEmpty();
  }

  @Test
  void file_quotationMarksWithinQuotes_areRead() throws IOException {
    Flags flags =
        file("name: 'Anna''s #1' # hers\ndata-dir: \"C:\\\\a \\\" #\"\nwal-dir: '' # no\n");

    assertThat(flags.text("name", "")).isEqualTo("Anna's #1");
    assertThat(flags.text("data-dir", "")).isEqualTo("C:\\a \" #");
    assertThat(flags.has("wal-dir")).isFalse();
  }

  @Test
  void file_inUtf16WithoutAMark_reportsIt() {
    assertThatThrownBy(() -> file(new String("name: a".getBytes(UTF_16LE), UTF_8)))
        .hasMessageContaining("not in UTF-8");
  }

  @Test
  void file_valuesInOtherLetterCase_meanTheSame() throws IOException {
    Flags flags =
        file(
            """
            name: Anna
            initial-advertise-peer-urls: HTTP://localhost:2380
            initial-cluster: Anna=Http://localhost:2380
            initial-cluster-state: New
            auto-compaction-mode: PERIODIC
            auto-compaction-retention: 90M
            auth-token: Simple
            cipher-suites: [tls_ecdhe_rsa_with_aes_128_gcm_sha256]
            cors: NULL
            console: On
            """);

    RaftStoreConfig member = new MemberOptions(flags).builder().build();
    assertThat(member.self().name()).isEqualTo("Anna");
    assertThat(member.autoCompaction()).isEqualTo(AutoCompaction.keepFor(Duration.ofMinutes(90)));
    GatewayConfig clients = new GatewayOptions(flags).config();
    assertThat(clients.hasConsole()).isTrue();
    assertThat(clients.origins()).isEmpty();
    assertThat(CipherSuites.unwanted(flags))
        .isNotEmpty()
        .doesNotContain("TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256");
  }
}
