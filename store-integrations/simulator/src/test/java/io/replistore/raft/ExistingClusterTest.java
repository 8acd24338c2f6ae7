package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.cluster.Member;
import io.replistore.core.NeedsProcesses;
import io.replistore.simulator.Simulated;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Empty initial members do not bootstrap beside a cluster that none of them belongs to. */
@Simulated(seeds = 1)
@NeedsProcesses
@ParameterizedClass
@EnumSource(LeftSetOption.class)
class ExistingClusterTest {
  @Parameter LeftSetOption option;
  private final List<Integer> ports = TcpCluster.freePorts(3);
  private final List<ReplicatedStore> open = new ArrayList<>();

  private boolean hasCluster;

  @TempDir Path root;

  @AfterEach
  void close() {
    open.forEach(ReplicatedStore::close);
  }

  private String address(int number) {
    return "127.0.0.1:" + ports.get(number);
  }

  private String peer(int number) {
    return "n" + number + "=" + address(number);
  }

  /** Always with an empty directory. */
  private ReplicatedStore start(int number, UnaryOperator<RaftStoreConfig.Builder> options) {
    RaftStoreConfig.Builder config =
        RaftStoreConfig.builder()
            .clusterName("existing")
            .self("n" + number, address(number))
            .autopilotGracePeriod(Duration.ofSeconds(1))
            .dataDirectory(root.resolve("directory" + open.size()));
    RaftStoreConfig.Builder own = options.apply(config);
    ReplicatedStore store = RaftStore.open((hasCluster ? option.setOn(own, root) : own).build());
    open.add(store);
    return store;
  }

  private void awaitPut(ReplicatedStore store) {
    await().ignoreExceptions().until(() -> store.kv().put("owner", "old") != null);
    hasCluster = true;
  }

  private static void assertJoins(ReplicatedStore store) {
    boolean hasData =
        await().ignoreExceptions().until(() -> store.kv().get("owner"), read -> true).exists();
    assertThat(hasData).isTrue();
  }

  @Test
  void blueGreen_discoveryFindsTheRunningCluster_theNewFoundersJoinIt() {
    awaitPut(start(0, config -> config.voters(1)));
    Discovery all = Discovery.of(address(0), address(1), address(2));
    UnaryOperator<RaftStoreConfig.Builder> green =
        config -> config.initialMembers("n1", "n2").discover(all).voters(1);

    List.of(start(1, green), start(2, green)).forEach(ExistingClusterTest::assertJoins);
  }

  @Test
  void removedFounder_returnsEmptyAndKnowsNoOtherMember_isFoundAndJoins() {
    ReplicatedStore founder = start(1, config -> config.voters(1));
    awaitPut(founder);
    ReplicatedStore survivor = start(0, config -> config.join(peer(1)).voters(1));
    await().until(() -> isOnlyVoter(survivor));
    founder.close();
    await().until(() -> survivor.cluster().members().size() == 1);

    // Without discovery, a sole member on a loopback address would not listen at all.
    ReplicatedStore back = start(1, config -> config.peers(peer(1)).voters(1).discover(List::of));

    assertJoins(back);
  }

  private static boolean isOnlyVoter(ReplicatedStore store) {
    return store.cluster().members().stream()
        .filter(Member::voter)
        .map(Member::id)
        .toList()
        .equals(List.of(store.cluster().self()));
  }

  @Test
  void allVotersReturnEmpty_aLearnerHasTheData_theyDoNotBootstrap() {
    UnaryOperator<RaftStoreConfig.Builder> voter =
        config -> config.peers(peer(0), peer(1)).voters(3);
    List<ReplicatedStore> voters = List.of(start(0, voter), start(1, voter));
    awaitPut(voters.get(0));
    assertJoins(start(2, config -> config.join(peer(0), peer(1)).neverVotes()));
    voters.forEach(ReplicatedStore::close);

    for (ReplicatedStore empty : List.of(start(0, voter), start(1, voter))) {
      await().until(() -> empty.cluster().localHealth().reason().contains("add " + peer(2)));
    }
  }

  @Test
  void secondClusterAtADiscoveredAddress_raisesAnAlarmUntilItStops() {
    ReplicatedStore other = start(1, config -> config);
    awaitPut(other);
    hasCluster = false;
    ReplicatedStore first = start(0, config -> config);
    awaitPut(first);
    await().ignoreExceptions().until(() -> first.cluster().membership().pauseAutopilot() != null);
    first.close();
    ReplicatedStore searching =
        start(
            0,
            config ->
                config
                    .dataDirectory(root.resolve("directory1"))
                    .discover(Discovery.of(address(1))));

    await().until(() -> searching.status().alarms().contains(Alarm.CLUSTER_ID_MISMATCH));
    assertThat(searching.cluster().localHealth().healthy()).isFalse();

    other.close();
    await().until(() -> searching.cluster().localHealth().healthy());
  }
}
