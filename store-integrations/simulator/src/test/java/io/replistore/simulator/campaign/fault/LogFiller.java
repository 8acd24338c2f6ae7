package io.replistore.simulator.campaign.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.StoreLimits;
import io.replistore.api.error.RequestException;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.Simulation;
import io.replistore.simulator.campaign.Dice;
import java.util.concurrent.CompletableFuture;

/**
 * Fills the memory for log entries with a write that cannot commit. It must be a single write,
 * because a leader in a fast network has only one entry in flight. Its value is in a branch that is
 * never taken, so the data stays small.
 */
public final class LogFiller {
  private static final Bytes KEY = Bytes.utf8("never-written");

  /** What the smallest budget has for entries that are not applied yet. */
  private static final int LOG_MEMORY_BYTES = 8 << 20;

  /** The largest request has the same size. With its header, its entry exceeds the limit. */
  private static final int REQUEST_OVERHEAD_BYTES = 3 * KEY.length() + 1 + 2 * 16;

  private LogFiller() {}

  public static void allow(StoreLimits.Builder limits) {
    limits.valueBytesMax(LOG_MEMORY_BYTES).requestBytesMax(LOG_MEMORY_BYTES);
  }

  /** Partitions the leader for a while, or only its input, so that the followers fill up too. */
  public static void fill(Simulation simulation, SimulatedCluster cluster) {
    SimulatedMember leader = cluster.leader();
    boolean isIsolated = simulation.random().nextInt(3) > 0;
    for (SimulatedMember other : cluster.members()) {
      if (!other.equals(leader)) {
        simulation.network().cut(other, leader);
        if (isIsolated) {
          simulation.network().cut(leader, other);
        }
      }
    }
    simulation.note(leader + " gets a write that fills its log memory");
    Bytes value = Bytes.of(new byte[LOG_MEMORY_BYTES - REQUEST_OVERHEAD_BYTES]);
    TxnRequest txn = TxnRequest.when(Compare.version(KEY).isEqualTo(1)).then(Op.put(KEY, value));
    CompletableFuture<TxnResult> write = leader.store().async().txn(txn);
    assertThat(write.handle((result, error) -> error).getNow(null) instanceof RequestException)
        .as("the limits reject the write")
        .isFalse();
    // A restart after another fault would free that memory.
    new Dice(simulation).sleepUpTo(4_000);
    cluster.heal();
    cluster.awaitHealthy();
  }
}
