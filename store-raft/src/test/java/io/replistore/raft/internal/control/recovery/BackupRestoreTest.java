package io.replistore.raft.internal.control.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.backup.RestoreOptions;
import io.replistore.core.InMemoryStore;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.io.disk.DirectoryDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restored members bootstrap together only if their bases are equal. */
class BackupRestoreTest {
  @TempDir Path root;

  private void backUp(Consumer<ReplicatedStore> fill) {
    try (ReplicatedStore store = InMemoryStore.create()) {
      fill.accept(store);
      store.maintenance().backup(root.resolve("backup"));
    }
  }

  private long baseOf(String member, long sequenceJump) throws IOException {
    Path directory = root.resolve(member);
    RaftStoreConfig config =
        RaftStoreConfig.builder()
            .clusterName("orders")
            .peers("a=127.0.0.1:1", "b=127.0.0.1:2", "c=127.0.0.1:3", "d=127.0.0.1:4")
            .self(member)
            .dataDirectory(directory)
            .build();
    BackupRestore.restore(
        config,
        directory,
        root.resolve("backup"),
        RestoreOptions.DEFAULT.sequenceJump(sequenceJump));
    return DirectoryDisk.baseOf(directory);
  }

  /** Release 0.8.0 restores as with a jump of 0. */
  @Test
  void base_backupWithASequence_dependsOnTheJump() throws IOException {
    backUp(store -> store.coordination().sequence("ids").next());

    assertThat(baseOf("a", 5)).isEqualTo(baseOf("b", 5)).isNotIn(baseOf("c", 6), baseOf("d", 0));
  }

  @Test
  void base_backupWithoutSequences_doesNotDependOnTheJump() throws IOException {
    backUp(store -> store.kv().put("key", "1"));

    assertThat(baseOf("a", 5)).isEqualTo(baseOf("b", 0));
  }
}
