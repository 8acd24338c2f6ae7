package io.replistore.server;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.replistore.api.error.AddressInUseException;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.maintenance.AutoCompaction;
import io.replistore.gateway.GatewayAuth;
import io.replistore.gateway.GatewayConfig;
import io.replistore.raft.RaftStoreConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Flags, variables and files in the forms that users write. */
class FlagsTest {
  @TempDir Path directory;

  private static Flags flags(String... arguments) {
    return Flags.of(List.of(arguments), Map.of());
  }

  private Flags file(String text) throws IOException {
    Path file = directory.resolve("etcd.conf.yml");
    Files.writeString(file, text);
    return Flags.of(List.of("--config-file", file.toString()), Map.of("ETCD_NAME", "ignored"));
  }

  @Test
  void commandLine_allForms_overrideTheEnvironment() {
    Flags flags =
        Flags.of(
            List.of(
                "--experimental-initial-corrupt-check",
                "--name",
                "a",
                "-data-dir=d",
                "--client-cert-auth",
                "--max-txn-ops=7"),
            Map.of("ETCD_NAME", "b", "ETCD_INITIAL_CLUSTER_TOKEN", "t", "ETCD_VERSION", "v3"));
    assertThat(flags.text("name", "")).isEqualTo("a");
    assertThat(flags.text("initial-cluster-token", "")).isEqualTo("t");
    assertThat(flags.isOn("client-cert-auth")).isTrue();
    assertThat(flags.number("max-txn-ops", 0)).isEqualTo(7);
  }

  @Test
  void switches_allBooleanSpellingsOfGo_areAccepted() {
    for (String on : List.of("1", "t", "T", "TRUE", "true", "True")) {
      assertThat(flags("--client-cert-auth=" + on).isOn("client-cert-auth")).isTrue();
      assertThatThrownBy(() -> variable("ETCD_FORCE_NEW_CLUSTER", on))
          .hasMessageContaining("--force-new-cluster is not supported");
    }
    for (String off : List.of("0", "f", "F", "FALSE", "false", "False")) {
      assertThat(flags("--client-cert-auth=" + off).isOn("client-cert-auth")).isFalse();
      assertThat(variable("ETCD_FORCE_NEW_CLUSTER", off).isOn("force-new-cluster")).isFalse();
    }
    assertThatThrownBy(() -> flags("--console=maybe").isOn("console"))
        .hasMessage("--console must be true or false, but is \"maybe\"");
  }

  private static Flags variable(String name, String value) {
    return Flags.of(List.of(), Map.of(name, value));
  }

  @Test
  void environment_emptyVariable_isUnset() {
    Flags flags = Flags.of(List.of("--name=a"), Map.of("ETCD_CONFIG_FILE", "", "ETCD_CORS", ""));
    assertThat(flags.text("name", "")).isEqualTo("a");
    assertThat(flags.has("cors")).isFalse();
  }

  @Test
  void commandLine_misspeltRejectedOrWithoutValue_namesTheFlag() {
    assertThatThrownBy(() -> flags("--nmae=a")).hasMessage("unknown flag --nmae");
    String key = "-----BEGIN EC PRIVATE KEY-----\nsesame\n-----END EC PRIVATE KEY-----";
    assertThatThrownBy(() -> flags("--key-file", key).file("key-file"))
        .hasMessageContaining("--key-file")
        .hasMessageNotContaining("sesame");
    assertThatThrownBy(() -> flags(key)).hasMessageNotContaining("sesame");
    assertThatThrownBy(() -> flags("--discovery=d")).hasMessageContaining("--discovery");
    assertThatThrownBy(() -> flags("--name")).hasMessage("--name needs a value");
    assertThat(KnownFlags.ignored(flags("--max-wals=5", "--name=a", "--heartbeat-interval=9")))
        .containsExactly("heartbeat-interval", "max-wals");
  }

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

  @Test
  void rejectedCertificates_withoutClientCertificates_isAnError() {
    assertThatThrownBy(() -> new GatewayOptions(flags("--client-crl-file=f")).config())
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("--client-cert-auth");
    assertThatThrownBy(() -> new MemberOptions(flags("--peer-cert-allowed-cn=a")).config())
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("--peer-cert-allowed-cn needs --peer-cert-file");
  }

  /** Containers have such names. */
  @Test
  void member_hostWithAnUnderscore_isAccepted() {
    RaftStoreConfig config =
        new MemberOptions(
                flags(
                    "--name=a",
                    "--initial-advertise-peer-urls=http://etcd_1:2380",
                    "--listen-peer-urls=http://[::1]:2381",
                    "--initial-cluster=a=http://etcd_1:2380,b=http://etcd_2:2380"))
            .builder()
            .build();
    assertThat(config.selfAddress()).isEqualTo("etcd_1:2380");
    assertThat(config.bindHost()).isEqualTo("[::1]");
    assertThat(config.bindPort()).isEqualTo(2381);
    assertThat(config.peers()).containsValue("etcd_2:2380");
  }

