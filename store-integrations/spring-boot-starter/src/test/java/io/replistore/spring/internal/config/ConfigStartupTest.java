package io.replistore.spring.internal.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Cluster;
import io.replistore.api.cluster.LocalHealth;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.config.ConfigOptions;
import io.replistore.api.config.ConfigReader;
import io.replistore.api.config.ConfigView;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.internal.ClusterExtensions;
import io.replistore.api.internal.LocalData;
import io.replistore.core.InMemoryStore;
import io.replistore.raft.testing.TestCluster;
import io.replistore.raft.testing.TestMember;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfigStartupTest {
  private static final ConfigReader<Integer> RATE = values -> values.integer("rate", 100);

  @ParameterizedTest
  @CsvSource({
    "JOINING,b,true",
    "CATCHING_UP,b,true",
    "STALLED,b,true",
    "REPAIRING,b,true",
    "ELECTING,,true",
    "JOINING,,false",
    "NO_QUORUM,,false",
    "DISCONNECTED,b,false"
  })
  void await_exceedsTheTimeoutOnlyWithAQuorum(String state, String leader, boolean waits) {
    CompletableFuture<Void> ready = new CompletableFuture<>();
    InvocationHandler member =
        (proxy, method, arguments) -> {
          ready.complete(null);
          return switch (method.getName()) {
            case "localHealth" -> new LocalHealth(state, false, false, "");
            case "leader" -> Optional.ofNullable(leader).map(MemberId::of);
            default -> MemberId.of("a");
          };
        };
    Cluster cluster =
        (Cluster)
            Proxy.newProxyInstance(
                Cluster.class.getClassLoader(), new Class<?>[] {Cluster.class}, member);

    Throwable failure =
        catchThrowable(
            () -> ConfigStartup.await(ready, cluster, () -> 0, Duration.ZERO, Duration.ofHours(1)));

    assertThat(failure == null ? null : failure.getClass())
        .isEqualTo(waits ? null : TimeoutException.class);
    assertThatThrownBy(() ->
            ConfigStartup.await(
                new CompletableFuture<>(), cluster, () -> 0, Duration.ZERO, Duration.ZERO))
        .as("a member that never catches up")
        .isInstanceOf(TimeoutException.class);
  }

  @Test
  void await_hasNoLimitWhileTheMemberMakesProgress() throws Exception {
    CompletableFuture<Void> ready = new CompletableFuture<>();
    AtomicLong applied = new AtomicLong();
    LongSupplier progress =
        () -> {
          if (applied.incrementAndGet() == 4) {
            ready.complete(null);
          }
          return applied.get();
        };
    try (ReplicatedStore store = InMemoryStore.create()) {
      ConfigStartup.await(ready, store.cluster(), progress, Duration.ZERO, Duration.ofNanos(1));
    }

    assertThat(ready).isDone();
  }

  @Test
  void await_afterATransfer_waitsAboutAsLongForItsInstallation() {
    AtomicLong polls = new AtomicLong();
    try (ReplicatedStore store = InMemoryStore.create()) {
      LongSupplier progress = () -> Math.min(polls.incrementAndGet(), 4);

      assertThatThrownBy(() ->
              ConfigStartup.await(
                  new CompletableFuture<>(),
                  store.cluster(),
                  progress,
                  Duration.ZERO,
                  Duration.ZERO))
          .isInstanceOf(TimeoutException.class);
    }

    assertThat(polls).hasValueGreaterThan(4);
  }

  @Test
  void progress_countsOnlyNewBytesOfASnapshot(@TempDir Path directory) throws IOException {
    try (TestCluster cluster = TestCluster.open(o -> o.size(1).directory(directory))) {
      TestMember member = cluster.leader();
      LongSupplier progress = ConfigStartup.progressOf(member.store());
      long before = progress.getAsLong();
      Path file =
          Files.createDirectories(directory.resolve(member.name() + "/snapshot/temp"))
              .resolve("part");

      Files.write(file, new byte[100]);
      assertThat(progress.getAsLong()).isEqualTo(before + 100);
      Files.write(file, new byte[50]);
      assertThat(progress.getAsLong()).as("a transfer that begins again").isEqualTo(before + 100);
    }
  }

  /** In a first deployment, each member may be started only after the previous one is up. */
  @Test
  void open_onEmptyInitialMembersInTurn_startsWithTheDefaults() {
    try (TestCluster cluster = TestCluster.open()) {
      cluster.members().forEach(TestMember::stop);
      cluster.members().forEach(TestMember::loseDisk);
      ConfigStartup startup = new ConfigStartup(Duration.ZERO, true, false, ConfigOptions.DEFAULT);

      for (TestMember member : cluster.members()) {
        ConfigView<Integer> rate =
            startup.open(
                member.restart().coordination(),
                "/c/",
                values -> values.integer("rate", 5),
                () -> false,
                true);

        assertThat(rate.value()).isEqualTo(5);
      }
    }
  }

  /** Failing would end the process that the recovery needs. */
  @Test
  void open_onAnEmptyMemberWithoutAQuorum_waitsForTheStoredValues() throws Exception {
    try (TestCluster cluster = TestCluster.open()) {
      cluster.leader().store().kv().put("/c/rate", "7");
      cluster.awaitConverged();
      cluster.members().forEach(TestMember::stop);
      cluster.member("c").loseDisk();
      cluster.member("a").restart();
      ReplicatedStore empty = cluster.member("c").restart();
      await().until(() -> ClusterExtensions.of(empty.cluster()).localData() == LocalData.MISSING);
      ConfigStartup startup = new ConfigStartup(Duration.ZERO, true, false, ConfigOptions.DEFAULT);
      FutureTask<Integer> start =
          new FutureTask<>(() ->
              ConfigStartup.current(
                      startup.open(empty.coordination(), "/c/", RATE, () -> false, true))
                  .orElseThrow()
                  .value());
      Thread thread = Thread.ofPlatform().start(start);
      await().until(() -> start.isDone() || thread.getState() == Thread.State.TIMED_WAITING);

      cluster.member("b").restart();

      assertThat(start.get(1, TimeUnit.MINUTES)).isEqualTo(7);
    }
  }

  /** Failing would keep the member from ever learning that the value has been corrected. */
  @Test
  void open_invalidLocalDataAndNoQuorum_startsAndCatchesUp() {
    try (TestCluster cluster = TestCluster.open()) {
      TestMember member = cluster.leader();
      member.store().kv().put("/c/rate", "many");
      cluster.network().isolate(member);

      ConfigView<Integer> view =
          new ConfigStartup(Duration.ofMillis(10), true, false, ConfigOptions.DEFAULT)
              .open(member.store().coordination(), "/c/", RATE, () -> false, false);

      assertThatThrownBy(view::value).isInstanceOf(UnavailableException.class);
      cluster.network().heal();
      await()
          .ignoreExceptions()
          .until(() -> member.store().kv().put("/c/rate", "7") != null && view.value() == 7);
    }
  }
}
