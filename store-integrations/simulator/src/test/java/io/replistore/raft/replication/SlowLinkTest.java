package io.replistore.raft.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Term;
import io.replistore.core.NeedsProcesses;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.Simulation;
import io.replistore.simulator.device.World;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.CompletableFuture;

/** Entries that take longer than the election timeout to arrive must not depose the leader. */
@NeedsProcesses
class SlowLinkTest {
  private static final int VALUE_BYTES = 1_000_000;
  private static final Duration TRANSFER = Duration.ofSeconds(4);

  @Simulated(seeds = 1)
  void largeEntryFillsAllLinks_leaderKeepsItsTermAndServesReads(Simulation simulation) {
    SimulatedCluster cluster =
        simulation.cluster(o -> o.config(c -> c.electionTimeout(Duration.ofSeconds(1))));
    SimulatedMember leader = cluster.leader();
    ReplicatedStore store = leader.store();
    Term term = store.status().term();
    for (SimulatedMember member : cluster.members()) {
      World.current()
          .fabric()
          .link(leader.name(), member.name())
          .throttle(VALUE_BYTES / TRANSFER.toSeconds());
    }
    byte[] value = new byte[VALUE_BYTES];
    new Random(1).nextBytes(value);

    CompletableFuture<?> put =
        store
            .async()
            .kv()
            .put(Bytes.utf8("large"), Bytes.of(value), o -> o.timeout(Duration.ofMinutes(1)));
    simulation.sleep(TRANSFER.minusSeconds(1));

    assertThat(store.kv().get("large").exists()).isFalse();
    put.join();
    assertThat(cluster.members()).allMatch(member -> member.store().status().term().equals(term));
  }
}
