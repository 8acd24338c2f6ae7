package io.replistore.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.maintenance.AutoCompaction;
import io.replistore.gateway.GatewayAuth;
import io.replistore.gateway.GatewayConfig;
import io.replistore.raft.RaftStoreConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Flags and variables in the forms that users write. */
class FlagsTest extends FlagsFixture {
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
