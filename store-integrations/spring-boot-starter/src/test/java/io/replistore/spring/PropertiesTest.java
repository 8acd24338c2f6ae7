package io.replistore.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.maintenance.AutoCompaction;
import io.replistore.core.BackupFolder;
import io.replistore.core.internal.common.settings.ConnectionOptions;
import io.replistore.core.internal.common.settings.Options;
import io.replistore.core.internal.common.settings.ServiceOptions;
import io.replistore.core.internal.common.settings.Settings;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.spring.internal.properties.PropertyReader;
import io.replistore.spring.internal.store.InstanceRegistration;
import io.replistore.spring.internal.store.MemberFactory;
import io.replistore.spring.internal.store.StoreFailureAnalyzer;
import io.replistore.spring.internal.store.TlsBundles;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.context.ConfigurationPropertiesAutoConfiguration;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.mock.env.MockEnvironment;

/** Properties in the forms that users write. */
class PropertiesTest {
  private static final Map<MemberId, String> PEERS =
      Map.of(MemberId.of("node-a"), "127.0.0.1:7400", MemberId.of("Node_b.eu"), "127.0.0.1:7401");

  private final MockEnvironment environment = new MockEnvironment();
  private final Map<String, Object> file = new LinkedHashMap<>();

  PropertiesTest() {
    environment.getPropertySources().addFirst(new MapPropertySource("file", file));
    set("member", "node-a");
    set("address", "127.0.0.1:7400");
    set("data-directory", "data");
  }

  private void set(String property, String value) {
    file.put("replistore." + property, value);
  }

  private void variables(Map<String, Object> variables) {
    environment
        .getPropertySources()
        .addFirst(
            new SystemEnvironmentPropertySource(
                StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME, variables));
  }

  private Settings read() {
    return PropertyReader.read(environment);
  }

  private RaftStoreConfig config() {
    String application = environment.getProperty("spring.application.name", "orders");
    return new MemberFactory(
            PropertyReader.read(environment), application, new TlsBundles(() -> null))
        .configure(Stream.empty());
  }

  private InvalidConfigException failure() {
    return catchThrowableOfType(InvalidConfigException.class, this::config);
  }

  @ParameterizedTest
  @ValueSource(strings = {"founders", "tls.authorities", "gateway.tls.authorities"})
  void formerName_isRejectedAsUnknown(String property) {
    set(property, "x");

    assertThat(failure().option()).isEqualTo("replistore." + property);
    assertThat(failure()).hasMessageContaining("is not a");
  }

  @Test
  void initialMembers_invalid_namesTheProperty() {
    set("initial-members", "x,y");

    assertThat(failure().option()).isEqualTo("replistore.initial-members");
  }

