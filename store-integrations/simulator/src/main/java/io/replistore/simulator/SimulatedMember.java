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

/** A process with one member of a {@link SimulatedCluster}, and the application. */
public final class SimulatedMember extends SimulatedProcess {
  /** How long {@link #stop} waits for a launch, which may itself be waiting for a quorum. */
  private static final Duration LAUNCH_WAIT = Duration.ofSeconds(30);

  private static final Duration POLL = Duration.ofMillis(5);

  private final Simulation simulation;
  private final String address;
  private final UnaryOperator<RaftStoreConfig.Builder> config;
  private final ClusterOptions options;
  private final Runnable onElected;
  private @Nullable ReplicatedStore store;

  /** The launched application, once it has started. */
  private @Nullable AutoCloseable launched;

  private boolean isStopping;

  SimulatedMember(
      Simulation simulation,
      String name,
      String address,
      UnaryOperator<RaftStoreConfig.Builder> config,
      ClusterOptions options,
      Runnable onElected) {
    super(simulation, name, process -> ((SimulatedMember) process).run());
    this.simulation = simulation;
    this.address = address;
    this.config = config;
    this.options = options;
    this.onElected = onElected;
  }

  @Override
  void start() {
    store = null;
    launched = null;
    isStopping = false;
    super.start();
  }

  private void run() throws Exception {
    RaftStoreConfig.Builder builder =
        RaftStoreConfig.builder().self(name(), address).dataDirectory(dataDirectory());
    RaftStoreConfig own = config.apply(builder).build();
    if (options.launcher == null) {
      onOpened(RaftStore.open(own));
    } else {
      launched = new Launch(this, config).run(options.launcher, own);
    }
    options.application.run(store());
  }

  void onOpened(ReplicatedStore opened) {
    var _ =
        opened
            .cluster()
            .addListener((leader, term) -> {
              if (leader.equals(Optional.of(MemberId.of(name())))) {
                simulation.note(name() + " is the Raft leader in term " + term.value());
                onElected.run();
              }
            });
    store = opened;
  }

  /** Whether it is up, and its {@link ClusterOptions.Launcher} has not returned yet. */
  boolean isLaunching() {
    return isUp() && options.launcher != null && launched == null;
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
      simulation.sleep(POLL);
    }
    if (!isUp() || store == null) {
      throw new ProcessDownException(
          name(), "is down" + (exitCause() == null ? "" : ": " + exitCause()));
    }
    return store;
  }

  /**
   * Shuts it down gracefully, if it is up: closes the store while the application still runs, and
   * then ends the process. A {@linkplain ClusterOptions#launch launched} application is closed
   * instead of the store, or killed if it is still starting after 30 s.
   */
  public void stop() {
    resume();
    Duration deadline = simulation.elapsed().plus(LAUNCH_WAIT);
    while (isLaunching()) {
      if (simulation.elapsed().compareTo(deadline) > 0) {
        end("is killed, because it is still starting and cannot be stopped", false);
        return;
      }
      simulation.sleep(POLL);
    }
    try {
      ReplicatedStore open = store();
      AutoCloseable closing = launched == null ? open : launched;
      isStopping = true;
      simulation.note(name() + " closes its " + (launched == null ? "store" : "application"));
      var _ =
          call(() -> {
            closing.close();
            return closing;
          });
      end("has stopped", false);
    } catch (ProcessDownException e) {
      // It is down, which is the goal.
    }
  }

  /** Whether {@link #stop} has begun to close the store of its latest process. */
  boolean isStopping() {
    return isStopping;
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
