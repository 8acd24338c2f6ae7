package io.replistore.simulator.campaign;

import io.replistore.api.ReplicatedStore;
import io.replistore.history.Operation.Incarnation;
import io.replistore.history.traffic.Endpoint;
import io.replistore.history.traffic.Members;
import io.replistore.history.traffic.Recorder;
import io.replistore.history.traffic.StoreEndpoint;
import io.replistore.history.traffic.WholeWatches;
import io.replistore.simulator.ClusterOptions;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.Simulation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;

/** A simulated cluster for recorded clients. Each process watches all keys from its start on. */
final class RecordedCluster implements Members {
  private final Recorder recorder;
  private final WholeWatches wholeWatches;
  private final CompletableFuture<SimulatedCluster> cluster = new CompletableFuture<>();
  private final Map<String, Endpoint> endpoints = new ConcurrentHashMap<>();
  private final AtomicInteger incarnations = new AtomicInteger();

  RecordedCluster(Recorder recorder, WholeWatches wholeWatches) {
    this.recorder = recorder;
    this.wholeWatches = wholeWatches;
  }

  SimulatedCluster start(Simulation simulation, UnaryOperator<ClusterOptions> options) {
    cluster.complete(simulation.cluster(o -> options.apply(o).application(this::opened)));
    return cluster.join();
  }

  private void opened(ReplicatedStore store) {
    String name = store.status().member().name();
    Incarnation incarnation = new Incarnation(name, incarnations.incrementAndGet());
    Endpoint endpoint =
        new MemberEndpoint(cluster.join().member(name), new StoreEndpoint(incarnation, store));
    Optional.ofNullable(endpoints.put(name, endpoint)).ifPresent(recorder::lost);
    wholeWatches.opened(endpoint);
  }

  @Override
  public List<String> names() {
    return cluster.join().members().stream().map(SimulatedMember::name).toList();
  }

  @Override
  public Optional<Endpoint> find(String name) {
    return cluster.join().member(name).isUp()
        ? Optional.ofNullable(endpoints.get(name))
        : Optional.empty();
  }
}
