package io.replistore.raft.internal;

import static org.awaitility.Awaitility.await;

import io.replistore.api.cluster.Role;
import io.replistore.api.cluster.TimingListener;
import io.replistore.core.OwnThread;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.common.context.PauseGate;
import io.replistore.raft.internal.data.snapshot.SnapshotCounts;
import io.replistore.raft.internal.io.MemberEnvironment;
import io.replistore.raft.internal.io.memory.MemoryDisk;
import io.replistore.raft.internal.io.transport.inprocess.InProcessNetwork;
import io.replistore.raft.shaded.alipay.sofa.jraft.FSMCaller;
import io.replistore.raft.shaded.alipay.sofa.jraft.option.RaftOptions;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The apply queue is full. The apply thread must not enqueue to it, or it would deadlock. */
class FullApplyQueueTest {
  private static final int TASKS_MAX = new RaftOptions().getDisruptorBufferSize();

  /** Larger than any entry that a member writes by itself. */
  private static final String VALUE = "v".repeat(64 << 10);

  @TempDir Path directory;

  private RaftMember open(SnapshotCounts counts) {
    RaftStoreConfig config =
        RaftStoreConfig.builder()
            .clusterName("full-apply-queue")
            .self("a", "127.0.0.1:1")
            .peers("a=127.0.0.1:1")
            .dataDirectory(directory)
            .snapshotLogBytes(VALUE.length())
            .build();
    return RaftMember.open(
        config,
        MemberEnvironment.on(new MemoryDisk(directory), new InProcessNetwork(1), new PauseGate()),
        index -> counts);
  }

  /** Refills the queue after each apply. */
  private static final class Filler implements TimingListener {
    private final FSMCaller applier;
    private final Runnable whenFull;
    private volatile CompletableFuture<Void> filling = CompletableFuture.completedFuture(null);

    Filler(RaftMember member, Runnable whenFull) {
      this.applier = member.node().get().progress().applier();
      this.whenFull = whenFull;
    }

    @Override
    public void onLogStep(LogStep step, long nanos) {
      if (step == LogStep.APPLY) {
        filling = OwnThread.run(this::fill);
        await().until(() -> !applier.hasAvailableCapacity(1));
        whenFull.run();
      }
    }

    /** Fills the queue with redundant commit notifications. */
    private void fill() {
      for (int i = 0; i <= TASKS_MAX; i++) {
        applier.onCommitted(0);
      }
    }
  }

  @Test
  void put_snapshotIsDue_isTakenOnceTheQueueHasSpace() {
    SnapshotCounts counts = new SnapshotCounts(0);
    RaftMember member = open(counts);
    Filler filler = new Filler(member, () -> {});
    member.store().monitoring().addTimingListener(filler);

    member.store().kv().put("k", VALUE);

    await().until(() -> counts.read().made() == 1);
    filler.filling.join();
    member.store().close(); // would hang if the apply thread deadlocked
  }

  @Test
  void fail_onTheApplyThread_memberStopsAndCanBeClosed() {
    RaftMember member = open(new SnapshotCounts(0));
    Filler filler = new Filler(member, member.node().get()::fail);
    member.store().monitoring().addTimingListener(filler);

    var _ = member.store().async().kv().put("k", "v");

    await().until(() -> member.store().status().role() == Role.STOPPED);
    filler.filling.join();
    member.store().close();
  }
}
