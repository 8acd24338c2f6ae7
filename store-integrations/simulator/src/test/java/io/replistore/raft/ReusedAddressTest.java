package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.Membership;
import io.replistore.core.NeedsProcesses;
import io.replistore.simulator.Simulated;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Instances that get the address of a stopped member, as pods and containers do. */
@Simulated(seeds = 1)
@NeedsProcesses
class ReusedAddressTest {
  private static final Duration LONG = Duration.ofSeconds(30);

  @TempDir Path root;

  private TcpCluster cluster;
  private ReplicatedStore newcomer;

  @AfterEach
  void close() {
    newcomer.close();
    cluster.close();
  }

  private void open(Duration timeout) {
    cluster = TcpCluster.open(root, 3, o -> o.voters(3).autopilotGracePeriod(timeout));
  }

  /** Opens {@code name} at the original address of c, with a and b as its peers. */
  private ReplicatedStore join(String name) {
    return join(name, cluster.config("c"));
  }

  /** Like {@link #join}, for an instance that cannot replace c as a voter. */
  private ReplicatedStore joinAsLearner(String name) {
    return join(name, cluster.config("c").neverVotes());
  }

  private ReplicatedStore join(String name, RaftStoreConfig.Builder config) {
    return RaftStore.open(
        config
            .self(name, cluster.address("c"))
            .peers()
            .join("a=" + cluster.address("a"), "b=" + cluster.address("b"))
            .dataDirectory(root.resolve(name))
            .build());
  }

  private List<Member> members() {
    return cluster.get("a").cluster().members();
  }

  private void awaitMembers(String... names) {
    await()
        .atMost(LONG)
        .untilAsserted(
            () -> assertThat(members()).extracting(m -> m.id().name()).containsExactly(names));
  }

  @Test
  void join_atTheAddressOfAnUnreachableVoter_isAdmittedAndTheVoterKeepsItsVote() {
    open(Duration.ofMinutes(15));
    cluster.stop("c");

    newcomer = joinAsLearner("d");

    newcomer.cluster().awaitReady(LONG);
    awaitMembers("a", "b", "c", "d");
    assertThat(members())
        .filteredOn(Member::voter)
        .extracting(member -> member.id().name())
        .containsExactly("a", "b", "c");
  }

  @Test
  void join_atTheAddressOfAVoterThatStaysDown_getsItsVote() {
    open(Duration.ofSeconds(3));
    cluster.stop("c");

    newcomer = join("d");

    awaitMembers("a", "b", "d");
    await().untilAsserted(() -> assertThat(members()).allMatch(Member::voter));
  }

  @Test
  void join_atTheAddressOfAnUnreachableLearner_isAdmitted() {
    open(Duration.ofMinutes(15));
    cluster.stop("c");
    newcomer = joinAsLearner("d");
    newcomer.cluster().awaitReady(LONG);
    newcomer.close();

    newcomer = joinAsLearner("e");

    newcomer.cluster().awaitReady(LONG);
    awaitMembers("a", "b", "c", "d", "e");
  }

  @Test
  void join_instanceStopsJustBeforeItsAdmission_isRejectedAndNoLongerWaits() throws Exception {
    open(Duration.ofMinutes(15));
    cluster.stop("c");
    Membership membership = cluster.get("a").cluster().membership();
    await().ignoreExceptions().until(() -> !membership.pauseAutopilot().isEmpty());
    newcomer = joinAsLearner("d");
    await().until(() -> !membership.autopilotStatus().waiting().isEmpty());
    Thread.sleep(3_000); // The leader finds the instance at its address.

    newcomer.close();
    membership.resumeAutopilot();

    await().until(() -> membership.autopilotStatus().steps().failed() > 0);
    assertThat(membership.autopilotStatus().waiting()).isEmpty();
    awaitMembers("a", "b", "c");
  }

  /** The cluster has given its address to the newcomer, which is now down. */
  @Test
  void start_memberThatReturnsToItsAddress_getsItBack() {
    open(Duration.ofMinutes(15));
    cluster.stop("c");
    newcomer = joinAsLearner("d");
    newcomer.cluster().awaitReady(LONG);
    newcomer.close();

    ReplicatedStore back = cluster.start("c");

    back.kv().put("k", "v");
    await().atMost(LONG).until(() -> members().get(2).address().equals(cluster.address("c")));
  }
}
