package io.replistore.simulator.campaign;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.backup.BackupSchedule;
import io.replistore.core.NeedsManySeeds;
import io.replistore.simulator.Fault;
import io.replistore.simulator.Internals;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.SimulatedProcess;
import io.replistore.simulator.Simulation;
import io.replistore.simulator.campaign.check.LeaseTables;
import io.replistore.simulator.campaign.check.Leftovers;
import io.replistore.simulator.campaign.check.StartCheck;
import io.replistore.simulator.campaign.check.WriteLedger;
import io.replistore.simulator.campaign.fault.AbandonedSessions;
import io.replistore.simulator.campaign.fault.AimedFaults;
import io.replistore.simulator.campaign.fault.ClientFaults;
import io.replistore.simulator.campaign.fault.Disasters;
import io.replistore.simulator.campaign.fault.FaultyApplication;
import io.replistore.simulator.campaign.fault.LastingFault;
import io.replistore.simulator.campaign.fault.LogFiller;
import io.replistore.simulator.campaign.fault.MemberChanges;
import io.replistore.simulator.campaign.fault.Mishaps;
import io.replistore.simulator.campaign.fault.RareIncident;
import io.replistore.simulator.campaign.fault.RecipeIncident;
import io.replistore.simulator.campaign.fault.SecondCluster;
import io.replistore.simulator.campaign.fault.SlowCommits;
import io.replistore.simulator.campaign.fault.SmallVolumes;
import io.replistore.simulator.campaign.fault.Upgrade;
import io.replistore.simulator.campaign.workload.HistoryLoad;
import io.replistore.simulator.campaign.workload.OperationBudget;
import io.replistore.simulator.campaign.workload.ReadWorkload;
import io.replistore.simulator.campaign.workload.RecipeWorkload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The campaign that mixes everything. A seed draws a deployment, its options, some workloads and
 * some incidents, and runs them together under faults and under all checkers.
 */
class MixedCampaignTest {
  private static final Duration FAULTS = Duration.ofSeconds(6);
  private static final BackupSchedule SCHEDULE =
      BackupSchedule.DEFAULT
          .every(Duration.ofSeconds(8))
          .incrementalEvery(Duration.ofSeconds(2))
          .keepLast(2);

  private final CompletableFuture<Boolean> loadBegins = new CompletableFuture<>();
  private Simulation simulation;
  private Dice dice;
  private Plan plan;
  private Deployment deployment;
  private SimulatedCluster cluster;
  private WriteLedger ledger;
  private StartCheck starts;
  private HistoryLoad history;
  private List<RecipeWorkload> recipes;
  private ClusterOperator operator;
  private MemberChanges changes;
  private Mishaps mishaps;
  private Disasters disasters;
  private AimedFaults aimed;
  private SlowCommits slowCommits;
  private ClientFaults clientFaults;
  private Leftovers leftovers;
  private Upgrade upgrade;
  private boolean isLoadOver;

  @Simulated(seeds = 1, minutesMax = 30)
  void sampleForTheDefaultBuild(Simulation started) throws Exception {
    started.random().nextLong(); // Otherwise it would repeat the first seed of the campaign.
    anyDeployment_underAnyIncidents_keepsAllGuarantees(started);
  }

  @NeedsManySeeds
  @Simulated(seeds = 30, minutesMax = 30)
  void anyDeployment_underAnyIncidents_keepsAllGuarantees(Simulation started) throws Exception {
    prepare(started);
    bootstrap();
    // The full load cannot excuse lost or wrong data, so such incidents come before or after it.
    boolean beginsBadly = dice.oneIn(8);
    boolean endsBadly = dice.oneIn(8);
    if (beginsBadly && endsBadly) {
      // After a wrong clock, an operator must choose the backup and the revision of a second
      // recovery.
      operator.exclude(List.of(Fault.CLOCK_SKEW));
    }
    if (beginsBadly) {
      disasters.any();
    } else if (dice.oneIn(4) && plan.tuning().checksOften() && mishaps.areSurvivable()) {
      mishaps.alterValueSilently();
    }
    runUnderLoad();
    if (plan.hasSmallVolumes()) {
      new SmallVolumes(operator).any();
      settle();
    }
    boolean endsRarely =
        !endsBadly
            && !beginsBadly
            && !plan.hasSmallVolumes()
            && !dice.oneIn(4)
            && hasThreeFounders();
    if (endsBadly) {
      disasters.any();
    } else if (endsRarely) {
      RareIncident.runAny(operator, changes);
      settle();
    }
    finish(!endsRarely);
  }