  @Test
  void member_flagsOfEtcd_becomeItsConfiguration() {
    RaftStoreConfig config =
        new MemberOptions(
                flags(
                    "--name=a",
                    "--initial-advertise-peer-urls=http://10.0.0.1:2380",
                    "--listen-peer-urls=http://0.0.0.0:2380",
                    "--initial-cluster=a=http://10.0.0.1:2380,b=http://10.0.0.2:2380",
                    "--initial-cluster-token=my cluster",
                    "--auto-compaction-retention=1",
                    "--quota-backend-bytes=-1"))
            .builder()
            .build();
    assertThat(config.selfAddress()).isEqualTo("10.0.0.1:2380");
    assertThat(config.bindHost()).isEqualTo("0.0.0.0");
    assertThat(config.peers()).hasSize(2);
    assertThat(config.limits().quotaBytes()).isZero();
    assertThat(config.autoCompaction()).isEqualTo(AutoCompaction.keepFor(Duration.ofHours(1)));
    assertThatThrownBy(
            () -> new MemberOptions(flags("--name=b", "--initial-cluster=a=http://h:1")).config())
        .hasMessageContaining("--initial-cluster must have b=");
  }

  @Test
  void autoCompaction_withoutRetention_isTheLibrarysDefault() {
    assertThat(autoCompaction()).isEqualTo(AutoCompaction.nearQuota());
    assertThat(autoCompaction("--auto-compaction-mode=revision"))
        .isEqualTo(AutoCompaction.nearQuota());
  }

  @Test
  void autoCompaction_zeroRetention_isOff() {
    for (String none : List.of("0", "0s", "0m", "0h")) {
      assertThat(autoCompaction("--auto-compaction-retention=" + none))
          .isEqualTo(AutoCompaction.off());
    }
    assertThat(autoCompaction("--auto-compaction-mode=revision", "--auto-compaction-retention=0"))
        .isEqualTo(AutoCompaction.off());
    assertThat(autoCompaction("--auto-compaction-retention=90m"))
        .isEqualTo(AutoCompaction.keepFor(Duration.ofMinutes(90)));
    assertThat(autoCompaction("--auto-compaction-mode=revision", "--auto-compaction-retention=9"))
        .isEqualTo(AutoCompaction.keepRevisions(9));
  }

  private static AutoCompaction autoCompaction(String... arguments) {
    return new MemberOptions(flags(arguments)).config().autoCompaction();
  }

  @Test
  void member_numberBeyondALimit_namesFlagValueAndLimit() {
    for (String tooLarge : List.of("8388609", "2147483648")) {
      Flags flags = flags("--max-request-bytes=" + tooLarge);
      assertThat(new MemberOptions(flags).config().limits().requestBytesMax()).isEqualTo(8 << 20);
      assertThat(flags.warnings())
          .singleElement()
          .asString()
          .contains("--max-request-bytes", tooLarge, "8388608");
    }
    Flags largest = flags("--max-request-bytes=8388608", "--snapshot-count=0");
    assertThat(new MemberOptions(largest).config().limits().requestBytesMax()).isEqualTo(8 << 20);
    assertThat(new GatewayOptions(largest).config().limits().requestBytesMax())
        .isGreaterThan(8 << 20);
    for (String flag :
        List.of(
            "max-txn-ops=0",
            "max-request-bytes=0",
            "election-timeout=70000",
            "auto-compaction-retention=9000h")) {
      assertThatThrownBy(() -> new MemberOptions(flags("--" + flag)).config())
          .isInstanceOf(UsageException.class)
          .hasMessageStartingWith("--" + flag.replaceFirst("=.*", " must be "));
    }
  }

  @Test
  void clients_browserOrigins_onlyListedOnesAreAllowed() {
    GatewayConfig config = new GatewayOptions(flags("--name=a")).config();
    assertThat(config.origins()).isEmpty();
    assertThat(config.hosts()).isEmpty();
    assertThat(new GatewayOptions(flags("--cors=http://a,http://b")).config().origins())
        .containsExactly("http://a", "http://b");
  }

