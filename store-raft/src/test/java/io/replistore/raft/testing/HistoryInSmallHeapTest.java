package io.replistore.raft.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.core.InMemoryStore;
import io.replistore.core.NeedsProcesses;
import io.replistore.raft.SmallHeap;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Overwrites of one key do not fill the heap of an in-memory store or cluster. */
@NeedsProcesses
class HistoryInSmallHeapTest {
  @Test
  void overwrites_moreThanTheHeapHolds_compactOnlyWhenItFills(@TempDir Path root) throws Exception {
    SmallHeap.run(Program.class, 128, root);
  }

  /** The process with the small heap. */
  static final class Program {
    private Program() {}

    public static void main(String[] args) {
      try (ReplicatedStore store = InMemoryStore.create()) {
        overwrite(store, 64);
      }
      // A corruption check keeps the versions that are compacted while it runs.
      try (TestCluster cluster =
          TestCluster.open(o -> o.config(c -> c.corruptionCheckInterval(Duration.ofMillis(500))))) {
        overwrite(cluster.members().get(0).store(), 16);
      }
    }

    private static void overwrite(ReplicatedStore store, int retainedMib) {
      int retained = retainedMib * 32;
      for (int i = 0; i < 3 * retained; i++) {
        store.kv().put(Bytes.utf8("key"), Bytes.of(new byte[32 << 10]));
        if (i == retained) {
          assertThat(store.status().compactRevision()).isEmpty();
        }
      }
    }
  }
}
