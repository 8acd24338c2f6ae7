package io.replistore.simulator.campaign.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Revision;
import io.replistore.api.Term;
import io.replistore.api.cluster.LocalHealth;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.Role;
import io.replistore.api.cluster.StoreMetrics;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.kv.GetResult;
import io.replistore.core.BackupArchive;
import io.replistore.raft.RaftRecovery;
import io.replistore.simulator.Internals;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.Simulation;
import io.replistore.simulator.campaign.ClusterOperator;
import io.replistore.simulator.campaign.Deployment;
import io.replistore.simulator.campaign.Dice;
import io.replistore.simulator.campaign.check.WriteLedger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A majority loses its data, and an operator follows the disaster recovery guide while faults
 * continue. {@link WriteLedger} checks that two clusters never serve side by side, and that every
 * write of which a copy was left survives.
 */
public final class Disasters {
  private static final Duration FAULTS = Duration.ofSeconds(4);
  private static final Pattern ADVICE = Pattern.compile("forceNewCluster=(\\w+:\\w+:(\\d+))");

  private final ClusterOperator operator;
  private final MemberChanges changes;
  private final WriteLedger ledger;
  private final Simulation simulation;
  private final Deployment deployment;
  private final SimulatedCluster cluster;
  private final Dice dice;

  public Disasters(ClusterOperator operator, MemberChanges changes, WriteLedger ledger) {
    this.operator = operator;
    this.changes = changes;
    this.ledger = ledger;
    simulation = operator.simulation;
    deployment = operator.deployment;
    cluster = operator.cluster;
    dice = operator.dice;
  }

  /** Does nothing if the cluster has neither backups nor a member that could survive. */
  public void any() {
    List<SimulatedMember> voters = operator.voters();
    boolean canSurvive = voters.size() >= 3 && deployment.founderCount() >= 3;
    if (deployment.plan.backsUp() && (!canSurvive || !dice.oneIn(3))) {
      loseEverything();
    } else if (canSurvive) {
      loseMajority(voters);
    }
  }

  /** Returns the revision of a write that all members have on their disks. */
  private Revision replicateEverywhere() {
    Revision written = operator.get(ledger::write);
    operator.inTime(() -> operator.onEach(ledger::read));
    simulation.sleep(Duration.ofMillis(200));
    return written;
  }

  private void loseMajority(List<SimulatedMember> voters) {
    // A learner that has just joined may not have flushed that it is one, and then needs an
    // operator.
    simulation.sleep(Duration.ofMillis(1_500));
    Revision safe = replicateEverywhere();
    SimulatedMember survivor = dice.pick(voters);
    boolean isDamage = dice.oneIn(3);
    boolean usesCommand = isDamage || dice.oneIn(3);
    // The command fails if a learner has more data, so then they are lost too.
    List<SimulatedMember> lost =
        operator.othersThan(List.of(survivor)).stream()
            .filter(member -> usesCommand || voters.contains(member))
            .collect(Collectors.toCollection(ArrayList::new));
    if (dice.oneIn(2)) {
      simulation.network().isolate(survivor);
    }
    dice.sleepUpTo(1_500);
    if (deployment.plan.gracePeriod().isPresent()) {
      // Or the autopilot could replace the first of them while the others are still closing.
      lost.forEach(simulation.network()::isolate);
    }
    // A learner reports its data as obsolete.
    operator.othersThan(voters).forEach(Internals::onDamaged);
    operator.shutDown(lost);
    for (SimulatedMember member : operator.othersThan(voters)) {
      // The autopilot may have promoted it since, and it could form a majority with the survivor.
      if (!lost.contains(member)
          && member.call(() -> member.store().status().role()) != Role.LEARNER) {
        operator.shutDown(List.of(member));
        lost.add(member);
      }
    }
    simulation.network().heal();
    WriteLedger.Loss loss = ledger.beginLoss(safe);
    // The guide has the other voters with data start empty. One without IDENTITY rejoins by itself.
    List<SimulatedMember> outdated = new ArrayList<>();
    for (SimulatedMember member : lost) {
      if (!isDamage) {
        member.disk().lose();
      } else if (voters.contains(member) && dice.oneIn(3)) {
        new DataFiles(simulation, member).delete("IDENTITY");
      } else {
        new DataFiles(simulation, member).delete(dice.pick(List.of("meta/vote", "log/CURRENT")));
        // With discovery, a damaged learner may know nobody to ask, and then logs the same advice.
        if (voters.contains(member) || deployment.plan.discovers()) {
          outdated.add(member);
        }
      }
    }

    if (!isDamage && deployment.isFounder(survivor) && dice.oneIn(3)) {
      simulation.note("the empty members start while " + survivor + " is down");
      survivor.stop();
      lost.forEach(SimulatedMember::restart);
      simulation.sleep(Duration.ofSeconds(12));
      survivor.restart();
    }

    Runnable recovery =
        () -> {
          lost.forEach(SimulatedMember::restart);
          dice.sleepUpTo(3_000);
          SimulatedMember chosen =
              usesCommand ? recoverByCommand(survivor, lost) : recoverByOption(lost);
          outdated.remove(chosen);
          // The guide spares a member that has repaired itself: the quorum may need it.
          outdated.removeIf(this::isReady);
          if (!chosen.equals(survivor)) {
            // The survivor has intact data of the old cluster, even if it is still ready.
            outdated.add(survivor);
          }
          List<SimulatedMember> reconfigured = listInPeers(chosen, lost);
          operator.shutDown(outdated);
          if (usesCommand && deployment.plan.gracePeriod().isPresent()) {
            restartIfStoppedByOldMembers(survivor);
          }
          outdated.forEach(member -> member.disk().lose());
          outdated.forEach(SimulatedMember::restart);
          reconfigured.forEach(SimulatedMember::restart);
          changes.expectVoters(voters.size() + (voters.contains(chosen) ? 0 : 1));
        };
    if (deployment.waitsFor(survivor)) {
      operator.duringFaults(FAULTS, recovery);
    } else {
      operator.inTime(recovery);
      cluster.awaitHealthy();
    }
    verify(loss);
  }