  @Test
  void member_etcdDataDirectory_isRejected() throws IOException {
    Files.createDirectories(directory.resolve("member/snap"));
    assertThatThrownBy(() -> new MemberOptions(flags("--data-dir", directory.toString())).config())
        .hasMessageContaining("contains etcd data");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          https://10.0.0.1:2379                       | false
          https://10.0.0.1:2379,http://127.0.0.1:2379 | false
          https://0.0.0.0:2379,http://localhost:2378  | false
          https://10.0.0.1:2379,http://[::1]:2379     | false
          https://10.0.0.1:2379,http://10.0.0.1:2378  | true
          http://0.0.0.0:2379                         | true
          """)
  void clients_onlyAnHttpUrlBeyondLoopbackAllowsPlaintext(String urls, boolean isAllowed) {
    Flags flags =
        flags(
            "--auto-tls",
            "--listen-client-urls=" + urls,
            "--listen-metrics-urls=http://0.0.0.0:2381");

    assertThat(new GatewayOptions(flags).config().isPlaintextAllowed()).isEqualTo(isAllowed);
  }

  @Test
  void clients_withAndWithoutTls_eachWhereItWasRequested() {
    GatewayConfig config =
        new GatewayOptions(
                flags(
                    "--auto-tls",
                    "--listen-client-urls=https://10.0.0.1:2379,http://127.0.0.1:2379",
                    "--listen-metrics-urls=http://0.0.0.0:2381"))
            .config();
    assertThat(config.tls()).isPresent();
    assertThat(config.addresses()).containsExactly("10.0.0.1:2379");
    assertThat(config.plaintextAddresses()).containsExactly("127.0.0.1:2379");
    assertThat(config.metricsAddresses()).containsExactly(Map.entry("0.0.0.0:2381", false));
    assertThatThrownBy(() -> new GatewayOptions(flags("--listen-client-urls=https://h:1")).config())
        .hasMessageContaining("--auto-tls");
  }

  @Test
  void users_flagsOfEtcd_setTokensAndPasswords() {
    GatewayAuth auth =
        new GatewayOptions(flags("--auth-token-ttl=60", "--bcrypt-cost=11")).config().auth();
    assertThat(auth.tokenLifetime()).isEqualTo(Duration.ofMinutes(1));
    GatewayAuth signed =
        new GatewayOptions(flags("--auth-token=jwt,sign-method=RS256,ttl=10m")).config().auth();
    assertThat(signed.tokenLifetime()).isEqualTo(Duration.ofMinutes(10));
    assertThat(auth.passwordRounds()).isEqualTo(2 * GatewayAuth.DEFAULT.passwordRounds());
    assertThatThrownBy(() -> new GatewayOptions(flags("--bcrypt-cost=99")).config())
        .hasMessage("--bcrypt-cost must be from 4 to 20, but is \"99\"");
    assertThat(new GatewayOptions(flags("--auth-token-ttl=0")).config().auth().tokenLifetime())
        .isEqualTo(GatewayAuth.DEFAULT.tokenLifetime());
  }

  @Test
  void limits_flagsOfEtcd_setStreams() {
    assertThat(streamsMax()).isEqualTo(Integer.MAX_VALUE);
    assertThat(streamsMax("--max-concurrent-streams=0")).isEqualTo(Integer.MAX_VALUE);
    assertThat(streamsMax("--max-concurrent-streams=4294967295")).isEqualTo(Integer.MAX_VALUE);
    assertThat(streamsMax("--max-concurrent-streams=5")).isEqualTo(5);
    for (String wrong : List.of("-1", "4294967296")) {
      assertThatThrownBy(() -> streamsMax("--max-concurrent-streams=" + wrong))
          .hasMessageContaining("--max-concurrent-streams", "\"" + wrong + "\"");
    }
  }

  private static int streamsMax(String... arguments) {
    return new GatewayOptions(flags(arguments)).config().limits().connectionCallsMax();
  }

  @Test
  void consoleConfigChanges_onlyIfRequested() throws IOException {
    assertThat(new GatewayOptions(flags("--console-operations")).config().hasConsoleConfigChanges())
        .isFalse();
    assertThat(
            new GatewayOptions(flags("--console-config-changes"))
                .config()
                .hasConsoleConfigChanges())
        .isTrue();
  }

  @Test
  void consoleOperations_onlyIfRequested() throws IOException {
    assertThat(new GatewayOptions(flags("--console")).config().hasConsoleOperations()).isFalse();
    GatewayConfig config = new GatewayOptions(flags("--console-operations")).config();
    assertThat(config.hasConsoleOperations()).isTrue();
    assertThat(config.hasConsole()).isTrue();
  }

  @Test
  void console_onlyIfRequested() throws IOException {
    assertThat(new GatewayOptions(flags()).config().hasConsole()).isFalse();
    assertThat(new GatewayOptions(flags("--console")).config().hasConsole()).isTrue();
    assertThat(new GatewayOptions(file("console: true")).config().hasConsole()).isTrue();
  }
}
