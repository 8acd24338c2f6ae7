package io.replistore.simulator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.CorruptionException;
import io.replistore.core.NeedsProcesses;
import io.replistore.raft.RaftStore;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.io.disk.DamagedDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/** What a member's data directory keeps across a power failure. */
@NeedsProcesses
class MemberDurabilityTest {
  /** Covers the first start, the first vote and the first snapshot. */
  private static final int SYNCS = 40;

  /** A killed process leaves changes that its successor sees, but that are not durable yet. */
  @Simulated(seeds = 1)
  void acknowledgedWrite_afterAKillAtAnySync_survivesAPowerFailure(Simulation simulation) {
    simulation.checkInvariants();
    for (int sync = 1; sync <= SYNCS; sync++) {
      SimulatedProcess process = simulation.process("p" + sync, self -> {});
      killAt(process, sync);

      process.restart();
      var _ = process.call(() -> open(process).kv().put("key", "value"));
      process.end("loses power", true);

      process.restart();
      assertThat(process.call(() -> open(process).kv().get("key").exists())).isTrue();
      process.kill();
    }
  }

  @Simulated(seeds = 5)
  void keptData_afterAPowerFailure_hasItsIdentity(Simulation simulation) throws IOException {
    SimulatedProcess process = simulation.process("p", self -> {});
    var _ = process.call(() -> open(process).kv().put("key", "value"));
    process.kill();
    process.restart();
    Path data = config(process).dataDirectory();
    String identity = Files.readString(data.resolve("IDENTITY"));

    Path kept =
        process.call(() -> {
          new DamagedDirectory(config(process)).setAside(2, 0, 0);
          return data.resolve("kept/1-revision-2");
        });
    process.end("loses power", true);

    assertThat(kept.resolve("IDENTITY")).hasContent(identity);
  }

  @Simulated(seeds = 2)
  void receivedSnapshot_survivesAPowerFailure(Simulation simulation) {
    simulation.checkInvariants();
    SimulatedCluster cluster = simulation.cluster(o -> o.config(c -> c.snapshotEntries(10)));
    SimulatedMember leader = cluster.leader();
    SimulatedMember follower = cluster.members().stream().filter(m -> m != leader).findAny().get();
    follower.kill();
    for (int i = 0; i < 40; i++) {
      leader.store().kv().put("key", "" + i);
      simulation.sleep(Duration.ofMillis(200));
    }
    follower.restart();
    assertThat(follower.store().kv().get("key").utf8()).isEqualTo("39");

    follower.end("loses power", true);
    follower.restart();

    assertThat(follower.store().kv().get("key").utf8()).isEqualTo("39");
  }

  /** The loss of one disk can make the data on another obsolete, as on a learner. */
  @Simulated(seeds = 1)
  void damageReport_afterAnotherDiskWasLost_isAllowed(Simulation simulation) throws IOException {
    simulation.checkInvariants();
    SimulatedProcess process = simulation.process("p", self -> {});
    var _ = process.call(() -> open(process).kv().put("key", "value"));
    process.kill();
    Files.delete(config(process).dataDirectory().resolve("meta/vote"));
    SimulatedProcess other = simulation.process("other", self -> {});
    other.kill();
    other.disk().lose();

    process.restart();

    assertThatThrownBy(() -> process.call(() -> open(process).kv().get("key")))
        .isInstanceOf(CorruptionException.class);
  }

  private static void killAt(SimulatedProcess process, int sync) {
    AtomicInteger syncs = new AtomicInteger();
    CompletableFuture<Boolean> isReached = new CompletableFuture<>();
    process
        .disk()
        .drive()
        .setSyncListener(() -> {
          if (syncs.incrementAndGet() == sync) {
            isReached.complete(true);
            new CompletableFuture<>().join();
          }
        });
    var _ =
        process.call(() -> {
          Thread writer = new Thread(() -> write(open(process)));
          writer.start();
          return writer;
        });
    isReached.join();
    process.end("is killed", false);
  }

  private static void write(ReplicatedStore store) {
    while (true) {
      store.kv().put("other", "value");
    }
  }

  private static ReplicatedStore open(SimulatedProcess process) {
    return RaftStore.open(config(process));
  }

  private static RaftStoreConfig config(SimulatedProcess process) {
    String address = "127.0.0.1:7000";
    return RaftStoreConfig.builder()
        .clusterName(process.name())
        .self(process.name(), address)
        .peers(process.name() + "=" + address)
        .dataDirectory(process.disk().directory().resolve("data"))
        .snapshotEntries(2)
        .build();
  }
}
