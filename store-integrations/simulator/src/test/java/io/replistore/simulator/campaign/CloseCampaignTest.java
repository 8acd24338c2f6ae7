package io.replistore.simulator.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.StorageException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.UnavailableException;
import io.replistore.core.NeedsManySeeds;
import io.replistore.raft.RaftStore;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.shaded.lang.ThreadLocal;
import io.replistore.simulator.Fault;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * {@code close()} at any moment. Under faults, a process closes its store at random instants and
 * reopens the directory itself, so that no exit hides a leak.
 */
@NeedsManySeeds
class CloseCampaignTest {
  private static final Duration FAULTS = Duration.ofSeconds(8);

  /** Those that do not stop a thread, so that the documented times apply. */
  private static final Fault[] KINDS = {
    Fault.PARTITION, Fault.ONE_WAY, Fault.DELAY, Fault.LOSS, Fault.FULL_DISK, Fault.FAILING_DISK
  };

  private final ThreadLocal<RaftStoreConfig.Builder> config = new ThreadLocal<>();
  private final List<String> acknowledged = new ArrayList<>();

  /** The members that are to begin closing. Not all, because opening costs the most CPU time. */
  private final Set<String> chosen = new HashSet<>();

  @Simulated(seeds = 3)
  void close_atAnyMoment_endsEverythingAndTheDirectoryReopens(Simulation simulation) {
    Random random = simulation.random();
    boolean isDuringBootstrap = random.nextInt(5) == 0;
    if (isDuringBootstrap) {
      chosen.add("a");
    }
    SimulatedCluster cluster =
        simulation.cluster(o ->
            o.config(
                    builder -> {
                      config.set(builder);
                      return builder.snapshotEntries(15);
                    })
                .application(store -> run(simulation, store)));

    if (!isDuringBootstrap) {
      chosen.add(random.nextBoolean() ? cluster.leader().name() : "b");
      if (random.nextInt(4) == 0) {
        chosen.add("c");
      }
      cluster.injectFaults(FAULTS, KINDS);
    }

    List<String> expected = List.copyOf(acknowledged);
    assertThat(
            cluster.leader().store().kv().stream(KeyRange.prefix(StoreUser.PREFIX))
                .map(entry -> entry.key().utf8()))
        .containsAll(expected);
  }

  private void run(Simulation simulation, ReplicatedStore first) {
    String member = Thread.currentThread().getName().replace("-main", "");
    while (!chosen.remove(member)) {
      String key = StoreUser.PREFIX + simulation.random().nextLong();
      var _ = first.async().kv().put(key, "").thenRun(() -> acknowledged.add(key));
      simulation.sleep(Duration.ofMillis(simulation.random().nextInt(800)));
    }
    useAndClose(simulation, member, first);
    // After a long pause, the member needs a snapshot.
    simulation.sleep(Duration.ofMillis(simulation.random().nextInt(3_000)));
    useAndClose(simulation, member, reopen(simulation));
    throw new StoreClosedException(); // The process exits, and the cluster restarts it.
  }

  private void useAndClose(Simulation simulation, String member, ReplicatedStore store) {
    StoreUser user = new StoreUser(simulation, member, store, acknowledged);
    boolean isEarly = simulation.random().nextBoolean();
    simulation.sleep(
        isEarly ? upTo(simulation, 1_000) : Duration.ofMillis(simulation.random().nextInt(3_000)));
    user.closeStore();
  }

  /** An application has no store to close while it opens one, so it interrupts the thread. */
  private ReplicatedStore reopen(Simulation simulation) {
    while (true) {
      CompletableFuture<ReplicatedStore> opened = new CompletableFuture<>();
      RaftStoreConfig options = config.get().build();
      opened.completeAsync(
          () -> RaftStore.open(options),
          task -> {
            Thread opener = new Thread(task);
            opener.start();
            if (simulation.random().nextInt(3) == 0) {
              simulation.sleep(upTo(simulation, 100));
              opener.interrupt();
            }
          });
      try {
        return opened.join();
      } catch (CompletionException e) {
        Throwable cause = e.getCause();
        if (!(cause instanceof UnavailableException || cause instanceof StorageException)) {
          cause.printStackTrace(System.out);
          simulation.fail("the directory does not reopen: " + cause);
        }
        simulation.note("opening fails: " + cause);
        simulation.sleep(Duration.ofSeconds(1));
      }
    }
  }

  /** Each order of magnitude is equally likely. */
  private static Duration upTo(Simulation simulation, int millis) {
    return Duration.ofMillis((long) StrictMath.pow(millis, simulation.random().nextDouble()));
  }
}
