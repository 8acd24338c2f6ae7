package io.replistore.simulator.campaign.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.error.UnavailableException;
import io.replistore.raft.RaftStore;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.common.context.MemberAddresses;
import io.replistore.simulator.Internals;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.SimulatedProcess;
import io.replistore.simulator.Simulation;
import io.replistore.simulator.campaign.ClusterOperator;
import io.replistore.simulator.campaign.Deployment;
import io.replistore.simulator.campaign.Dice;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/** Incidents with the data of one member, which the cluster must survive by itself. */
public final class Mishaps {
  private static final Duration FAULTS = Duration.ofSeconds(5);

  private final ClusterOperator operator;
  private final MemberChanges changes;
  private final Simulation simulation;
  private final SimulatedCluster cluster;
  private final Dice dice;

  public Mishaps(ClusterOperator operator, MemberChanges changes) {
    this.operator = operator;
    this.changes = changes;
    simulation = operator.simulation;
    cluster = operator.cluster;
    dice = operator.dice;
  }

  /** Whether the others can replace the data of any member. */
  public boolean areSurvivable() {
    return operator.deployment.founderCount() >= 3 && operator.voters().size() >= 3;
  }

  private SimulatedMember victim() {
    SimulatedMember victim = dice.oneIn(2) ? cluster.leader() : dice.pick(cluster.members());
    new DataFiles(simulation, victim).resetRepairCount();
    return victim;
  }

  /** Damages or empties a disk up to three times, so that some of them hit a repair in progress. */
  public void damage() {
    SimulatedMember victim = victim();
    Runnable damage =
        () ->
            whileDown(
                victim,
                dice.oneIn(4) ? victim.disk()::lose : new DataFiles(simulation, victim)::damageAny);
    if (operator.deployment.plan.hasAutopilot()) {
      // Later, the autopilot may have removed a third voter that a fault kept unreachable.
      damage.run();
      operator.duringFaults(FAULTS, changes::harmless);
    } else {
      operator.duringFaults(
          FAULTS,
          changes::harmless,
          () -> {
            for (int left = 1 + dice.below(3); left > 0; left--) {
              dice.sleepUpTo(3_000);
              damage.run();
            }
          });
    }
  }

  /** The damaged member must not repair itself at the cost of a write that the absent one lacks. */
  public void damageWhileAnotherVoterIsDown() {
    SimulatedMember victim = victim();
    List<SimulatedMember> others = new ArrayList<>(operator.voters());
    others.remove(victim);
    operator.shutDown(dice.some(others, 1));
    dice.sleepUpTo(1_000);
    whileDown(
        victim, dice.oneIn(4) ? victim.disk()::lose : new DataFiles(simulation, victim)::damageAny);
    dice.sleepUpTo(6_000);
    cluster.heal();
  }

  /** A volume returns to a snapshot from before the member's disk was replaced. */
  public void rollBackToReplacedIncarnation() {
    SimulatedMember victim = victim();
    whileDown(
        victim,
        () -> {
          victim.disk().takeSnapshot();
          victim.disk().lose();
        });
    cluster.awaitHealthy();
    operator.inTime(changes::awaitSettled);
    whileDown(victim, victim.disk()::rollBack);
    operator.duringFaults(FAULTS);
  }

  /** A cleaner deletes the directory of a running member. */
  public void deleteWhileRunning() {
    SimulatedMember victim = victim();
    new DataFiles(simulation, victim).delete("");
    operator.inTime(() -> operator.await(List.of(victim), store -> store.status().failure()));
    whileDown(victim, () -> {});
    operator.duringFaults(FAULTS);
  }

  /** Only the corruption check can find this. Until then the member serves the wrong value. */
  public void alterValueSilently() {
    SimulatedMember victim = victim();
    var _ = operator.get(store -> store.kv().put("/price", "1000"));
    operator.inTime(() -> operator.retry(List.of(victim), store -> store.kv().get("/price")));
    victim.stop();
    new DataFiles(simulation, victim).alterValue("/price");
    victim.restart();
    operator.perhapsCrashSoon(() -> victim);
    operator.inTime(() ->
        operator.await(
            List.of(victim),
            store ->
                store.kv().get("/price").find().filter(price -> price.valueUtf8().equals("1000"))));
    cluster.awaitHealthy();
  }

  /** A value changes just after a check, and no process lives until its next periodic check. */
  void alterValueBetweenRestarts() {
    Duration life = Duration.ofSeconds(16);
    operator.redeploy(config -> config.corruptionCheckInterval(Duration.ofSeconds(25)));
    SimulatedMember victim = victim();
    var _ = operator.get(store -> store.kv().put("/restarted", "1000"));
    simulation.sleep(life);
    operator.on(victim, store -> store.kv().get("/restarted"));
    victim.stop();
    new DataFiles(simulation, victim).alterValue("/restarted");
    AtomicBoolean isWrong = new AtomicBoolean(true);
    for (int lives = 0; isWrong.get(); lives++) {
      assertThat(lives).as("restarts without a corruption check").isLessThan(6);
      operator.shutDown(cluster.members());
      cluster.members().forEach(SimulatedMember::restart);
      simulation.sleep(life);
      operator.on(
          victim, store -> isWrong.set(!store.kv().get("/restarted").utf8().equals("1000")));
    }
    cluster.awaitHealthy();
  }

