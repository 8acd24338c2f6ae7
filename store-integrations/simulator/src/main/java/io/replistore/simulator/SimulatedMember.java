package io.replistore.simulator;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.StoreStatus;
import io.replistore.api.error.StoreClosedException;
import io.replistore.raft.RaftStore;
import io.replistore.raft.RaftStoreConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A process that opens one member of a {@link SimulatedCluster}, and then runs the application. */
public final class SimulatedMember extends SimulatedProcess {
  private final Simulation simulation;
  private final String address;
  private final UnaryOperator<RaftStoreConfig.Builder> config;
  private final ClusterOptions.Application application;
  private @Nullable ReplicatedStore store;

  SimulatedMember(
      Simulation simulation,
      String name,
      String address,
      UnaryOperator<RaftStoreConfig.Builder> config,
      ClusterOptions.Application application) {
    super(simulation, name, process -> ((SimulatedMember) process).run());
    this.simulation = simulation;
    this.address = address;
    this.config = config;
    this.application = application;
  }

  @Override
  void start() {
    store = null;
    super.start();
  }

  private void run() throws Exception {
    RaftStoreConfig.Builder builder =
        RaftStoreConfig.builder().self(name(), address).dataDirectory(dataDirectory());
    ReplicatedStore opened = RaftStore.open(config.apply(builder).build());
    var unused =
        opened
            .cluster()
            .addListener(
                (leader, term) -> {
                  if (leader.equals(Optional.of(MemberId.of(name())))) {
                    simulation.note(name() + " is the Raft leader in term " + term.value());
                  }
                });
    store = opened;
    application.run(opened);
  }

  /** Its address in the simulated network. */
  public String address() {
    return address;
  }

  /** The data directory of its store. */
  public Path dataDirectory() {
    return disk().directory().resolve("data");
  }

  /**
   * Its store, which is another object after each restart. Waits while it is being opened. A
   * request that may overlap with a fault belongs in {@link #call}.
   *
   * @throws ProcessDownException if it is down
   */
  public ReplicatedStore store() {
    while (isUp() && store == null) {
      simulation.sleep(Duration.ofMillis(5));
    }
    if (!isUp() || store == null) {
      throw new ProcessDownException(
          name(), "is down" + (exitCause() == null ? "" : ": " + exitCause()));
    }
    return store;
  }

  /**
   * Shuts it down gracefully, if it is up: closes the store while the application still runs, and
   * then ends the process.
   */
  public void stop() {
    resume();
    try {
      ReplicatedStore closing = store();
      simulation.note(name() + " closes its store");
      var unused =
          call(
              () -> {
                closing.close();
                return closing;
              });
      end("has stopped", false);
    } catch (ProcessDownException e) {
      // It is down, which is the goal.
    }
  }

  /** Its status; empty unless it is running with an open store. */
  Optional<StoreStatus> status() {
    try {
      ReplicatedStore open = store;
      return open == null || isPaused() ? Optional.empty() : Optional.of(call(open::status));
    } catch (StoreClosedException | ProcessDownException e) {
      return Optional.empty();
    }
  }
}
