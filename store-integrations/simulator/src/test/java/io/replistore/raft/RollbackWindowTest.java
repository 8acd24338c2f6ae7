package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.RollbackWindow;
import io.replistore.api.error.NoLeaderException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.UnavailableException;
import io.replistore.core.NeedsProcesses;
import io.replistore.core.PreviousRelease;
import io.replistore.core.internal.store.members.ClusterVersion;
import io.replistore.raft.upgrade.StoredCopy;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.Simulation;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * When a cluster switches its format. This release has no new one, so format 5 stands in for it.
 */
@Simulated(seeds = 1)
@NeedsProcesses
class RollbackWindowTest {
  private static final Duration WINDOW = Duration.ofSeconds(100);

  @TempDir Path root;

  private TcpCluster upgraded(int size, Duration window) {
    TcpCluster cluster = new TcpCluster(root, size, o -> o.finalizeUpgradeAfter(window));
    cluster.holdInFormat4();
    cluster.startAll();
    cluster.any().kv().put("k", "v");
    return cluster;
  }

  private static void pass(int seconds) {
    Simulation.current().sleep(Duration.ofSeconds(seconds));
  }

  private static RollbackWindow window(ReplicatedStore store) {
    return store.cluster().rollbackWindow().orElseThrow();
  }

  private static void assertFormat(TcpCluster cluster, int format) {
    for (String name : cluster.names()) {
      assertThat(cluster.directory(name).resolve("IDENTITY"))
          .content()
          .startsWith("format=" + format);
      assertThat(cluster.get(name).cluster().rollbackWindow().isPresent()).isEqualTo(format == 4);
    }
  }

  @Test
  void window_continuesAcrossFailoversAndRestarts() {
    try (TcpCluster cluster = upgraded(3, WINDOW)) {
      pass(45);
      cluster.any().cluster().transferLeadership(MemberId.of(cluster.follower()));
      pass(45);
      cluster.names().forEach(cluster::stop);
      pass(1_000);
      cluster.startAll();
      pass(8);
      assertFormat(cluster, 4);
      assertThat(cluster.any().cluster().health().isHealthy()).isTrue();

      pass(50);
      assertFormat(cluster, 5);
    }
  }

  @Test
  void window_idleCluster_keepsNoThreadForProcedures() {
    try (TcpCluster _ = upgraded(3, WINDOW)) {
      pass(40);

      assertThat(Thread.getAllStackTraces().keySet())
          .extracting(Thread::getName)
          .anyMatch(name -> name.contains("-control-"))
          .noneMatch(name -> name.matches(".*-(admin|member-change|check)-\\d+"));
    }
  }

  @Test
  void window_soleMemberWasRolledBack_startsAgain() {
    try (TcpCluster cluster = upgraded(1, WINDOW)) {
      pass(90);
      cluster.stop("a");
      PreviousRelease.open(cluster.directory("a"));

      assertThat(window(cluster.start("a")).remaining()).contains(WINDOW);
    }
  }

  @Test
  void window_zero_endsImmediately() {
    try (TcpCluster cluster = upgraded(3, Duration.ZERO)) {
      pass(12);
      assertFormat(cluster, 5);
    }
  }

  @Test
  void finalizeUpgrade_onAFollower_needsAllMembers() {
    try (TcpCluster cluster = upgraded(3, ChronoUnit.FOREVER.getDuration())) {
      pass(10);
      String down = cluster.follower();
      cluster.stop(down);
      ReplicatedStore store = cluster.get(cluster.follower());

      assertThatThrownBy(store.cluster()::finalizeUpgrade)
          .isInstanceOf(UnavailableException.class)
          .hasMessageContaining("[" + down + "]");
      await().until(() -> window(store).awaitedMembers().equals(List.of(MemberId.of(down))));
      assertThat(window(store).describe())
          .startsWith("a rollback to 0.4.0 is possible until the upgrade is finalized");

      cluster.start(down);
      pass(10);
      assertFormat(cluster, 4);
      assertThatThrownBy(store.readOnly().cluster()::finalizeUpgrade)
          .isInstanceOf(NotPermittedException.class);
      store.cluster().finalizeUpgrade();
      assertThat(store.cluster().rollbackWindow()).isEmpty();
      store.cluster().finalizeUpgrade();
      pass(2);
      assertFormat(cluster, 5);
    }
  }

  @Test
  void finalizeUpgrade_noLeader_changesNothing() {
    try (TcpCluster cluster = upgraded(3, WINDOW)) {
      pass(10);
      List.of("b", "c").forEach(cluster::stop);
      pass(10);

      assertThatThrownBy(cluster.any().cluster()::finalizeUpgrade)
          .isInstanceOf(NoLeaderException.class);
      assertThat(cluster.any().cluster().rollbackWindow()).isPresent();
    }
  }

  @Test
  void finalizeUpgrade_storeClosesWithoutALeader_failsAtOnce() {
    try (TcpCluster cluster = upgraded(3, WINDOW)) {
      List.of("b", "c").forEach(cluster::stop);
      pass(10);
      CompletableFuture<Void> finalized =
          CompletableFuture.runAsync(
              cluster.get("a").cluster()::finalizeUpgrade, task -> new Thread(task).start());
      pass(1);

      cluster.stop("a");

      assertThat(finalized)
          .failsWithin(Duration.ofMillis(100))
          .withThrowableThat()
          .withCauseInstanceOf(StoreClosedException.class);
    }
  }

  @Test
  void window_processNeverRunsForLong_ends() {
    try (TcpCluster cluster = upgraded(1, Duration.ofSeconds(30))) {
      for (int run = 0; run < 6; run++) {
        pass(20);
        cluster.stop("a");
        cluster.start("a");
      }

      assertFormat(cluster, 5);
    }
  }

  @Test
  void forceNewCluster_formatBelowTheMinimum_startsAtTheMinimum() {
    try (TcpCluster cluster = upgraded(3, WINDOW)) {
      cluster.names().forEach(cluster::stop);
      RaftRecovery.forceNewCluster(
          cluster.config("a").build(),
          cluster.directory("a"),
          Set.of(MemberId.of("b"), MemberId.of("c")));

      assertThat(StoredCopy.in(cluster.directory("a")).version()).isEqualTo(ClusterVersion.MINIMUM);
    }
  }

  @Test
  void restore_intoAnUnwrittenMember_hasNoWindow() {
    Path backup = root.resolve("backup");
    try (TcpCluster cluster = new TcpCluster(root, 1, o -> o)) {
      cluster.holdInFormat4();
      cluster.start("a").maintenance().backup(backup);
      cluster.stop("a");
      RaftRecovery.restore(cluster.config("a").build(), backup);
      cluster.start("a");
      pass(10);

      assertFormat(cluster, 5);
    }
  }

  @Test
  void finalizeUpgrade_interruptedCallerAndThenManyAtOnce() {
    try (TcpCluster cluster = upgraded(3, WINDOW)) {
      pass(10);
      Thread.currentThread().interrupt();
      assertThatThrownBy(cluster.any().cluster()::finalizeUpgrade)
          .isInstanceOf(UnavailableException.class);
      assertThat(Thread.interrupted()).isTrue();
      pass(2);
      assertFormat(cluster, 4);

      IntStream.range(0, 200)
          .mapToObj(i -> cluster.all().get(i % 3).cluster())
          .map(one ->
              CompletableFuture.runAsync(one::finalizeUpgrade, task -> new Thread(task).start()))
          .toList()
          .forEach(CompletableFuture::join);
      assertFormat(cluster, 5);
    }
  }
}
