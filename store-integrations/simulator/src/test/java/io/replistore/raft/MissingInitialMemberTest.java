package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.NoLeaderException;
import io.replistore.core.NeedsProcesses;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.Simulation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Two of three initial members start, and the machine of the third is not there yet. */
@Simulated(seeds = 1)
@NeedsProcesses
class MissingInitialMemberTest extends ConfiguredPeersFixture {
  private static final Duration LONG = Duration.ofMinutes(1);

  enum Founding {
    PEERS,
    AUTOPILOT,
    DISCOVERY
  }

  @Test
  void open_oneAfterAnotherInOneThread_doesNotWaitForTheBootstrap() {
    Duration begin = Simulation.current().elapsed();
    ReplicatedStore first = start(0, this::withPeers);
    start(1, this::withPeers);
    ReplicatedStore third = start(2, this::withPeers);
    assertThat(Simulation.current().elapsed().minus(begin)).isLessThan(Duration.ofSeconds(1));

    first.kv().put("by", "n0");

    awaitData(third, "n0");
  }

  /** As in a StatefulSet with the policy {@code OrderedReady}. */
  @Test
  void orderedStart_eachMemberBecomesReadyForTheNext_bootstrapsWithTheLast() {
    for (int number = 0; number < 3; number++) {
      start(number, this::withPeers).cluster().awaitReady(LONG);
    }

    open.getFirst().kv().put("by", "n0");
  }

  @Test
  void firstDeployment_namesTheMissingMemberAndAWayOut_whichWorks() {
    List<ReplicatedStore> waiting = List.of(start(0, this::withPeers), start(1, this::withPeers));
    assertThatThrownBy(() -> waiting.getFirst().kv().put("by", "n0", o -> o.timeout(LONG)))
        .isInstanceOf(NoLeaderException.class)
        .hasMessageContainingAll("waiting for [n2]", "remove them from the initial members");
    waiting.forEach(ReplicatedStore::close);

    UnaryOperator<RaftStoreConfig.Builder> onlyTwo = config -> config.peers(peer(0), peer(1));
    List<ReplicatedStore> two = List.of(start(0, onlyTwo), start(1, onlyTwo));
    two.getFirst().kv().put("by", "n0");
    two.forEach(ReplicatedStore::close);

    start(0, this::withPeers);
    start(1, this::withPeers);
    ReplicatedStore third = start(2, this::withPeers);
    await().atMost(LONG).until(() -> voters(third) == 3);
    awaitData(third, "n0");
  }

  @ParameterizedTest
  @EnumSource
  void restoredByTheOperator_serveWithoutIt_andAdmitItLater(Founding founding) {
    Path backup = root.resolve("backup");
    try (ReplicatedStore old = startAlone(0)) {
      old.maintenance().backup(backup);
    }
    UnaryOperator<RaftStoreConfig.Builder> options = config -> configure(config, founding);
    for (int number = 1; number < 3; number++) {
      start(
          number,
          config -> {
            RaftRecovery.restore(options.apply(config).build(), backup);
            return config;
          });
    }

    assertThat(open.getLast().kv().get("by", o -> o.timeout(LONG)).utf8()).isEqualTo("n0");

    ReplicatedStore late =
        start(0, config -> options.apply(config).dataDirectory(root.resolve("replaced")));
    awaitData(late, "n0");
    await().atMost(LONG).until(() -> late.cluster().health().isHealthy() && voters(late) == 3);
  }

  private RaftStoreConfig.Builder configure(RaftStoreConfig.Builder config, Founding founding) {
    return switch (founding) {
      case PEERS -> withPeers(config);
      case AUTOPILOT -> withPeers(config).voters(3);
      case DISCOVERY -> config.voters(3).discover(Discovery.of(address(0), address(1), address(2)));
    };
  }
}