  @Test
  void defaults_areThoseOfTheBuilder() {
    RaftStoreConfig plain =
        RaftStoreConfig.builder()
            .clusterName("orders")
            .self("node-a", "127.0.0.1:7400")
            .dataDirectory(Path.of("data"))
            .autoCompaction(config().autoCompaction())
            .build();
    assertThat(config()).hasToString(plain.toString());
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          zone,                      eu-1,       zone=eu-1
          never-votes,               true,       neverVotes=true
          never-bootstraps,          true,       neverBootstraps=true
          autopilot-grace-period,    5m,         autopilotGracePeriod=PT5M
          catch-up-timeout,          30s,        catchUpTimeout=PT30S
          catch-up-timeout,          0,          catchUpTimeout=PT0S
          learners-max,              7,          learnersMax=7
          also-bind,                 [::1]:7401, alsoBind=[[::1]:7401]
          leader-lease-reads,        true,       leaderLeaseReads=true
          snapshot-entries,          500,        snapshotEntries=500
          snapshot-log-bytes,        1MB,        snapshotLogBytes=1048576
          reserves-for-long-keys,    true,       reservesForLongKeys=true
          revokes-predecessor-sessions, true,    revokesPredecessorSessions=true
          snapshot-bytes-per-second, 2MB,        snapshotBytesPerSecond=2097152
          rocksdb-memory-bytes,      16MB,       rocksDbMemoryBytes=16777216
          cache-bytes,               0,          cacheBytes=0
          bind-host,                 localhost,  bindHost=localhost
          plaintext-allowed,         true,       mayLeaveLoopback=true
          discover,                  7400,       discovery=true
          """)
  void property_reachesTheBuilder(String name, String value, String option) {
    set(name, value);
    assertThat(config().toString()).contains(option + ",");
  }

  @Test
  void memoryBytes_isPassedToTheStore() {
    set("memory-bytes", "128MB");

    assertThat(config().memoryBytes()).isEqualTo(128L << 20);
  }

  @Test
  void restoreFrom_isABackupFolder() {
    assertThat(config().restoreFrom()).isEmpty();

    set("restore-from", "backups");

    assertThat(config().restoreFrom().map(target -> ((BackupFolder) target).directory()))
        .contains(Path.of("backups"));
  }

  @Test
  void peers_map_isAcceptedAndProvidesTheAddress() {
    set("address", "");
    set("peers.node-a", "127.0.0.1:7400");
    set("peers.Node_b.eu", "127.0.0.1:7401");

    assertThat(config().peers()).isEqualTo(PEERS);
    assertThat(config().selfAddress()).isEqualTo("127.0.0.1:7400");
  }

  @Test
  void peers_variableOverridesAMap_wins() {
    set("peers.old", "127.0.0.1:1");
    variables(Map.of("REPLISTORE_PEERS", "node-a=127.0.0.1:7400, Node_b.eu=127.0.0.1:7401,"));

    assertThat(config().peers()).isEqualTo(PEERS);
  }

  @Test
  void peers_mapOverridesAList_wins() {
    set("peers", "old=127.0.0.1:1");
    environment
        .getPropertySources()
        .addFirst(
            new MapPropertySource("profile", Map.of("replistore.peers.node-a", "127.0.0.1:7400")));

    assertThat(read().get(ConnectionOptions.PEERS)).containsExactly("node-a=127.0.0.1:7400");
  }

  @Test
  void peers_indexedVariables_areAList() {
    variables(
        Map.of(
            "REPLISTORE_PEERS_0", "node-a=127.0.0.1:7400",
            "REPLISTORE_PEERS_1", "Node_b.eu=127.0.0.1:7401"));

    assertThat(config().peers()).isEqualTo(PEERS);
  }

  @Test
  void peers_emptyWithSeveralVoters_failsUnlessTheMembersAreKnownOtherwise() {
    set("peers", "${PEERS:}");
    assertThat(config().peers()).hasSize(1);

    set("voters", "3");
    assertThat(failure().option()).isEqualTo("replistore.peers");

    set("join", "node-b=127.0.0.1:7401");
    assertThat(config().contacts()).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          backup.every     | 60               | 60 milliseconds; write 60s
          backup.every     | 60ms             | at least 100ms
          backup.every     | 366d             | at most 365d
          config.history-versions | 101       | 100
          history          | 24               | 24 milliseconds
          history          | -1h              | negative
          history          | a day            | such as 500ms
          session-ttl      | 5                | 5 milliseconds
          session-ttl      | 1s               | from 1.5 s
          session-safety-margin   | 8s               | at most 7.5 s
          request-timeout  | 5                | 5 milliseconds
          force-new-cluster | true            | member:clusterId:lastIndex
          election-timeout | 5m               | must be from
          corruption-check-interval | 31d     | must be from
          finalize-upgrade-after | 7          | 0, never, or a duration
          quota            | 2                | 2 bytes; write 2MB or 2GB
          quota            | lots             | such as 512MB
          quota            | 99999999999TB    | too large
          memory-bytes     | 1MB              | at least
          voters           | three            | whole number
          voters           | 2                | 1, 3, 5 or 7
          mode             | disk             | [raft, memory, client]
          bind-port        | 70000            | at most 65535
          also-bind        | 127.0.0.1        | host:port
          also-bind        | 127.0.0.1:70000  | at most 65535
          also-bind        | 0.0.0.0:7401     | replistore.plaintext-allowed=true
          discover         | orders           | host:port
          zone             | ${ZONE}          | placeholder
          catch-up-timeout | 10               | 10 milliseconds
          catch-up-timeout | 2d               | PT24H
          learners-max     | 101              | at most 100
          autopilot-grace-period | 900        | 900 milliseconds
          rocks-db-memory-bytes | 1MB         | at least
          tls.bundle       | store            | spring.ssl.bundle
          data-directory   | /data/${POD_NAME} | placeholder
          data-directory   | ~/data           | $HOME
          restore-from     | ~/backups        | $HOME
          backup.directory | ~/backups        | $HOME
          member           | node a           | letters
          cluster          | my.app           | letter
          address          | 127.0.0.1        | host:port
          address          | 192.0.2.1:7400   | replistore.plaintext-allowed=true
          peers            | node-a=127.0.0.1:7400,b | has "b", which
          """)
  void invalidValue_namesThePropertyTheValueAndTheRemedy(String name, String value, String remedy) {
    set(name, value);

    InvalidConfigException failure = failure();

    assertThat(failure.option()).isEqualTo("replistore." + name);
    assertThat(failure.reason()).contains(remedy);
    assertThat(new StoreFailureAnalyzer().analyze(failure).getDescription())
        .contains("replistore." + name + "=\"" + value + "\"");
  }

