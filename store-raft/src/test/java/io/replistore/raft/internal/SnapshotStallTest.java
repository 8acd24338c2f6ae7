package io.replistore.raft.internal;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.common.context.PauseGate;
import io.replistore.raft.internal.data.snapshot.SnapshotCounts;
import io.replistore.raft.internal.io.MemberEnvironment;
import io.replistore.raft.internal.io.transport.inprocess.InProcessNetwork;
import java.io.File;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The part of a snapshot that runs on the apply thread stalls all writes. */
class SnapshotStallTest {
  private static final int SNAPSHOT_BYTES = 1 << 20;

  @TempDir Path directory;

  @Test
  void snapshot_isDue_stateIsFlushedBeforeTheApplyThreadSavesIt() throws Exception {
    CompletableFuture<Long> flushedAtSave = new CompletableFuture<>();
    SnapshotCounts counts =
        new SnapshotCounts(0) {
          @Override
          protected void at(Step step) {
            if (step == Step.SAVE) {
              flushedAtSave.complete(tableBytes(directory.resolve("state").toFile()));
            }
          }
        };
    RaftStoreConfig config =
        RaftStoreConfig.builder()
            .clusterName("snapshot-stall")
            .self("a", "127.0.0.1:1")
            .peers("a=127.0.0.1:1")
            .dataDirectory(directory)
            .snapshotLogBytes(SNAPSHOT_BYTES)
            .build();
    RaftMember member =
        RaftMember.open(
            config,
            MemberEnvironment.onDisk(new InProcessNetwork(1), new PauseGate()),
            index -> counts);
    try {
      byte[] value = new byte[SNAPSHOT_BYTES];
      new Random(1).nextBytes(value);
      member.store().kv().put(Bytes.utf8("k"), Bytes.of(value));

      assertThat(flushedAtSave.get(1, MINUTES)).isGreaterThanOrEqualTo(SNAPSHOT_BYTES);
    } finally {
      member.store().close();
    }
  }

  private static long tableBytes(File file) {
    File[] children = file.listFiles();
    if (children == null) {
      return file.getName().endsWith(".sst") ? file.length() : 0;
    }
    return Arrays.stream(children).mapToLong(SnapshotStallTest::tableBytes).sum();
  }
}
