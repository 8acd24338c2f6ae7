package io.replistore.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.observation.ObservationRegistry;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.StoreLimits;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.kv.KeyValueStore;
import io.replistore.api.lease.Leases;
import io.replistore.api.registry.ServiceRegistry;
import io.replistore.core.BackupFolder;
import io.replistore.core.InMemoryStore;
import io.replistore.core.LoopbackPorts;
import io.replistore.jackson.JsonCodecs;
import io.replistore.micrometer.ReplistoreMetrics;
import io.replistore.micrometer.internal.JobMeters;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.spring.internal.actuator.StoreHealth;
import io.replistore.spring.internal.store.StoreFailureAnalyzer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

public class ReplistoreAutoConfigurationTest {
  static final ApplicationContextRunner RUNNER =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  ReplistoreAutoConfiguration.class,
                  ReplistoreJacksonAutoConfiguration.class,
                  ReplistoreActuatorAutoConfiguration.class));

  public static final ApplicationContextRunner MEMORY =
      RUNNER.withPropertyValues("replistore.mode=memory");

  @TempDir Path directory;

  @Test
  void memoryMode_oneProperty_createsAllBeans() {
    MEMORY.run(context -> {
      assertThat(context)
          .hasSingleBean(ReplicatedStore.class)
          .hasSingleBean(Coordination.class)
          .hasSingleBean(ServiceRegistry.class)
          .hasSingleBean(LeaderElections.class)
          .hasSingleBean(LiveConfigurations.class)
          .hasSingleBean(ReplistoreMetrics.class)
          .hasSingleBean(JobMeters.class)
          .hasBean("replistoreHealthIndicator")
          .hasBean("replistoreLivenessHealthIndicator")
          .hasBean("replistoreReadinessHealthIndicator");
      context.getBean(ReplicatedStore.class).kv().put("a", "1");
    });
  }

  @Test
  void sessionTtl_appliesToElectionsInBothModes() {
    for (ApplicationContextRunner runner : List.of(MEMORY, alone(LoopbackPorts.free()))) {
      runner
          .withPropertyValues("replistore.session-ttl=4s", "replistore.elections=billing")
          .run(context -> {
            Leases leases = context.getBean(ReplicatedStore.class).leases();
            await().until(() -> context.getBean(LeaderElections.class).isLeader("billing"));
            assertThat(leases.list().leases())
                .map(lease -> leases.timeToLive(lease).granted())
                .containsExactly(Duration.ofSeconds(4));
          });
    }
  }

  @Test
  void sessionSafetyMargin_appliesToSessionsInBothModes() {
    for (ApplicationContextRunner runner : List.of(MEMORY, alone(LoopbackPorts.free()))) {
      runner
          .withPropertyValues("replistore.session-safety-margin=4s")
          .run(context -> {
            Coordination recipes = context.getBean(Coordination.class);
            assertThatThrownBy(() -> recipes.openSession(o -> o.ttl(Duration.ofSeconds(5))))
                .hasMessageContainingAll("safetyMargin", "4 s");
          });
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"false", "off", "0"})
  void enabled_false_createsNoBeans(String value) {
    RUNNER
        .withPropertyValues("replistore.enabled=" + value)
        .run(context -> assertThat(context).hasNotFailed().doesNotHaveBean(ReplicatedStore.class));
  }

  @Test
  void enabled_falseWithAnApplicationStore_startsWithOnlyThatBean() {
    RUNNER
        .withPropertyValues("replistore.enabled=false")
        .withBean(ReplicatedStore.class, InMemoryStore::create)
        .run(context -> assertThat(context).hasNotFailed().doesNotHaveBean(MeterBinder.class));
  }

  @Configuration(proxyBeanMethods = false)
  static class OwnStore {
    static final ReplicatedStore STORE = InMemoryStore.create();

    @Bean
    ReplicatedStore mine() {
      return STORE;
    }
  }

  @Test
  void store_declaredByTheApplication_isUsed() {
    RUNNER
        .withUserConfiguration(OwnStore.class)
        .run(
            context -> assertThat(context).getBean(ReplicatedStore.class).isSameAs(OwnStore.STORE));
  }

  @Test
  void raftMode_startedTwice_keepsItsData() {
    ApplicationContextRunner raft = alone(LoopbackPorts.free());
    raft.run(context -> {
      assertThat(context).hasNotFailed();
      context.getBean(ReplicatedStore.class).kv().put("a", "1");
    });
    // As in a DevTools restart: the directory and the port must have been released.
    raft.run(context ->
        assertThat(context.getBean(ReplicatedStore.class).kv().get("a").utf8()).isEqualTo("1"));
  }

  private ApplicationContextRunner alone(int port) {
    return RUNNER.withPropertyValues(
        "spring.application.name=orders",
        "replistore.member=node-a",
        "replistore.address=127.0.0.1:" + port,
        "replistore.request-timeout=1m",
        "replistore.data-directory=" + directory.resolve("a"));
  }

  @Test
  void raftMode_peersNotStartedYet_startsAndIsAlive() {
    List<Integer> ports = LoopbackPorts.free(3);
    alone(ports.get(0))
        .withPropertyValues(
            "replistore.peers=node-a=127.0.0.1:"
                + ports.get(0)
                + ",node-b=127.0.0.1:"
                + ports.get(1)
                + ",node-c=127.0.0.1:"
                + ports.get(2),
            "replistore.registration.service=orders",
            "replistore.registration.address=10.0.0.1:8080",
            "replistore.elections=main")
        .run(context -> {
          assertThat(context).hasNotFailed();
          ReplicatedStore store = context.getBean(ReplicatedStore.class);
          assertThat(StoreHealth.liveness(store).status()).isEqualTo("UP");
          assertThat(StoreHealth.readiness(store).details()).containsEntry("leader", "unknown");
        });
  }

  @Test
  void backup_directoryIsSet_writesABackup() {
    Path backups = directory.resolve("backups");
    alone(LoopbackPorts.free())
        .withPropertyValues(
            "replistore.backup.directory=" + backups,
            // The leadership is checked ten times per interval.
            "replistore.backup.every=10s",
            "replistore.voters=1")
        .run(context -> {
          assertThat(context).hasNotFailed();
          await().until(() -> !new BackupFolder(backups).list().isEmpty());
        });
  }

  @Test
  void backup_directoryHasABackupOfThisCluster_waitsUntilItIsMoved() throws IOException {
    Path backups = Files.createDirectory(directory.resolve("backups"));
    Path backup = Files.createFile(backups.resolve("orders-20270101T000000.000Z.backup"));
    alone(LoopbackPorts.free())
        .withPropertyValues("replistore.backup.directory=" + backups)
        .run(context -> {
          KeyValueStore kv = context.getBean(ReplicatedStore.class).kv();
          await()
              .untilAsserted(() ->
                  assertThatThrownBy(() -> kv.put("a", "1", o -> o.timeout(Duration.ofMillis(200))))
                      .hasMessageContaining(backup.getFileName() + " in " + backups)
                      .hasMessageContaining("replistore.restore-from"));

          Files.delete(backup);

          assertThat(kv.get("a").exists()).isFalse();
        });
  }

  @Test
  void backup_invalidInterval_releasesTheDirectory() {
    ApplicationContextRunner raft = alone(LoopbackPorts.free());
    raft.withPropertyValues(
            "replistore.backup.directory=" + directory.resolve("backups"),
            "replistore.backup.every=0s")
        .run(context ->
            assertThat(context).getFailure().hasRootCauseInstanceOf(InvalidConfigException.class));
    raft.run(context -> assertThat(context).hasNotFailed());
  }

  @Test
  void raftMode_withoutAnAddress_reportsWhatToSet() {
    RUNNER
        .withPropertyValues("replistore.member=node-a", "replistore.data-directory=" + directory)
        .run(context -> {
          assertThat(context).hasFailed();
          FailureAnalysis analysis =
              new StoreFailureAnalyzer().analyze(context.getStartupFailure());
          assertThat(analysis.getDescription()).contains("replistore.address");
          assertThat(analysis.getAction()).contains("replistore.mode=memory");
          assertThat(analysis.getCause()).isInstanceOf(InvalidConfigException.class);
        });
  }

  @Test
  void discover_withoutNameOrAddress_usesThoseOfTheHost() {
    RaftStoreConfig machine = discovering();
    assertThat(machine.selfAddress()).endsWith(":7400");

    RaftStoreConfig named = discovering("replistore.member=node-a", "replistore.bind-port=7500");
    assertThat(named.self()).isEqualTo(MemberId.of("node-a"));
    assertThat(named.selfAddress()).endsWith(":7500");

    RaftStoreConfig placed = discovering("replistore.address=127.0.0.1:7600");
    assertThat(placed.self()).isEqualTo(machine.self());
    assertThat(placed.selfAddress()).isEqualTo("127.0.0.1:7600");
  }

  /** The configuration of a store that is not opened. */
  private RaftStoreConfig discovering(String... properties) {
    AtomicReference<RaftStoreConfig> seen = new AtomicReference<>();
    RUNNER
        .withPropertyValues(
            "replistore.cluster=orders",
            "replistore.discover=localhost:7400",
            "replistore.plaintext-allowed=true",
            "replistore.data-directory=" + directory.resolve("a"))
        .withPropertyValues(properties)
        .withBean(
            RaftStoreCustomizer.class,
            () ->
                config -> {
                  seen.set(config.build());
                  throw new IllegalStateException("seen enough");
                })
        .run(context -> assertThat(context).getFailure().hasRootCauseMessage("seen enough"));
    return seen.get();
  }

  /** Otherwise the report would not show which bean has called the store. */
  @Test
  void startFailure_ofACallByTheApplication_isLeftToSpring() {
    MEMORY
        .withBean("mine", Long.class, () -> failWith(new NoSpaceException(1, 1)))
        .run(context ->
            assertThat(new StoreFailureAnalyzer().analyze(context.getStartupFailure())).isNull());
  }

  private static Long failWith(StoreException failure) {
    throw failure;
  }

  @Test
  void history_unset_isCompactedNearTheQuota_butNotWhenItIsSet() {
    Consumer<ReplicatedStore> overwrite =
        store -> IntStream.range(0, 100).forEach(i -> store.kv().put("key", "value"));
    ApplicationContextRunner small =
        RUNNER.withPropertyValues("replistore.mode=memory", "replistore.quota=10KB");

    small.run(context -> overwrite.accept(context.getBean(ReplicatedStore.class)));
    for (String history : new String[] {"1h", "0"}) {
      small
          .withPropertyValues("replistore.history=" + history)
          .run(context ->
              assertThatThrownBy(() -> overwrite.accept(context.getBean(ReplicatedStore.class)))
                  .isInstanceOf(NoSpaceException.class));
    }
  }

  @Test
  void health_closedStore_isDown() {
    ReplicatedStore store = InMemoryStore.create();
    assertThat(StoreHealth.readiness(store).details()).containsEntry("role", "LEADER");
    store.close();
    assertThat(StoreHealth.liveness(store).status()).isEqualTo("DOWN");
  }

  @Test
  void health_severalAlarms_reportsAll() throws IOException {
    Path file = Files.createFile(directory.resolve("file"));
    try (ReplicatedStore store =
        InMemoryStore.create(o -> o.limits(StoreLimits.builder().quotaBytes(100).build()))) {
      store.maintenance().scheduleBackups(new BackupFolder(file), o -> o);
      assertThatThrownBy(() -> store.kv().put("a", "1".repeat(100)))
          .isInstanceOf(NoSpaceException.class);

      await()
          .untilAsserted(() ->
              assertThat(StoreHealth.readiness(store).details())
                  .containsEntry("alarms", Set.of(Alarm.NO_SPACE, Alarm.NO_BACKUP)));
      assertThat(StoreHealth.readiness(store).status()).isEqualTo("UP");
      assertThat(StoreHealth.overall(store).status()).isEqualTo("DEGRADED");
      assertThat(StoreHealth.overall(store).details()).containsEntry("reason", "alarms [NO_SPACE]");
    }
  }

  @Test
  void registration_service_lastsUntilShutdown() {
    ReplicatedStore store = InMemoryStore.create();
    RUNNER
        .withBean(ReplicatedStore.class, () -> store)
        .withPropertyValues(
            "replistore.registration.service=orders",
            "replistore.registration.address=10.0.0.1:8080")
        .run(context -> {
          ServiceRegistry registry = context.getBean(ServiceRegistry.class);
          await().until(() -> registry.discover("orders").size() == 1);
          assertThat(registry.discover("orders").get(0).address()).isEqualTo("10.0.0.1:8080");
        });
    // The context closes every bean that has a close method, so the store cannot be read
    // afterwards.
    assertThatThrownBy(store::status).isInstanceOf(StoreClosedException.class);
  }

  @Test
  void registration_serverOnAllAddresses_namesOneOfThem() {
    assertThat(registeredAddress(MEMORY, "server.address=0.0.0.0"))
        .endsWith(":8080")
        .doesNotStartWith("0.0.0.0");
  }

  /** A machine's host name may resolve to the loopback address of the caller. */
  @Test
  void registration_storeWithAnAddress_isReachedByTheSameHost() {
    int port = LoopbackPorts.free();
    ApplicationContextRunner moved =
        alone(port)
            .withBean(
                RaftStoreCustomizer.class, () -> config -> config.self("a", "localhost:" + port));

    assertThat(registeredAddress(moved, "server.address=0.0.0.0")).isEqualTo("localhost:8080");
  }

  @Test
  void registration_serverOnAnIpv6Address_hasBrackets() {
    assertThat(registeredAddress(MEMORY, "server.address=::1")).isEqualTo("[::1]:8080");
  }

  /** The address that an instance registers if its web server is configured by {@code property}. */
  private static String registeredAddress(ApplicationContextRunner runner, String property) {
    AtomicReference<String> address = new AtomicReference<>();
    runner
        .withPropertyValues(
            "replistore.registration.service=orders", property, "local.server.port=8080")
        .run(context -> {
          ServiceRegistry registry = context.getBean(ServiceRegistry.class);
          await().until(() -> registry.discover("orders").size() == 1);
          address.set(registry.discover("orders").get(0).address());
        });
    return address.get();
  }

  @Test
  void registration_inATestWithoutWebServer_isSkipped() {
    MEMORY
        .withPropertyValues("replistore.registration.service=orders")
        .run(context -> {
          assertThat(context).hasNotFailed();
          assertThat(context.getBean(ServiceRegistry.class).discover("orders")).isEmpty();
        });
  }

  @Test
  void registration_withoutWebServerAndAddress_reportsWhatToSet() {
    alone(LoopbackPorts.free())
        .withPropertyValues("replistore.registration.service=orders")
        .run(context ->
            assertThat(context)
                .getFailure()
                .rootCause()
                .hasMessageContaining("replistore.registration.address"));
  }

  @Test
  void codecs_mapperOfTheApplication_isUsed() {
    MEMORY
        .withBean(
            com.fasterxml.jackson.databind.ObjectMapper.class,
            com.fasterxml.jackson.databind.ObjectMapper::new)
        .run(context -> assertThat(context).hasSingleBean(JsonCodecs.class));
  }

  @Test
  void requests_withAnObservationRegistry_areTraced() {
    List<String> traced = new CopyOnWriteArrayList<>();
    ObservationRegistry observations = ObservationRegistry.create();
    observations
        .observationConfig()
        .observationHandler(context -> {
          traced.add(context.getName());
          return false;
        });
    MEMORY
        .withBean(ObservationRegistry.class, () -> observations)
        .run(context -> {
          context.getBean(ReplicatedStore.class).kv().put("a", "1");
          assertThat(traced).containsOnly("replistore.request");
        });
  }

  @Test
  void endpoint_singleMember_isHealthy() {
    try (ReplicatedStore store = InMemoryStore.create()) {
      ReplistoreEndpoint endpoint = new ReplistoreEndpoint(store.cluster());
      assertThat(endpoint.health()).containsEntry("healthy", true).containsEntry("leader", "local");
      assertThat(endpoint.transfer("local")).containsEntry("self", "local");
    }
  }
}
