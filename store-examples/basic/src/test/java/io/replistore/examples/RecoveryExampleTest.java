package io.replistore.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.MajorityAliveException;
import io.replistore.core.LoopbackPorts;
import io.replistore.raft.RaftStore;
import io.replistore.raft.RaftStoreConfig;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecoveryExampleTest {
  @TempDir Path root;

  private RaftStoreConfig config(String directory) {
    return RaftStoreConfig.builder()
        .clusterName("orders")
        .self("orders-0", "127.0.0.1:" + LoopbackPorts.free())
        .dataDirectory(root.resolve(directory))
        .build();
  }

  @Test
  @Tag("sockets")
  void restoreAndRecover_restoresTheBackupAndKeepsSurvivingData() {
    Path backup = root.resolve("backup");
    try (ReplicatedStore store = RaftStore.open(config("old"))) {
      store.kv().put("/config/rate", "100");
      store.maintenance().backup(backup);
    }

    try (ReplicatedStore restored = RecoveryExample.restore(config("restored"), backup)) {
      assertThat(restored.kv().get("/config/rate").utf8()).isEqualTo("100");
    }
    RaftStoreConfig other = config("new");
    assertThatThrownBy(() -> RecoveryExample.recover(other, root.resolve("old")))
        .isInstanceOf(MajorityAliveException.class)
        .hasMessageContaining("start this member unchanged");
  }

  @Test
  void deployed_knowsTheFounders() {
    assertThat(RecoveryExample.deployed("orders-7", root).peers()).isEmpty();
    assertThat(RecoveryExample.deployed("orders-1", root).peers()).hasSize(3);
  }
}
