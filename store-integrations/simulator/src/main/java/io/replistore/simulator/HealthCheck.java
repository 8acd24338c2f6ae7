package io.replistore.simulator;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.cluster.LocalHealth;
import io.replistore.api.error.StoreException;
import io.replistore.api.maintenance.StoreHash;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Checks liveness and convergence: all members serve, and agree on the data. */
final class HealthCheck {
  private static final Duration POLL = Duration.ofMillis(200);
  private static final Duration READ_TIMEOUT = Duration.ofSeconds(2);

  private final Simulation simulation;
  private final Supplier<List<SimulatedMember>> members;

  HealthCheck(Simulation simulation, Supplier<List<SimulatedMember>> members) {
    this.simulation = simulation;
    this.members = members;
  }

  /** Calls {@code supervisor} between its attempts. */
  void await(Runnable supervisor) {
    awaitServing(supervisor);
    members.get().forEach(member -> member.crashLoop.beginCounting());
    while (members.get().stream().anyMatch(one -> one.crashLoop.isUndecided(one.isUp()))) {
      simulation.sleep(POLL);
      if (!members.get().stream().allMatch(SimulatedMember::isUp)) {
        awaitServing(supervisor);
      }
    }
  }

  private void awaitServing(Runnable supervisor) {
    Duration timeout = SimulatedCluster.RECOVERY_TIME;
    Duration deadline = simulation.elapsed().plus(timeout);
    for (List<String> problems = problems(); !problems.isEmpty(); problems = problems()) {
      if (simulation.elapsed().compareTo(deadline) > 0) {
        throw new AssertionError(
            "not all members serve after "
                + timeout.toSeconds()
                + " s: "
                + String.join("; ", problems));
      }
      supervisor.run();
      simulation.sleep(POLL);
    }
  }

  /** Empty if the cluster is healthy. */
  private List<String> problems() {
    List<String> problems = new ArrayList<>();
    for (SimulatedMember member : members.get()) {
      problemOf(member).ifPresent(problem -> problems.add(member + " " + problem));
    }
    return problems.isEmpty() ? compareData() : problems;
  }

  private static Optional<String> problemOf(SimulatedMember member) {
    if (member.status().isEmpty()) {
      StoreException cause = member.exitCause();
      return Optional.of(
          cause != null ? "has exited: " + cause : member.isPaused() ? "is paused" : "is not open");
    }
    if (member.isLaunching()) {
      return Optional.of("is still starting: its launcher has not returned");
    }
    try {
      return member.call(() -> problemOf(member.store()));
    } catch (StoreException | ProcessDownException e) {
      return Optional.of("cannot read: " + e);
    }
  }

  private static Optional<String> problemOf(ReplicatedStore store) {
    LocalHealth health = store.cluster().localHealth();
    if (!health.ready()) {
      return Optional.of("is " + health.state() + ": " + health.reason());
    }
    store.kv().get("?", options -> options.timeout(READ_TIMEOUT));
    return Optional.empty();
  }

  private List<String> compareData() {
    List<StoreHash> hashes = new ArrayList<>();
    try {
      SimulatedMember first = members.get().getFirst();
      Revision revision = first.call(() -> first.store().status().revision());
      for (SimulatedMember member : members.get()) {
        hashes.add(member.call(() -> hash(member.store(), revision)));
      }
    } catch (StoreException | ProcessDownException e) {
      return List.of("the data cannot be compared: " + e);
    }
    if (!hashes.stream().allMatch(hashes.getFirst()::isComparableWith)) {
      return List.of("the members have compacted to different revisions: " + hashes);
    }
    if (hashes.stream().mapToLong(StoreHash::hash).distinct().count() > 1) {
      throw new AssertionError("the members " + members.get() + " have different data: " + hashes);
    }
    return List.of();
  }

  private static StoreHash hash(ReplicatedStore store, Revision revision) {
    store.kv().get("?", options -> options.timeout(READ_TIMEOUT));
    return store.maintenance().hash(revision);
  }
}
