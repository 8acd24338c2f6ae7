package io.replistore.simulator.campaign;

import io.replistore.history.traffic.Workload;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.simulator.ClusterOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

/**
 * The cluster and the workloads of one seed.
 *
 * @param fillsLogMemory whether the faults begin with {@link LogFiller}
 */
record HistoryPlan(
    int size,
    Duration electionTimeout,
    boolean leaderLeaseReads,
    int snapshotEntries,
    boolean fillsLogMemory,
    Set<Workload> workloads) {
  private static final int OPTIONAL_WORKLOADS = 2;

  static HistoryPlan choose(Random random) {
    List<Workload> optional = new ArrayList<>(List.of(Workload.values()));
    optional.remove(Workload.REGISTER);
    Collections.shuffle(optional, random);
    // Registers find lost writes and stale reads, so every seed has them.
    Set<Workload> workloads = EnumSet.of(Workload.REGISTER);
    workloads.addAll(optional.subList(0, OPTIONAL_WORKLOADS));
    // Five members and frequent heartbeats are rare, because they cost much more CPU time.
    return new HistoryPlan(
        oneOf(random, 1, 3, 3, 3, 3, 3, 3, 3, 3, 5),
        Duration.ofMillis(oneOf(random, 250, 400, 400, 400, 1_000, 1_000, 1_000, 1_000)),
        random.nextInt(3) == 0,
        oneOf(random, 15, 40, 40, 100_000),
        random.nextInt(8) == 0,
        workloads);
  }

  private static int oneOf(Random random, int... choices) {
    return choices[random.nextInt(choices.length)];
  }

  /** Several where they compete. */
  static int clientsOf(Workload workload) {
    return switch (workload) {
      case REGISTER, LOCK, ELECTION -> 2;
      default -> 1;
    };
  }

  ClusterOptions applyTo(ClusterOptions options) {
    return options.size(size).config(this::configure);
  }

  private RaftStoreConfig.Builder configure(RaftStoreConfig.Builder config) {
    config.electionTimeout(electionTimeout);
    if (leaderLeaseReads) {
      config.leaderLeaseReads();
    }
    // Frequent snapshots would free a full log memory before the health check times out.
    return fillsLogMemory ? LogFiller.configure(config) : config.snapshotEntries(snapshotEntries);
  }
}