  /**
   * Empty founders need the address of a survivor that they do not list. Returns the stopped ones.
   */
  private List<SimulatedMember> listInPeers(SimulatedMember chosen, List<SimulatedMember> lost) {
    if (deployment.plan.discovers() || deployment.isFounder(chosen)) {
      return List.of();
    }
    deployment.addToPeers(chosen);
    List<SimulatedMember> waiting =
        lost.stream().filter(member -> deployment.isFounder(member) && !isReady(member)).toList();
    operator.shutDown(waiting);
    return waiting;
  }

  private boolean isReady(SimulatedMember member) {
    return operator.query(member, store -> store.cluster().localHealth().ready()).orElse(false);
  }

  /** Chooses the member that reports the highest index, and restarts it until it serves. */
  private SimulatedMember recoverByOption(List<SimulatedMember> lost) {
    while (true) {
      MatchResult advice =
          operator.othersThan(lost).stream()
              .map(member ->
                  operator.await(
                      List.of(member),
                      store ->
                          ADVICE
                              .matcher(store.cluster().localHealth().reason())
                              .results()
                              .findFirst()))
              .max(Comparator.comparingLong(found -> Long.parseLong(found.group(2))))
              .orElseThrow();
      deployment.forceNewCluster(advice.group(1));
      SimulatedMember chosen = cluster.member(advice.group(1).replaceAll(":.*", ""));
      operator.shutDown(List.of(chosen));
      chosen.restart();
      operator.perhapsCrashSoon(() -> chosen);
      boolean isRecovered =
          operator.await(
              List.of(chosen),
              store -> {
                LocalHealth health = store.cluster().localHealth();
                return health.ready() || ADVICE.matcher(health.reason()).find()
                    ? Optional.of(health.ready())
                    : Optional.<Boolean>empty();
              });
      if (isRecovered) {
        return chosen;
      }
    }
  }

  /** As {@code replistore recover}. */
  private SimulatedMember recoverByCommand(SimulatedMember survivor, List<SimulatedMember> lost) {
    simulation.note("operator: recovers from " + survivor);
    Set<MemberId> assumedLost =
        lost.stream().map(member -> MemberId.of(member.name())).collect(Collectors.toSet());
    List<Optional<String>> clusterIds = new ArrayList<>();

    operator.shutDown(List.of(survivor));
    if (dice.oneIn(2)) {
      // The command must then salvage the log, which has lost nothing.
      new DataFiles(simulation, survivor).delete("meta/vote");
    }
    deployment.beforeOpen(
        survivor,
        config -> {
          // After a crash, only the directory shows whether the command has completed.
          clusterIds.add(RaftRecovery.summarize(config.dataDirectory()).clusterId());
          if (clusterIds.get(0).equals(clusterIds.get(clusterIds.size() - 1))) {
            var _ = RaftRecovery.forceNewCluster(config, config.dataDirectory(), assumedLost);
          }
        });
    operator.perhapsCrashSoon(() -> survivor);
    startUntilItServes(survivor);
    return survivor;
  }

  /** The guide's remedy for a survivor that restarted beside members that it had forgotten. */
  private void restartIfStoppedByOldMembers(SimulatedMember survivor) {
    Optional<String> reason =
        operator.query(survivor, store -> store.cluster().localHealth().reason());
    if (reason.filter(text -> text.contains("separately bootstrapped")).isPresent()) {
      simulation.note("operator: restarts " + survivor + " without the old members");
      operator.shutDown(List.of(survivor));
      startUntilItServes(survivor);
    }
  }

  private void startUntilItServes(SimulatedMember member) {
    while (!operator.attempt(member, ledger::read)) {
      member.restart();
      dice.sleepUpTo(1_000);
    }
  }

  private void loseEverything() {
    Revision archived = awaitBackup();
    dice.sleepUpTo(1_000);
    operator.shutDown(cluster.members());
    WriteLedger.Loss loss = ledger.beginLoss(archived);
    redeploy();
    if (!deployment.plan.restores()) {
      restoreByCommand();
    }
    operator.duringFaults(
        FAULTS,
        () -> {
          cluster.members().forEach(SimulatedMember::restart);
          operator.perhapsCrashSoon(() -> dice.pick(cluster.members()));
        });
    verify(loss);
  }

