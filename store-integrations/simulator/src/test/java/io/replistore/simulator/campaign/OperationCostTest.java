package io.replistore.simulator.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.TimingListener;
import io.replistore.api.cluster.TimingListener.LogStep;
import io.replistore.core.NeedsProcesses;
import io.replistore.simulator.Internals;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Pins the counts whose product is the cost of an operation at ordinary rates. */
@Simulated(seeds = 1)
@NeedsProcesses
class OperationCostTest {
  private static final int OPERATIONS = 100;
  private static final Duration INTERVAL = Duration.ofMillis(20);

  private Simulation simulation;
  private SimulatedCluster cluster;
  private SimulatedMember leader;
  private ReplicatedStore follower;
  private long fsyncs;

  /** The sums over all members, beyond those of an idle cluster. */
  private record Cost(long entries, long messages, long fsyncs) {}

  private void start(Simulation started) {
    simulation = started;
    cluster = simulation.cluster();
    leader = cluster.leader();
    follower = cluster.member(leader.name().equals("a") ? "b" : "a").store();
    TimingListener counter =
        new TimingListener() {
          @Override
          public void onLogStep(LogStep step, long nanos) {
            fsyncs += step == LogStep.SYNC ? 1 : 0;
          }
        };
    for (SimulatedMember member : cluster.members()) {
      var _ = member.store().monitoring().addTimingListener(counter);
    }
    simulation.sleep(Duration.ofSeconds(2));
  }

  private Cost total() {
    return new Cost(
        leader.store().metrics().log().lastIndex(), Internals.messages(simulation), fsyncs);
  }

  private Cost costOf(Runnable operation) {
    Cost before = total();
    Duration began = simulation.elapsed();
    for (int i = 0; i < OPERATIONS; i++) {
      operation.run();
      simulation.sleep(INTERVAL);
    }
    Cost busy = total();
    simulation.sleep(simulation.elapsed().minus(began));
    Cost idle = total();
    ToLongFunction<ToLongFunction<Cost>> each =
        count ->
            Math.round(
                (2.0 * count.applyAsLong(busy)
                        - count.applyAsLong(before)
                        - count.applyAsLong(idle))
                    / OPERATIONS);
    return new Cost(
        each.applyAsLong(Cost::entries),
        each.applyAsLong(Cost::messages),
        each.applyAsLong(Cost::fsyncs));
  }

  @Test
  void singleRequests_takeTheirKnownEntriesMessagesAndFsyncs(Simulation started) {
    start(started);

    assertThat(costOf(() -> follower.kv().put("k", "v")))
        .as("put on a follower")
        .isEqualTo(new Cost(1, 9, 3));
    assertThat(costOf(() -> leader.store().kv().put("k", "v")))
        .as("put on the leader")
        .isEqualTo(new Cost(1, 6, 3));
    assertThat(costOf(() -> follower.kv().get("k"))).as("get").isEqualTo(new Cost(0, 2, 0));
    Cost lock = costOf(() -> follower.coordination().lock("l").lock(Duration.ofSeconds(5)).close());
    assertThat(lock.entries()).isEqualTo(2);
    assertThat(lock.messages()).isBetween(17L, 18L);
    assertThat(lock.fsyncs()).isEqualTo(6);
  }

  @Test
  void put_followerAcknowledgesLate_appliesWithoutWaitingForAHeartbeat(Simulation started) {
    start(started);
    Duration late = Duration.ofMillis(80);
    simulation
        .network()
        .delay(cluster.member(follower.cluster().self().name()), leader, late, late);

    for (int i = 0; i < 5; i++) {
      leader.store().kv().put("k", "" + i);
      simulation.sleep(INTERVAL);
      assertThat(follower.kv().get("k", o -> o.serializable()).utf8()).isEqualTo("" + i);
    }
  }

  @Test
  void addLearner_afterOverwrites_copiesTheDataInsteadOfExecutingThem(Simulation started) {
    start(started);
    String value = "v".repeat(50_000);

    for (int overwrites : List.of(30, 300)) {
      for (int i = 0; i < overwrites; i++) {
        leader.store().kv().put("k", value);
      }
      ReplicatedStore learner = addLearner("after-" + overwrites);

      assertThat(learner.kv().get("k").utf8()).isEqualTo(value);
      assertThat(learner.monitoring().puts()).isZero();
    }
  }

  @Test
  void addLearner_afterCompaction_doesNotCopyTheCompactedVersions(Simulation started) {
    start(started);
    Random random = new Random(1);
    byte[] value = new byte[100_000];

    for (int overwrites : List.of(50, 500)) {
      for (int i = 0; i < overwrites; i++) {
        random.nextBytes(value);
        leader.store().kv().put(Bytes.utf8("k"), Bytes.of(value));
      }
      if (overwrites == 50) {
        addLearner("early"); // leaves a recent snapshot with the whole history
      }
      leader.store().kv().compact(leader.store().status().revision());
      simulation.sleep(Duration.ofSeconds(15));
      ReplicatedStore learner = addLearner("after-" + overwrites);

      assertThat(learner.kv().get("k").value()).isEqualTo(Bytes.of(value));
      assertThat(learner.status().storageBytes().orElseThrow())
          .as("bytes copied after %d overwrites", overwrites)
          .isBetween((long) value.length, 3L * value.length);
    }
  }

  @Test
  void addLearner_voterIsDownSinceBeforeTheElection_keepsTheLogThatItNeeds(Simulation started) {
    start(started);
    String value = "v".repeat(50_000);
    SimulatedMember away = cluster.member(follower.cluster().self().name());
    Runnable overwrite =
        () -> IntStream.range(0, 30).forEach(i -> leader.store().kv().put("k", value));
    away.stop();
    SimulatedMember next =
        cluster.members().stream().filter(m -> m != leader && m != away).findAny().orElseThrow();
    overwrite.run();
    follower = leader.store();
    addLearner("first"); // makes the leader take a snapshot
    overwrite.run();
    leader.store().cluster().transferLeadership(MemberId.of(next.name()));
    leader.store().cluster().transferLeadership(MemberId.of(leader.name()));

    addLearner("second");
    away.restart();
    cluster.awaitHealthy();

    assertThat(away.store().monitoring().puts()).isEqualTo(60);
  }

  private ReplicatedStore addLearner(String name) {
    SimulatedMember learner = cluster.join(name, config -> config);
    var _ = follower.cluster().membership().addLearner(MemberId.of(name), learner.address());
    learner.store().cluster().awaitReady(Duration.ofSeconds(30));
    return learner.store();
  }
}
