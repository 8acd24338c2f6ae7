package io.replistore.raft.internal.data.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.StoreMetrics.Snapshots;
import io.replistore.raft.shaded.alipay.sofa.jraft.Status;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class SnapshotCountsTest {
  private static final int SNAPSHOTS = 200_000;

  private final SnapshotCounts counts = new SnapshotCounts(0);

  @Test
  void read_whileSnapshotsAreCounted_hasTheIndexOfTheLastOne() {
    counts.onStarted();
    var counting = CompletableFuture.runAsync(this::saveAndInstall, Thread.ofPlatform()::start);
    while (!counting.isDone()) {
      Snapshots seen = counts.read();
      assertThat(seen.lastIndex()).isEqualTo(seen.made() + seen.installed());
    }
    counting.join();

    assertThat(counts.read()).isEqualTo(new Snapshots(SNAPSHOTS / 2, 0, SNAPSHOTS / 2, SNAPSHOTS));
  }

  private void saveAndInstall() {
    for (long index = 1; index < SNAPSHOTS; index += 2) {
      counts.onSaving(index);
      counts.onSaved(Status.OK());
      counts.onLoaded(index + 1);
    }
  }
}
