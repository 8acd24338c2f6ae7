package io.replistore.simulator.campaign;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.Membership;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.error.MemberExistsException;
import io.replistore.api.error.MemberNotFoundException;
import io.replistore.api.error.MemberRemovedException;
import io.replistore.api.error.NotLearnerException;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;

/** Members join, leave and are replaced while faults are injected. */
@Tag("slow")
class MembershipCampaignTest {
  private static final int VOTERS = 3;
  private static final Duration FAULTS = Duration.ofSeconds(8);
  private static final Duration STEP_TIMEOUT = Duration.ofSeconds(5);

  private Simulation simulation;
  private Random random;
  private WriteLedger ledger;
  private SimulatedCluster cluster;
  private ClusterOperator operator;
  private int joined;

  private void start(Simulation started, UnaryOperator<RaftStoreConfig.Builder> options) {
    simulation = started;
    random = simulation.random();
    ledger = new WriteLedger(simulation);
    // With few entries between snapshots, new members receive one.
    long entries = random.nextBoolean() ? 25 : 100_000;
    cluster =
        simulation.cluster(
            o ->
                o.config(options).config(c -> c.snapshotEntries(entries)).application(ledger::run));
    operator = new ClusterOperator(simulation, cluster);
  }

  @Simulated(seeds = 2)
  void manualChanges_loseNoWriteAndAllTakeEffect(Simulation started) {
    start(started, config -> config);

    repeatDuringFaults(
        () -> {
          switch (random.nextInt(4)) {
            case 0 -> transferLeadership();
            case 1 -> replace();
            default -> {
              if (hasSpare()) {
                remove();
              } else {
                add();
              }
            }
          }
          operator.awaitVoters(cluster.members().size());
        });

    operator.verify(ledger, cluster.members().size());
  }

  @Simulated(seeds = 2)
  void autopilot_losesNoWriteAndRestoresTheVoters(Simulation started) {
    start(started, config -> config.voters(VOTERS).patience(Duration.ofSeconds(2)));

    repeatDuringFaults(
        () -> {
          switch (random.nextInt(4)) {
            case 0 -> transferLeadership();
            case 1 -> {
              cluster.retire(operator.pick(cluster.members()));
              var unused = join();
            }
            default -> {
              if (!hasSpare()) {
                var unused = join();
              } else if (random.nextBoolean()) {
                cluster.retire(operator.pick(cluster.members()));
              } else {
                leave();
              }
            }
          }
          operator.awaitVoters(VOTERS);
        });

    operator.verify(ledger, VOTERS);
  }

  private void repeatDuringFaults(Runnable change) {
    Duration end = simulation.elapsed().plus(FAULTS);
    operator.duringFaults(
        FAULTS,
        () -> {
          while (simulation.elapsed().compareTo(end) < 0) {
            change.run();
            operator.sleepUpTo(Duration.ofSeconds(2));
          }
        });
  }

  /** Keeps the cluster between three and five members. */
  private boolean hasSpare() {
    return cluster.members().size() > VOTERS + random.nextInt(2);
  }

  private SimulatedMember join() {
    return cluster.join("new" + (char) ('a' + joined++), config -> config);
  }

  private void add() {
    SimulatedMember added = join();
    MemberId id = idOf(added);
    if (random.nextBoolean()) {
      change("add " + id, added, members -> members.add(id, added.address(), STEP_TIMEOUT));
    } else {
      change("add learner " + id, added, members -> members.addLearner(id, added.address()));
      change("promote " + id, added, members -> members.promote(id));
    }
  }

  private void remove() {
    SimulatedMember removed = operator.pick(cluster.members());
    MemberId id = idOf(removed);
    if (random.nextBoolean()) {
      change("remove " + id, removed, members -> members.remove(id));
    } else {
      change("forget " + id, removed, members -> members.forget(id));
    }
    cluster.retire(removed);
  }

  private void replace() {
    SimulatedMember lost = operator.pick(cluster.members());
    cluster.retire(lost);
    SimulatedMember added = join();
    change(
        "replace " + lost + " with " + added,
        added,
        members -> members.replace(idOf(lost), idOf(added), added.address(), STEP_TIMEOUT));
  }

  /** One attempt, as in a shutdown hook. If it fails, the autopilot replaces the member. */
  private void leave() {
    SimulatedMember leaving = operator.pick(cluster.members());
    simulation.note(leaving + " leaves");
    attempt(leaving, store -> store.cluster().membership().leave(STEP_TIMEOUT));
    cluster.retire(leaving);
  }

  private void transferLeadership() {
    MemberId target = idOf(operator.pick(cluster.members()));
    simulation.note("operator: transfer leadership to " + target);
    attempt(
        operator.pick(cluster.members()),
        store -> {
          try {
            store.cluster().transferLeadership(target);
          } catch (InvalidConfigException e) {
            simulation.note(target + " does not vote");
          }
        });
  }

  private void attempt(SimulatedMember member, Consumer<ReplicatedStore> request) {
    perhapsCrashSoon();
    var unused =
        operator.attempt(
            member,
            store -> {
              request.accept(store);
              return true;
            });
  }

  /**
   * Repeats a change on the members other than its {@code subject}. Only a repetition may find that
   * it has been made already.
   */
  private void change(
      String name, SimulatedMember subject, Function<Membership, List<Member>> request) {
    simulation.note("operator: " + name);
    perhapsCrashSoon();
    int[] attempts = {0};
    operator.retry(
        cluster.members().stream().filter(member -> member != subject).toList(),
        store -> {
          attempts[0]++;
          try {
            var unused = request.apply(store.cluster().membership());
          } catch (MemberExistsException
              | NotLearnerException
              | MemberNotFoundException
              | MemberRemovedException e) {
            if (attempts[0] == 1) {
              throw e;
            }
            simulation.note("operator: " + e.getMessage());
          }
        });
  }

  /** A change takes milliseconds, so the other faults rarely begin in the middle of one. */
  private void perhapsCrashSoon() {
    if (random.nextInt(3) == 0) {
      var unused = operator.start(this::crashSoon);
    }
  }

  private void crashSoon() {
    SimulatedMember any = operator.pick(cluster.members());
    SimulatedMember victim = random.nextInt(3) == 0 ? any : cluster.leader();
    operator.sleepUpTo(Duration.ofMillis(random.nextBoolean() ? 15 : 300));
    victim.kill();
    operator.sleepUpTo(Duration.ofSeconds(2));
    if (cluster.members().contains(victim)) {
      victim.restart();
    }
  }

  private static MemberId idOf(SimulatedMember member) {
    return MemberId.of(member.name());
  }
}
