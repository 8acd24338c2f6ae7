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
 * @param fillsLogMemory whether members have the smallest memory budget, and the leader gets large
 *     writes at each fault
 */
record HistoryPlan(
    int size,
    Duration electionTimeout,
    boolean leaderLeaseReads,
    int snapshotEntries,
    boolean fillsLogMemory,
    Set<Workload> workloads) {
  private static final long MEMORY_BYTES_MIN = 128L << 20;
  private static final int OPTIONAL_WORKLOADS = 3;

  static HistoryPlan choose(Random random) {
    List<Workload> optional = new ArrayList<>(List.of(Workload.values()));
    optional.remove(Workload.REGISTER);
    Collections.shuffle(optional, random);
    // Registers find lost writes and stale reads, so every seed has them.
    Set<Workload> workloads = EnumSet.of(Workload.REGISTER);
    workloads.addAll(optional.subList(0, OPTIONAL_WORKLOADS));
    return new HistoryPlan(
        oneOf(random, 3, 3, 3, 3, 3, 3, 3, 5, 5, 1),
        Duration.ofMillis(oneOf(random, 200, 400, 400, 1_000)),
        random.nextInt(3) == 0,
        oneOf(random, 10, 30, 100, 100_000),
        random.nextInt(4) == 0,
        workloads);
  }

  private static int oneOf(Random random, int... choices) {
    return choices[random.nextInt(choices.length)];
  }

  /** Several where they compete. */
  static int clientsOf(Workload workload) {
    return switch (workload) {
      case REGISTER -> 3;
      case WATCH, COMPACT, BACKUP, READS, TXN -> 1;
      default -> 2;
    };
  }

  ClusterOptions applyTo(ClusterOptions options) {
    return options.size(size).config(this::configure);
  }

  private RaftStoreConfig.Builder configure(RaftStoreConfig.Builder config) {
    config.electionTimeout(electionTimeout).snapshotEntries(snapshotEntries);
    if (leaderLeaseReads) {
      config.leaderLeaseReads();
    }
    return fillsLogMemory ? config.memoryBytes(MEMORY_BYTES_MIN) : config;
  }
}
