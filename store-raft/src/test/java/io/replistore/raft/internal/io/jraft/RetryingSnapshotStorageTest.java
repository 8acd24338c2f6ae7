package io.replistore.raft.internal.io.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.internal.store.storage.DurableFiles;
import io.replistore.core.internal.store.storage.FileRetries;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import io.replistore.raft.shaded.alipay.sofa.jraft.option.RaftOptions;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.snapshot.Snapshot;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Only Windows protects open files, so other obstacles stand in for them. */
class RetryingSnapshotStorageTest {
  @TempDir Path root;

  private SnapshotWriter begin(FileRetries.Pause pause) {
    RetryingSnapshotStorage storage =
        new RetryingSnapshotStorage(
            root.resolve("snapshots").toString(),
            root.resolve("temp").toString(),
            new RaftOptions(),
            new FileRetries(1, pause));
    assertThat(storage.init(null)).isTrue();
    SnapshotWriter writer = storage.create();
    writer.saveMeta(
        SnapshotMeta.newBuilder().setLastIncludedIndex(5).setLastIncludedTerm(1).build());
    return writer;
  }

  private Path savedMetadata() {
    return root.resolve("snapshots/snapshot_5").resolve(Snapshot.JRAFT_SNAPSHOT_META_FILE);
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "reports this obstacle as a missing path")
  void close_renameOfTheSnapshotFailsOnce_isRetried() throws IOException {
    Path snapshots = root.resolve("snapshots");
    SnapshotWriter writer =
        begin(millis -> {
          Files.delete(snapshots);
          Files.createDirectory(snapshots);
        });
    Files.delete(snapshots);
    Files.createFile(snapshots);

    writer.close();

    assertThat(savedMetadata()).isRegularFile();
  }

  @Test
  void close_renameOfTheMetadataFailsOnce_isRetried() throws IOException {
    Path metadata = root.resolve("temp").resolve(Snapshot.JRAFT_SNAPSHOT_META_FILE);
    SnapshotWriter writer = begin(millis -> DurableFiles.deleteTree(metadata));
    Files.createDirectories(metadata.resolve("obstacle"));

    writer.close();

    assertThat(savedMetadata()).isRegularFile();
  }
}
