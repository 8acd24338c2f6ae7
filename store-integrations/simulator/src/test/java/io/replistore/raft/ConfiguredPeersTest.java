package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.StoreException;
import io.replistore.core.NeedsProcesses;
import io.replistore.simulator.Simulated;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** An instance that has run alone is restarted with {@code peers}. */
@Simulated(seeds = 1)
@NeedsProcesses
@ParameterizedClass
@EnumSource(LeftSetOption.class)
class ConfiguredPeersTest extends ConfiguredPeersFixture {
  @Parameter LeftSetOption option;

  @Override
  LeftSetOption leftSet() {
    return option;
  }

  @Test
  void peersAdded_newInstancesStartBesideTheOldConfiguration_theyWaitAndAreAdded() {
    ReplicatedStore old = startAlone(0);
    ReplicatedStore second = start(1, this::withPeers);
    ReplicatedStore third = start(2, this::withPeers);
    for (ReplicatedStore waiting : List.of(second, third)) {
      await().until(() -> waiting.cluster().localHealth().reason().contains("admit"));
    }
    old.close();

    start(0, this::withPeers);

    await().until(() -> voters(third) == 3);
    awaitData(second, "n0");
  }

  @Test
  void peersAdded_originalStartsLongAfterTheOthers_growsWithTheData() {
    startAlone(0).close();
    ReplicatedStore second = start(1, this::withPeers);
    ReplicatedStore third = start(2, this::withPeers);
    assertThatThrownBy(() -> second.kv().get("by", o -> o.timeout(Duration.ofSeconds(30))))
        .hasMessageContaining("waiting for [n0]");

    start(0, this::withPeers);

    await().until(() -> voters(third) == 3);
    awaitData(second, "n0");
  }

  @Test
  void peersAdded_originalVolumeReturnsAfterABootstrap_theLeaderIsUnhealthyUntilItIsEmptied()
      throws IOException {
    startAlone(0).close();
    Path volume = Files.move(root.resolve("n0"), root.resolve("volume"));
    UnaryOperator<RaftStoreConfig.Builder> plain =
        config -> config.peers(peer(0), peer(1), peer(2));
    List<ReplicatedStore> late = List.of(start(1, plain), start(2, plain));
    try (ReplicatedStore unmounted = start(0, plain)) {
      unmounted.kv().put("by", "n1", o -> o.timeout(Duration.ofSeconds(30)));
      await().until(() -> unmounted.cluster().health().isHealthy());
    }
    TestFiles.deleteAll(root.resolve("n0"));
    Files.move(volume, root.resolve("n0"));
    awaitData(late.get(0), "n1");
    ReplicatedStore leader =
        late.stream().filter(one -> one.status().isLeader()).findAny().orElseThrow();

    ReplicatedStore original = start(0, this::withPeers);
    await().until(() -> leader.status().alarms().contains(Alarm.CLUSTER_ID_MISMATCH));
    original.close();

    await().during(Duration.ofSeconds(5)).until(() -> !leader.cluster().localHealth().healthy());
    TestFiles.deleteAll(root.resolve("n0"));
    start(0, this::withPeers);
    await().until(() -> leader.cluster().localHealth().healthy());
  }

  @Test
  void peersAdded_withAutopilot_growsToThreeVoters() {
    startAlone(0).close();
    List<ReplicatedStore> all = new ArrayList<>();
    for (int number = 2; number >= 0; number--) {
      all.add(start(number, config -> withPeers(config).voters(3)));
    }

    await().until(() -> voters(all.get(0)) == 3);
    awaitData(all.get(0), "n0");
  }

  @Test
  void peersAdded_instanceUsesJoin_isLeftToTheApplication() {
    startAlone(0).close();
    ReplicatedStore first = start(0, this::withPeers);
    start(1, config -> config.join(peer(0)));
    awaitData(start(2, this::withPeers), "n0");

    first.cluster().membership().addLearner(MemberId.of("n1"), address(1));

    await().until(() -> voters(first) == 2);
    assertThat(first.cluster().members())
        .contains(new Member(MemberId.of("n1"), address(1), false));
  }

  @Test
  void peersAdded_twoInstancesHaveRunAlone_bothStopAndKeepTheirData() {
    startAlone(0).close();
    startAlone(1).close();
    List<ReplicatedStore> both = List.of(start(0, this::withPeers), start(1, this::withPeers));

    for (ReplicatedStore store : both) {
      await().until(() -> store.status().failure().isPresent());
      assertThat(store.cluster().isReady()).isFalse();
      assertThat(store.cluster().localHealth().reason()).contains("separately bootstrapped");
      assertThatThrownBy(() -> store.kv().put("a", "1")).isInstanceOf(StoreException.class);
    }
    both.forEach(ReplicatedStore::close);
    awaitData(start(1, this::withPeers), "n1");
  }
}
