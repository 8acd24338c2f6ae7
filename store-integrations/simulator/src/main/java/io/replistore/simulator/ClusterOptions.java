package io.replistore.simulator;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.raft.RaftStoreConfig;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The options of a {@link SimulatedCluster}. Immutable. */
public final class ClusterOptions {
  private static final int SIZE_MAX = 7;

  static final ClusterOptions DEFAULT = new ClusterOptions(3, config -> config, store -> {}, null);

  /** What each process does with its store. */
  @FunctionalInterface
  public interface Application {
    /**
     * Runs on the main thread at each start of a process, possibly before there is a leader. It may
     * start threads and return, or run forever. A {@code StoreException} makes the process exit
     * until the cluster is healed, and any other exception fails the test.
     */
    void run(ReplicatedStore store) throws Exception;
  }

  /** Starts an application that opens its own store, such as a Spring Boot application. */
  @FunctionalInterface
  public interface Launcher {
    /**
     * Runs on the main thread at each start of a process. It must open the member's store, and
     * return once the application has started. Exceptions are treated as those of an {@link
     * Application}, even if they only have a {@code StoreException} as a cause.
     *
     * @param arguments the member's options as properties of the Spring Boot starter, such as
     *     {@code --replistore.member=a}
     * @return what {@link SimulatedMember#stop} closes, such as the application context
     */
    AutoCloseable launch(String[] arguments) throws Exception;
  }

  final int size;
  final UnaryOperator<RaftStoreConfig.Builder> config;
  final Application application;
  final @Nullable Launcher launcher;

  private ClusterOptions(
      int size,
      UnaryOperator<RaftStoreConfig.Builder> config,
      Application application,
      @Nullable Launcher launcher) {
    this.size = size;
    this.config = config;
    this.application = application;
    this.launcher = launcher;
  }

  /**
   * Sets the number of members, which are named {@code a}, {@code b} and so on. Default 3.
   *
   * @throws InvalidArgumentException if it is not from 1 to 7
   */
  public ClusterOptions size(int members) {
    if (members < 1 || members > SIZE_MAX) {
      throw new InvalidArgumentException(
          "size", Integer.toString(members), "must be from 1 to " + SIZE_MAX);
    }
    return new ClusterOptions(members, config, application, launcher);
  }

  /**
   * Sets options of all members, except for names, addresses and directories. The defaults are
   * those of production. A second call adds to the first one.
   */
  public ClusterOptions config(UnaryOperator<RaftStoreConfig.Builder> options) {
    Objects.requireNonNull(options, "options");
    return new ClusterOptions(
        size, builder -> options.apply(config.apply(builder)), application, launcher);
  }

  /** Sets the application that runs in each member's process. */
  public ClusterOptions application(Application main) {
    return new ClusterOptions(size, config, Objects.requireNonNull(main, "main"), launcher);
  }

  /**
   * Lets each process launch an application that opens the store itself, as in production:
   *
   * <pre>{@code
   * simulation.cluster(o -> o.launch(arguments -> SpringApplication.run(Shop.class, arguments)));
   * }</pre>
   *
   * <p>The options of {@link #config} override those of the application. An {@link #application}
   * runs after the launch.
   *
   * <p>The arguments set {@code replistore.mode}, {@code cluster}, {@code member}, {@code address},
   * {@code peers}, {@code join} and {@code data-directory}, and turn the web server off. An
   * application without Spring opens the store with {@code RaftStore.open} and these values.
   *
   * <p>{@link SimulatedMember#stop} and {@link Fault#STOP} close what the launcher has returned, so
   * Spring's shutdown runs. A kill runs no shutdown code. Each restart launches the application
   * again. The launcher must return, so a Spring runner must not loop forever.
   */
  public ClusterOptions launch(Launcher main) {
    return new ClusterOptions(size, config, application, Objects.requireNonNull(main, "main"));
  }
}