  private void prepare(Simulation started) {
    simulation = started;
    simulation.checkInvariants();
    dice = new Dice(simulation);
    plan = Plan.draw(dice);
    if (plan.tuning().clocks() != Clocks.EXACT) {
      Internals.driftClocks(simulation);
    }
    simulation.note(plan.toString());
    deployment = new Deployment(simulation, plan, this::application);
    cluster = deployment.cluster;
    ledger = new WriteLedger(simulation);
    starts = new StartCheck(simulation, deployment, ledger);
    deployment.onOpening(starts::onOpening);
    history = new HistoryLoad(simulation, deployment);
    ReadWorkload reads = new ReadWorkload(simulation);
    OperationBudget budget = new OperationBudget(dice);
    simulation.note(budget.toString());
    Executor injector =
        change ->
            history.inBurst(() -> {
              budget.renew();
              reads.readEverywhere();
              dice.sleepUpTo(1);
              change.run();
            });
    operator = new ClusterOperator(simulation, deployment, injector);
    aimed = new AimedFaults(operator, injector);
    clientFaults = new ClientFaults(operator, injector);
    leftovers = new Leftovers(operator);
    upgrade = new Upgrade(operator);
    changes = new MemberChanges(operator);
    slowCommits = new SlowCommits(operator, changes, reads);
    mishaps = new Mishaps(operator, changes);
    disasters = new Disasters(operator, changes, ledger);
    recipes = RecipeWorkload.draw(simulation, deployment, reads, budget);
    recipes.forEach(recipe -> operator.exclude(recipe.excludedFaults()));
  }

  private void application(ReplicatedStore store) {
    SimulatedMember member =
        cluster.members().stream()
            .filter(one -> one.name().equals(store.cluster().self().name()))
            .findAny()
            .orElse(null);
    if (member != null) {
      starts.onOpened(member, store);
    }
    deployment.clients.openGateway(store);
    if (plan.backsUp()) {
      var _ = store.maintenance().scheduleBackups(deployment.backups, any -> SCHEDULE);
    }
    new Thread(() -> ledger.run(store), "ledger").start();
    if (loadBegins.join() && !isLoadOver && member != null) {
      leftovers.attach(store);
      history.attach(member, store);
      if (plan.hasAutopilot()) {
        // The autopilot may move the leadership after an incident, which extends the leases.
        var _ = store.cluster().addListener((leader, term) -> history.disturb(() -> {}));
      }
      recipes.forEach(recipe -> recipe.attach(store));
    }
  }

  private void clientApplication(SimulatedProcess client, ReplicatedStore store) {
    new Thread(() -> ledger.load(store), "ledger").start();
    if (loadBegins.join() && !isLoadOver) {
      history.attach(client, store);
      recipes.forEach(recipe -> recipe.attach(store));
    }
  }

  private void bootstrap() {
    deployment.setFounders(Stream.generate(deployment::add).limit(plan.voters()).toList());
    boolean isUpgraded = dice.oneIn(4);
    if (isUpgraded) {
      upgrade.prepareFounders();
    }
    deployment.clients.start(this::clientApplication);
    Runnable start =
        () -> {
          for (SimulatedMember member : cluster.members()) {
            member.restart();
            dice.sleepUpTo(dice.oneOf(1, 1, 1, 500));
          }
        };
    boolean hasPlainPeers = !plan.hasAutopilot() && !plan.discovers() && !plan.restores();
    if (plan.voters() == 3
        && hasPlainPeers
        && !isUpgraded
        && plan.clients().isEmpty()
        && dice.oneIn(3)) {
      changes.growWithLateFounder();
    } else if (dice.oneIn(6)) {
      operator.duringFaults(Duration.ofSeconds(3), start);
    } else {
      start.run();
    }
    cluster.awaitHealthy();
    deployment.setBootstrapped(true);
    if (plan.hasLearner()) {
      operator.inTime(changes::addLearner);
      settle();
    }
  }