  /** A member that is one side of a dispute gets a snapshot, and must keep its data first. */
  void replaceDisputedData() {
    operator.redeploy(
        config -> config.corruptionCheckInterval(Duration.ofMillis(500)).snapshotEntries(10));
    List<SimulatedMember> voters = dice.some(operator.voters(), 3);
    SimulatedMember wrong = voters.get(0);
    SimulatedMember behind = voters.get(1);
    SimulatedMember source = voters.get(2);
    var _ = operator.get(store -> store.kv().put("/disputed", "1000"));
    operator.inTime(() -> operator.onEach(store -> store.kv().get("/disputed")));
    // Enough for checks that make all members witnesses.
    simulation.sleep(Duration.ofSeconds(3));
    source.stop();
    wrong.stop();
    new DataFiles(simulation, wrong).alterValue("/disputed");
    wrong.restart();
    operator.until(behind, store -> store.status().alarms().contains(Alarm.CORRUPT));
    behind.stop();
    source.restart();
    operator.makeLeader(source);
    for (int i = 0; i < 40; i++) {
      operator.on(source, store -> store.kv().put("/newer", ""));
      dice.sleepUpTo(200);
    }
    behind.restart();
    operator.until(behind, store -> store.status().alarms().contains(Alarm.DATA_SET_ASIDE));
    // The operator decides the dispute.
    whileDown(wrong, wrong.disk()::lose);
    operator.until(wrong, store -> store.kv().get("/disputed").utf8().equals("1000"));
  }

  /** A follower has accepted entries of a term that it could not persist before its crash. */
  void loseNewestTerm() {
    SimulatedMember victim = operator.follower();
    DataFiles files = new DataFiles(simulation, victim);
    victim.stop();
    Runnable restoreTerm = files.remember("IDENTITY", "meta/vote");
    List<SimulatedMember> others =
        operator.voters().stream().filter(voter -> voter != victim).toList();
    others.forEach(operator::makeLeader);
    victim.restart();
    operator.on(victim, store -> store.kv().get("?"));
    victim.stop();
    restoreTerm.run();
  }

  /** A copy of a volume starts at another address. It must never serve, even after a crash. */
  public void cloneVolume() {
    cloneVolume(false);
  }

  /** The original is down, and the copy is configured for another environment. */
  void misplaceClone() {
    cloneVolume(true);
  }

  private void cloneVolume(boolean isMisplaced) {
    SimulatedMember original = dice.pick(cluster.members());
    Deployment deployment = operator.deployment;
    String address = deployment.newAddress();
    AtomicInteger rejections = new AtomicInteger();
    AtomicBoolean isCopied = new AtomicBoolean();
    SimulatedProcess clone =
        simulation.process(
            "clone-" + address.replace(':', '-'),
            process -> {
              if (isCopied.get()) {
                RaftStoreConfig.Builder config =
                    RaftStoreConfig.builder()
                        .dataDirectory(process.disk().directory().resolve("data"));
                runClone(
                    isMisplaced
                        ? misplaced(original, address, config)
                        : deployment.configure(original.name(), address, config).build());
                rejections.incrementAndGet();
              }
            });
    // A restored table has no addresses at first. Its copy would never serve, but find no original.
    operator.inTime(() ->
        operator.await(
            List.of(original),
            store ->
                Optional.of(store.cluster().membership().list())
                    .filter(all ->
                        all.stream()
                            .noneMatch(member -> MemberAddresses.isNowhere(member.address())))));
    // A member flushes its table a second after the last change.
    simulation.sleep(Duration.ofSeconds(2));
    clone.kill();
    whileDown(
        original,
        () -> new DataFiles(simulation, original).copyTo(clone.disk().directory().resolve("data")));
    cluster.awaitHealthy();
    isCopied.set(true);
    Internals.onDamaged(clone);
    if (isMisplaced) {
      whileDown(original, () -> startUntilRejected(clone, rejections));
      return;
    }
    startUntilRejected(clone, rejections);
    // Now the copy is rejected even if it cannot reach its original.
    operator.duringFaults(Duration.ofSeconds(3), () -> startUntilRejected(clone, rejections));
  }

  private RaftStoreConfig misplaced(
      SimulatedMember original, String address, RaftStoreConfig.Builder config) {
    Deployment deployment = operator.deployment;
    return config
        .clusterName(Deployment.CLUSTER_NAME)
        .self(original.name(), address)
        .allowPlaintextOutsideLoopback()
        .join(operator.othersThan(List.of(original)).get(0).name() + "=" + deployment.newAddress())
        .build();
  }

  private void startUntilRejected(SimulatedProcess clone, AtomicInteger rejections) {
    int before = rejections.get();
    clone.restart();
    operator.inTime(() -> {
      while (rejections.get() == before) {
        dice.sleepUpTo(200);
      }
    });
    clone.kill();
  }

  private void runClone(RaftStoreConfig config) {
    try (ReplicatedStore store = RaftStore.open(config)) {
      while (true) {
        try {
          var _ = store.kv().put("/clone", "");
          simulation.fail("a clone of " + config.self() + " has acknowledged a write");
        } catch (UnavailableException | IndeterminateException e) {
          dice.sleepUpTo(200);
        }
      }
    } catch (InvalidConfigException e) {
      assertThat(e).hasMessageContaining("copy");
    }
  }

  private void whileDown(SimulatedMember victim, Runnable action) {
    operator.shutDown(List.of(victim));
    action.run();
    victim.restart();
  }
}
