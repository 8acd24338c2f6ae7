package io.replistore.raft.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.Bytes;
import io.replistore.core.internal.store.storage.DurableFiles;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.common.context.PauseGate;
import io.replistore.raft.internal.data.snapshot.SnapshotCounts;
import io.replistore.raft.internal.data.snapshot.SnapshotCounts.Step;
import io.replistore.raft.internal.io.MemberEnvironment;
import io.replistore.raft.internal.io.transport.inprocess.InProcessNetwork;
import io.replistore.raft.shaded.alipay.sofa.jraft.core.NodeImpl;
import io.replistore.raft.shaded.alipay.sofa.jraft.core.State;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** An application that always closes while a snapshot is being taken. */
class SnapshotAtCloseTest {
  private static final int SNAPSHOT_BYTES = 1 << 20;
  private static final int VALUE_BYTES = 64 << 10;
  private static final int ROUNDS = 8;

  private final Random random = new Random(1);

  @TempDir Path directory;

  /** jraft does not truncate the log in this case. */
  @Test
  void open_eachSnapshotFinishedDuringClose_truncatesTheLog() throws Exception {
    for (int i = 0; i < ROUNDS; i++) {
      assertThat(closeWithinSnapshot(Step.LISTED).read().made()).isEqualTo(1);
    }

    RaftMember member = open(new SnapshotCounts(0));
    try {
      long lastIndex = member.store().metrics().log().lastIndex();
      assertThat(member.store().metrics().log().entries()).isLessThan(lastIndex * 3 / 4);
      assertThat(member.store().kv().get("k").exists()).isTrue();
    } finally {
      member.store().close();
    }
  }

  /** Reading all data again would delay the close. */
  @Test
  void close_snapshotFilesAreNotReadYet_abortsTheSnapshot() throws Exception {
    SnapshotCounts counts = closeWithinSnapshot(Step.FLUSHED);
    if (OS.WINDOWS.isCurrentOs()) {
      // Wine lists deleted hard links until the database closes, so their directory remains.
      DurableFiles.deleteTree(directory.resolve("snapshot/temp"));
    }

    try (Stream<Path> snapshots = Files.list(directory.resolve("snapshot"))) {
      assertThat(snapshots).isEmpty();
    }
    assertThat(counts.read().failed()).isZero();
  }

  private SnapshotCounts closeWithinSnapshot(Step last) throws InterruptedException {
    EndingWithTheNode counts = new EndingWithTheNode(last);
    RaftMember member = open(counts);
    try {
      counts.node.set(nodeOf(member));
      for (int i = 0; i <= SNAPSHOT_BYTES / VALUE_BYTES; i++) {
        byte[] value = new byte[VALUE_BYTES];
        random.nextBytes(value);
        // Do not wait for it: the apply thread may already be blocked.
        var _ = member.store().async().kv().put(Bytes.utf8("k"), Bytes.of(value), o -> o);
      }
      counts.saved.await();
    } finally {
      member.store().close();
    }
    return counts;
  }

  private static NodeImpl nodeOf(RaftMember member) {
    return (NodeImpl) member.node().get().node();
  }

  private RaftMember open(SnapshotCounts counts) {
    RaftStoreConfig config =
        RaftStoreConfig.builder()
            .clusterName("snapshot-at-close")
            .self("a", "127.0.0.1:1")
            .peers("a=127.0.0.1:1")
            .dataDirectory(directory)
            .snapshotLogBytes(SNAPSHOT_BYTES)
            .build();
    return RaftMember.open(
        config,
        MemberEnvironment.onDisk(new InProcessNetwork(1), new PauseGate()),
        index -> counts);
  }

  /** Blocks after the last snapshot step until the node is closing. */
  private static final class EndingWithTheNode extends SnapshotCounts {
    private final AtomicReference<NodeImpl> node = new AtomicReference<>();
    private final CountDownLatch saved = new CountDownLatch(1);

    private final Step last;

    EndingWithTheNode(Step last) {
      super(0);
      this.last = last;
    }

    @Override
    protected void at(Step step) {
      if (step == last) {
        saved.countDown();
        await()
            .atMost(Duration.ofMinutes(1))
            .until(() -> node.get().getNodeState().compareTo(State.STATE_SHUTTING) >= 0);
      }
    }
  }
}
