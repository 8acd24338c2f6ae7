package io.replistore.simulator.campaign.fault;

import io.replistore.api.ReplicatedStore;
import io.replistore.simulator.SimulatedProcess;
import io.replistore.simulator.campaign.Clients;
import io.replistore.simulator.campaign.ClusterOperator;
import io.replistore.simulator.campaign.Dice;
import io.replistore.simulator.campaign.workload.RecipeWorkload;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * For a while, the application's handlers and callbacks throw, hang or kill their process, on one
 * instance or on all. An operator works on the recipes meanwhile.
 */
public final class FaultyApplication {
  /** Longer than a worker's shortest item timeout and its grace period together. */
  private static final Duration HANG = Duration.ofSeconds(9);

  private static final Duration OTHER_DEFECTS = Duration.ofSeconds(4);

  private enum Defect {
    THROWS,
    HANGS,
    KILLS_ITS_PROCESS
  }

  private final ClusterOperator operator;
  private final Clients clients;
  private final Dice dice;
  private final Defect defect;
  private final List<SimulatedProcess> affected;
  private final Set<SimulatedProcess> dying = new LinkedHashSet<>();
  private final CompletableFuture<Void> fixed = new CompletableFuture<>();

  public FaultyApplication(ClusterOperator operator) {
    this.operator = operator;
    clients = operator.deployment.clients;
    dice = operator.dice;
    defect = dice.pick(List.of(Defect.values()));
    affected = dice.either(clients.instances(), dice.some(clients.instances(), 1));
  }

  public void run(List<RecipeWorkload> workloads) {
    operator.simulation.note("the application " + defect + " on " + affected);
    workloads.forEach(workload -> workload.defect = this::strike);
    operator.inTime(this::supervise, () -> operate(workloads));
    workloads.forEach(workload -> workload.defect = store -> {});
  }

  private void strike(ReplicatedStore store) {
    SimulatedProcess instance = clients.instanceOf(store);
    if (fixed.isDone() || !affected.contains(instance)) {
      return;
    }
    if (defect == Defect.THROWS) {
      throw new IllegalStateException("the application has a bug");
    }
    if (defect == Defect.KILLS_ITS_PROCESS) {
      dying.add(instance);
    }
    fixed.join(); // It ignores interrupts.
  }

  /** A process cannot kill itself, so this does it. */
  private void supervise() {
    Duration end =
        operator.simulation.elapsed().plus(defect == Defect.HANGS ? HANG : OTHER_DEFECTS);
    while (operator.simulation.elapsed().compareTo(end) < 0) {
      List<SimulatedProcess> due = List.copyOf(dying);
      due.forEach(SimulatedProcess::kill);
      dying.removeAll(due);
      due.forEach(clients::crash);
      dice.sleepUpTo(100);
    }
    fixed.complete(null);
  }

  private void operate(List<RecipeWorkload> workloads) {
    while (!fixed.isDone()) {
      dice.sleepUpTo(1_500);
      operator.attempt(
          dice.pick(clients.instances()),
          store ->
              workloads.forEach(workload -> workload.partOf(store).ifPresent(workload::operate)));
    }
  }
}