  @ParameterizedTest
  @CsvSource({
    "peer, did you mean replistore.peers?",
    "data.directory, did you mean replistore.data-directory?",
    "elections.job, not a known property",
    "client.pwd, needs replistore.mode=client"
  })
  void unknownProperty_namesThePropertyAndTheRemedy_butNotTheValue(String name, String remedy) {
    set(name, "hunter2");

    assertThat(failure().option()).isEqualTo("replistore." + name);
    assertThat(new StoreFailureAnalyzer().analyze(failure()).getDescription())
        .contains(remedy)
        .doesNotContain("hunter2");
  }

  @Test
  void applicationName_noValidClusterName_isNamed() {
    file.put("spring.application.name", "my.app");

    assertThat(failure().option()).isEqualTo("spring.application.name");
  }

  @ParameterizedTest
  @ValueSource(strings = {"2GB", "2GiB", "2Gi", "2g", " 2 GB ", "2048MB", "2147483648", "2.0GiB"})
  void quota_anySpelling_isBinary(String text) {
    set("quota", text);

    assertThat(read().get(Options.QUOTA)).isEqualTo(2L << 30);
  }

  @Test
  void valuesOfEarlierReleases_keepTheirMeaning() {
    set("requestTimeout", "5000");
    set("election_timeout", "PT1S");
    set("history", "0");
    set("quota", "0");
    set("corruption-check-interval", "0");
    set("self-repair", "false");
    set("backup.every", "3600000");
    set("data-directory", Path.of("data").toAbsolutePath().toUri().toString());
    set("tls", "");

    assertThat(config().requestTimeout()).hasSeconds(5);
    assertThat(config().electionTimeout()).hasSeconds(1);
    assertThat(config().corruptionCheckInterval()).isZero();
    assertThat(config().selfRepair()).isFalse();
    assertThat(config().dataDirectory()).isEqualTo(Path.of("data").toAbsolutePath());
    assertThat(config().autoCompaction()).isEqualTo(AutoCompaction.off());
    assertThat(read().get(Options.QUOTA)).isZero();
    assertThat(read().get(ServiceOptions.BACKUP_EVERY)).hasHours(1);
  }

  @Test
  void dataDirectory_nameOfAClassPathFolder_isInTheWorkingDirectory() {
    set("data-directory", "io");

    assertThat(config().dataDirectory()).isEqualTo(Path.of("io"));
  }

  @Test
  void restoreFrom_nameOfAClassPathFolder_isInTheWorkingDirectory() {
    set("restore-from", "io");

    assertThat(config().restoreFrom().map(target -> ((BackupFolder) target).directory()))
        .contains(Path.of("io"));
  }

  @Test
  void dataDirectory_dataIsInAClassPathFolder_isRejected() {
    set("data-directory", "data-of-0.2.0");

    assertThatThrownBy(this::config)
        .hasStackTraceContaining("class path folder with a member's data");
  }

  @Test
  void variables_empty_areUnset() {
    Settings unset = read();
    variables(
        Stream.of(
                "MODE",
                "CLUSTER",
                "DISCOVER",
                "VOTERS",
                "PEERS",
                "BIND_HOST",
                "QUOTA",
                "HISTORY",
                "PLAINTEXT_ALLOWED",
                "REQUEST_TIMEOUT",
                "TLS_CERTIFICATE",
                "BACKUP_DIRECTORY",
                "BACKUP_EVERY",
                "REGISTRATION_SERVICE",
                "GATEWAY_LISTEN")
            .collect(Collectors.toMap(name -> "REPLISTORE_" + name, name -> "")));

    assertThat(read().values()).isEqualTo(unset.values());
  }