  private void runUnderLoad() throws Exception {
    operator.inTime(() -> operator.retry(history::begin));
    onEachInstance(ledger::read);
    loadBegins.complete(true);
    history.startClients();
    upgrade.finalizeLater();
    for (int i = 0; i < plan.episodes(); i++) {
      disturb(dice.below(5) < 2 ? operator::deployRolling : this::incident);
    }
    disturb(upgrade::finalizeDuringFaults);
    if (dice.oneIn(3)) {
      disturb(() -> new FaultyApplication(operator).run(recipes));
    }
    if (!plan.clients().isEmpty()) {
      disturb(clientFaults::any);
    }
    if (operator.voters().size() >= 3) {
      // Otherwise only the leader commits, which the other incidents cover.
      if (!plan.tuning().leaderLeaseReads()) {
        disturb(slowCommits::any);
      }
      // These are last, because a restart would hide a recipe that they have left stuck.
      disturb(aimed::atReplication);
      if (cluster.members().size() > 3) {
        disturb(aimed::atMinority);
      }
      if (plan.tuning().clocks() == Clocks.DRIFTING_WITH_MARGIN) {
        disturb(aimed::atSlowHolder);
      } else if (plan.tuning().clocks() == Clocks.EXACT && dice.oneIn(3)) {
        disturb(aimed::atLateResponses);
      }
      RecipeWorkload target =
          dice.pick(recipes.stream().filter(RecipeWorkload::hasCriticalSteps).toList());
      disturb(() -> aimed.atRecipe(target, mishaps.areSurvivable()));
    }
    simulation.note("the incidents have ended");

    recipes.forEach(recipe -> recipe.areFaultsOver = true);
    List<FutureTask<?>> checks = new ArrayList<>();
    recipes.forEach(recipe -> checks.add(operator.start(() -> recipe.verify(cluster))));
    history.stopClients();
    for (FutureTask<?> check : checks) {
      check.get();
    }
    history.verify(plan.tuning().compactsAutomatically(), plan.tuning().clocks());
    leftovers.closeAndCheck(recipes);
    isLoadOver = true;
  }

  private void disturb(Runnable incident) {
    history.disturb(() -> {
      incident.run();
      settle();
    });
  }

  private void incident() {
    if (plan.tuning().fillsLogMemory()) {
      LogFiller.fill(simulation, cluster);
    }
    boolean isRedundant = mishaps.areSurvivable();
    int choice = dice.below(20);
    if (choice < 4) {
      Duration end = simulation.elapsed().plus(FAULTS.dividedBy(2));
      operator.duringFaults(
          FAULTS,
          () -> {
            while (simulation.elapsed().compareTo(end) < 0) {
              changes.any();
              dice.sleepUpTo(2_000);
            }
          });
    } else if (choice < 6 || choice == 15) {
      if (cluster.members().size() > 1 && !dice.oneIn(8)) {
        new SecondCluster(
                operator, changes.drawMoving(), dice.pick(List.of(SecondCluster.Arrival.values())))
            .takeOverAddress(changes, FAULTS);
      } else {
        operator.duringFaults(FAULTS, changes::move);
      }
    } else if (choice < 7 && cluster.members().size() > 1) {
      mishaps.cloneVolume();
    } else if (choice < 10 && isRedundant) {
      mishaps.damage();
    } else if (choice < 11 && isRedundant) {
      dice.<Runnable>pick(
              List.of(mishaps::rollBackToReplacedIncarnation, mishaps::deleteWhileRunning))
          .run();
    } else if (choice < 14 && isRedundant) {
      LastingFault.runAny(operator, ledger);
    } else if (choice < 14 && changes.canGrowByPeers()) {
      changes.growByPeers();
    } else if (choice >= 18 && isRedundant) {
      mishaps.damageWhileAnotherVoterIsDown();
    } else if (choice == 14) {
      // Few kinds, so that appends, votes and snapshots often meet a failing sync.
      operator.injectOnly(
          FAULTS.multipliedBy(2),
          Fault.FAILING_SYNC,
          dice.pick(List.of(Fault.SLOW_READS, Fault.PARTITION, Fault.STALL, Fault.LOSS)));
    } else {
      operator.injectFaults(FAULTS);
    }
  }

  private void onEachInstance(Consumer<ReplicatedStore> request) {
    operator.inTime(() ->
        deployment
            .clients
            .instances()
            .forEach(instance -> operator.retry(List.of(instance), request)));
  }

  private void settle() {
    cluster.awaitHealthy();
    operator.inTime(changes::awaitSettled);
    LeaseTables.compare(operator);
  }

  private boolean hasThreeFounders() {
    return deployment.founderCount() == 3
        && operator.voters().size() == 3
        && cluster.members().size() == 3;
  }

  private void finish(boolean mayAddIncident) {
    ledger.stop();
    if (dice.oneIn(5)) {
      // The next write often repairs a member that is stuck, and so would hide that.
      operator.injectFaults(Duration.ofSeconds(4));
    }
    onEachInstance(ledger::verify);
    operator.inTime(changes::awaitSettled);
    // The autopilot would replace an isolated member.
    if (!plan.hasAutopilot() && operator.voters().size() >= 3) {
      AbandonedSessions.checkAny(operator);
    }
    if (mayAddIncident && dice.oneIn(12)) {
      disasters.leaveLastCopyOnLearner();
    } else if (mayAddIncident) {
      for (RecipeIncident incident : RecipeIncident.draw(operator)) {
        if (incident.suits(plan)) {
          incident.run(operator);
          onEachInstance(ledger::verify);
        }
      }
    }
  }
}
