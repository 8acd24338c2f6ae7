package io.replistore.simulator.campaign.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.Header;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.history.Check;
import io.replistore.history.HistoryChecker;
import io.replistore.history.Neighbors;
import io.replistore.history.Operation.Incarnation;
import io.replistore.history.Report;
import io.replistore.history.traffic.Ending;
import io.replistore.history.traffic.Endpoint;
import io.replistore.history.traffic.Members;
import io.replistore.history.traffic.OpenWatch;
import io.replistore.history.traffic.Recorder;
import io.replistore.history.traffic.StoreEndpoint;
import io.replistore.history.traffic.Traffic;
import io.replistore.history.traffic.TrafficOptions;
import io.replistore.history.traffic.WholeWatches;
import io.replistore.history.traffic.Workload;
import io.replistore.simulator.Internals;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedProcess;
import io.replistore.simulator.Simulation;
import io.replistore.simulator.campaign.Clients;
import io.replistore.simulator.campaign.Clocks;
import io.replistore.simulator.campaign.Deployment;
import io.replistore.simulator.campaign.Dice;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Records what clients see, and checks that history. The load is light, with a burst around each
 * fault and each heal, so that a seed is cheap and yet has requests in flight when it matters.
 */
public final class HistoryLoad {
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(3);
  private static final Duration CLIENT_PAUSE = Duration.ofSeconds(2);
  private static final Duration LEASE_TTL = Duration.ofSeconds(3);
  private static final Duration LEASE_SLACK = Duration.ofSeconds(5);
  private static final Bytes UNRECORDED = Bytes.utf8("/");

  /** A burst takes about this long, and the fault is injected at any moment of it. */
  private static final int BURST_MILLIS = 10;

  private static final int BURST_STEPS = 2;
  private static final int RESPONSES_WITHOUT_FAULTS = 6;

  private final Simulation simulation;
  private final Dice dice;
  private final SimulatedCluster cluster;
  private final Clients clients;
  private final Recorder recorder;
  private final WholeWatches wholeWatches;
  private final Traffic traffic;
  private final Map<String, Endpoint> endpoints = new TreeMap<>();
  private final List<SimulatedProcess> processes = new ArrayList<>();
  private boolean isOver;

  public HistoryLoad(Simulation simulation, Deployment deployment) {
    this.simulation = simulation;
    cluster = deployment.cluster;
    clients = deployment.clients;
    dice = new Dice(simulation);
    // The clocks of the processes differ.
    recorder = new Recorder(() -> simulation.elapsed().toNanos());
    wholeWatches = new WholeWatches(recorder, CLIENT_PAUSE);
    traffic =
        new Traffic(
            endpointsOf(clients::instances),
            recorder,
            wholeWatches,
            new TrafficOptions(simulation.seed(), REQUEST_TIMEOUT, CLIENT_PAUSE, LEASE_TTL));
  }

  /** The history begins with a new key, since no earlier revision is recorded. */
  public void begin(ReplicatedStore store) {
    Header origin = store.kv().put("/origin/" + simulation.elapsed().toNanos(), "").header();
    List<KeyValue> entries =
        store.kv().range(KeyRange.all(), o -> o.atRevision(origin.revision())).keyValues();
    store.kv().compact(origin.revision());
    recorder.beginAt(
        new StoreEndpoint(new Incarnation(origin.member().name(), 0), store), origin, entries);
  }

  /** Runs in the process of {@code instance}, which watches all keys from then on. */
  public void attach(SimulatedProcess instance, ReplicatedStore store) {
    processes.add(instance);
    Endpoint endpoint =
        new InstanceEndpoint(
            instance,
            clients,
            new StoreEndpoint(new Incarnation(instance.name(), processes.size()), store));
    Optional.ofNullable(endpoints.put(instance.name(), endpoint)).ifPresent(recorder::lost);
    wholeWatches.opened(endpoint);
  }

  public void startClients() {
    // Registers find lost writes and stale reads, so every seed has them.
    Set<Workload> workloads = EnumSet.of(Workload.REGISTER);
    workloads.addAll(
        dice.some(EnumSet.complementOf(EnumSet.copyOf(workloads)), dice.oneOf(1, 1, 2)));
    simulation.note("recorded clients: " + workloads);
    Set<Workload> competing = EnumSet.of(Workload.REGISTER, Workload.LOCK, Workload.ELECTION);
    workloads.forEach(workload -> traffic.start(workload, competing.contains(workload) ? 2 : 1));
    new Thread(this::renewCompactedWatches, "whole-watches").start();
    awaitResponses();
  }

  private void renewCompactedWatches() {
    while (!isOver) {
      wholeWatches.refresh();
      dice.sleepUpTo(1_000);
    }
  }

  /** The checker excuses late lease expiries and handovers that overlap with {@code incident}. */
  public void disturb(Runnable incident) {
    recorder.disturb("an incident", incident);
  }

  public void inBurst(Runnable change) {
    traffic.burst(BURST_STEPS);
    dice.sleepUpTo(BURST_MILLIS);
    change.run();
  }

  private void awaitResponses() {
    int enough = recorder.responded() + RESPONSES_WITHOUT_FAULTS;
    Duration deadline = simulation.elapsed().plus(SimulatedCluster.RECOVERY_TIME);
    while (recorder.responded() < enough) {
      assertThat(simulation.elapsed()).as("clients get responses").isLessThan(deadline);
      traffic.burst(BURST_STEPS);
      simulation.sleep(Duration.ofMillis(200));
    }
  }

  public void stopClients() throws InterruptedException {

    awaitResponses();
    Duration start = simulation.elapsed();
    traffic.stop();
    // The checker excuses any wait that overlaps with a fault, so a lost wake-up shows only here.
    assertThat(simulation.elapsed().minus(start))
        .as("time until all clients have finished")
        .isLessThan(SimulatedCluster.RECOVERY_TIME);
  }

  /** {@code isCompacted} is whether anything but the recorded clients may have compacted. */
  public void verify(boolean isCompacted, Clocks clocks) {
    isOver = true;
    // A watch may have been opened just as its process ended.
    List<Endpoint> running =
        clients.instances().stream().map(instance -> endpoints.get(instance.name())).toList();
    recorder.openWatches().stream()
        .filter(watch -> !running.contains(watch.endpoint()))
        .forEach(OpenWatch::lost);

    Neighbors neighbors =
        new Neighbors(
            key -> key.startsWith(UNRECORDED),
            isCompacted,
            processes.stream().anyMatch(Internals::isDamaged));
    new Ending(
            endpointsOf(cluster::members), recorder, wholeWatches, SimulatedCluster.RECOVERY_TIME)
        .conclude("healed", neighbors);
    Report report =
        new HistoryChecker(LEASE_SLACK, neighbors).check(recorder.history().sinceOrigin());
    if (clocks.allowOverlap()) {
      // A holder with a slow clock learns late that its session has expired. Tokens still hold.
      report.excuse(Check.O5);
    }
    report.requireNoViolation();
    assertThat(report.checks(Check.K3)).as("operations with a revision").isGreaterThan(10);
    recorder.openWatches().forEach(OpenWatch::close);
  }

  private Members endpointsOf(Supplier<List<? extends SimulatedProcess>> instances) {
    return new Members() {
      @Override
      public List<String> names() {
        return instances.get().stream().map(SimulatedProcess::name).toList();
      }

      @Override
      public Optional<Endpoint> find(String name) {
        return instances.get().stream()
            .filter(instance -> instance.name().equals(name) && instance.isUp())
            .findAny()
            .map(instance -> endpoints.get(name));
      }
    };
  }
}