  @Test
  void variables_ofOtherTools_areIgnored() {
    variables(
        Map.of(
            "REPLISTORE_PORT",
            "tcp://192.0.2.1:7400",
            "REPLISTORE_SERVICE_HOST",
            "192.0.2.1",
            "REPLISTORE_HOME",
            "/opt/store",
            "REPLISTORE_ZONE_PORT",
            "tcp://192.0.2.1:7400",
            "REPLISTORE_DATA_DIRECTORY",
            "other"));

    assertThat(read().get(ConnectionOptions.DATA_DIRECTORY)).isEqualTo(Path.of("other"));
  }

  @Test
  void variable_withATypo_isRejected() {
    variables(Map.of("REPLISTORE_PEER", "node-a=127.0.0.1:7400"));

    assertThat(failure().reason()).contains("replistore.peers");

    variables(Map.of("REPLISTORE_NEVER_BOOTSTRAP", "true"));

    assertThat(failure().reason()).contains("replistore.never-bootstraps");
  }

  @ParameterizedTest
  @CsvSource({"private-key, certificate", "trusted-ca, certificate", "certificate, private-key"})
  void tls_incomplete_failsAsWithoutSpring(String given, String missing) {
    set("tls." + given, "tls.pem");

    assertThat(failure().option()).isEqualTo("replistore.tls." + missing);
    assertThatThrownBy(() -> RaftStoreConfig.builder().settings(file))
        .hasMessage(failure().getMessage());
  }

  @Test
  void tls_allFilesEmptied_isOff() {
    List.of("certificate", "private-key", "trusted-ca")
        .forEach(name -> set("tls." + name, "tls.pem"));
    variables(
        Map.of(
            "REPLISTORE_TLS_CERTIFICATE",
            "",
            "REPLISTORE_TLS_PRIVATE_KEY",
            "",
            "REPLISTORE_TLS_TRUSTED_CA",
            ""));

    assertThat(config().tls()).isEmpty();
  }

  @Test
  void variable_unknownInTheTlsSection_isRejected() {
    variables(Map.of("REPLISTORE_TLS_AUTHORITIES", "ca.pem"));

    assertThat(failure().reason()).contains("is not a known property");
  }

  @Test
  void unknownProperty_secret_isNotShown() {
    set("tls.password", "hunter2");

    assertThat(failure()).hasMessageNotContaining("hunter2");
  }

  @Test
  void memoryMode_valuesForProduction_areNotChecked() {
    ReplistoreAutoConfigurationTest.MEMORY
        .withConfiguration(AutoConfigurations.of(ConfigurationPropertiesAutoConfiguration.class))
        .withPropertyValues(
            "replistore.member=${POD_NAME}",
            "replistore.data-directory=/data/${POD_NAME}",
            "replistore.voters=3",
            "replistore.peers=",
            "replistore.registration.service=")
        .run(context ->
            assertThat(context).hasNotFailed().doesNotHaveBean(InstanceRegistration.class));
  }

  @Test
  void finalizeUpgradeAfter_isADurationOrNever() {
    assertThat(config().finalizeUpgradeAfter()).hasDays(7);
    set("finalize-upgrade-after", "0");
    assertThat(config().finalizeUpgradeAfter()).isZero();
    set("finalize-upgrade-after", "never");
    assertThat(config().finalizeUpgradeAfter()).isEqualTo(ChronoUnit.FOREVER.getDuration());
  }

  @ParameterizedTest
  @CsvSource({
    "zone, Zürich",
    "zone, ~a",
    "zone, ${NONE}",
    "never-votes, sometimes",
    "never-bootstraps, ture",
    "cache-bytes, lots",
    "snapshot-entries, 0",
    "learners-max, 100000",
    "autopilot-grace-period, 1ms",
    "rocks-db-memory-bytes, 1KB",
    "also-bind, yes",
    "also-bind, 127.0.0.1:0",
    "also-bind, 0.0.0.0:7500"
  })
  void variable_invalid_isRejected(String property, String value) {
    variables(Map.of("REPLISTORE_" + property.toUpperCase(Locale.ROOT).replace('-', '_'), value));

    assertThat(failure().option()).isEqualTo("replistore." + property);
  }
}