  /** Backups must resume after all faults. Returns a revision that they contain. */
  private Revision awaitBackup() {
    Revision written = operator.get(ledger::write);
    simulation.note("operator: waits for a backup of revision " + written);
    operator.inTime(() -> {
      while (archive().clusters().stream().allMatch(one -> one.revision().isBefore(written))) {
        simulation.sleep(Duration.ofMillis(500));
      }
    });
    return written;
  }

  private BackupArchive archive() {
    return new BackupArchive(deployment.backups, Deployment.CLUSTER_NAME);
  }

  /** Leaves as many members as at the bootstrap, as initial members with empty disks. */
  private void redeploy() {
    List<SimulatedMember> kept = cluster.members().subList(0, deployment.plan.voters());
    operator.othersThan(kept).forEach(cluster::retire);
    kept.forEach(member -> member.disk().lose());
    deployment.setFounders(kept);
    changes.expectVoters(kept.size());
  }

  private void restoreByCommand() {
    Path file =
        simulation
            .process("storage-" + simulation.elapsed().toMillis(), process -> {})
            .disk()
            .directory()
            .resolve("assembled");
    simulation.note("operator: restores revision " + archive().assemble(file).revision());
    for (SimulatedMember member : cluster.members()) {
      AtomicInteger attempts = new AtomicInteger();
      deployment.beforeOpen(
          member,
          config -> {
            boolean isRepetition = attempts.getAndIncrement() > 0;
            try {
              var _ = RaftRecovery.restore(config, file);
            } catch (InvalidConfigException e) {
              if (!e.getMessage().contains("must be empty")) {
                throw e;
              }
              assertThat(isRepetition)
                  .as("only a crash hides that a restore is complete: %s", e)
                  .isTrue();
            }
          });
    }
  }

  private void verify(WriteLedger.Loss loss) {
    operator.inTime(() -> {
      operator.retry(loss::verify);
      changes.awaitSettled();
    });
    cluster.awaitHealthy();
  }

  /**
   * The voters lose writes that only a stopped learner keeps, and continue without them. When the
   * learner returns, nothing may remove its copy. The seed must end after this.
   */
  public void leaveLastCopyOnLearner() {
    if (operator.voters().size() == cluster.members().size()) {
      operator.inTime(changes::addLearner);
      operator.inTime(changes::awaitSettled);
    }
    boolean rollsBack = dice.oneIn(2);
    if (rollsBack) {
      operator.shutDown(cluster.members());
      cluster.members().forEach(member -> member.disk().takeSnapshot());
      cluster.awaitHealthy();
      operator.inTime(changes::awaitSettled);
    }
    List<SimulatedMember> voters = operator.voters();
    SimulatedMember learner = dice.pick(operator.othersThan(voters));
    var written = operator.get(store -> store.kv().put("/last-copy", ""));
    var replicated = replicateEverywhere();
    Term term = written.term();
    long lastIndex = learner.store().metrics().log().lastIndex();
    // After a crash it would not know that the end of its log was committed.
    learner.stop();
    operator.othersThan(voters).forEach(cluster::retire);
    Internals.onDamaged(learner);
    operator.shutDown(voters);
    ledger.beginNewHistory();
    if (rollsBack) {
      voters.forEach(voter -> voter.disk().rollBack());
    } else {
      deployment.setBootstrapped(false);
      if (deployment.plan.backsUp() && !deployment.plan.restores()) {
        deployment.deleteBackups(); // The members would wait beside them.
      }
      redeploy();
    }
    cluster.awaitHealthy();
    for (int left = dice.oneOf(0, 2, 30); left > 0; left--) {
      var other = operator.get(ledger::write);
    }
    GetResult lastCopy = operator.get(store -> store.kv().get("/last-copy"));
    boolean isOnlyCopy = !lastCopy.exists();
    learner.restart();
    boolean isDetectable = true;
    if (rollsBack && lastCopy.term().equals(term)) {
      // Two histories with the same term differ only in their entries, which snapshots truncate.
      // The first contact decides, so it happens before the faults.
      simulation.sleep(Duration.ofSeconds(3));
      isDetectable = leaderRetains(lastIndex);
    }
    operator.perhapsCrashSoon(() -> learner);
    operator.duringFaults(FAULTS);
    learner.restart();
    simulation.sleep(Duration.ofSeconds(8));
    learner.kill();
    assertThat(
            !isOnlyCopy
                || !isDetectable
                || new DataFiles(simulation, learner).hasCopyOf("/last-copy"))
        .as("%s has kept the last copy of an acknowledged write", learner)
        .isTrue();
    operator.inTime(() -> operator.onEach(ledger::verify));
  }

  private boolean leaderRetains(long index) {
    SimulatedMember leader = cluster.leader();
    StoreMetrics.Log log = leader.call(() -> leader.store().metrics().log());
    return log.lastIndex() - log.entries() < index;
  }
}
