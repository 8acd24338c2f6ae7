package io.replistore.raft.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.internal.recipes.Proxies;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.common.context.PauseGate;
import io.replistore.raft.internal.io.MemberEnvironment;
import io.replistore.raft.internal.io.jraft.MemberDisk;
import io.replistore.raft.internal.io.memory.MemoryDisk;
import io.replistore.raft.internal.io.transport.inprocess.InProcessNetwork;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clusters and members with identical names, running concurrently in one JVM. */
class EqualNamesTest {
  @TempDir Path root;

  /** As in parallel tests: one store opens while another is still opening. */
  @Test
  void open_concurrentlyWithTheSameName_bothWork() {
    AtomicReference<RaftMember> inner = new AtomicReference<>();
    MemberDisk disk = new MemoryDisk(root.resolve("outer"));
    MemberDisk interrupted =
        Proxies.of(
            MemberDisk.class,
            disk,
            (method, args) -> {
              if (method.getName().equals("raftStorages")) {
                inner.set(open(new MemoryDisk(root.resolve("inner"))));
              }
              return Proxies.call(disk, method, args);
            });

    RaftMember outer = open(interrupted);

    try {
      outer.store().kv().put("k", "outer");
      inner.get().store().kv().put("k", "inner");
      assertThat(outer.store().kv().get("k").utf8()).isEqualTo("outer");
      assertThat(inner.get().store().kv().get("k").utf8()).isEqualTo("inner");
    } finally {
      inner.get().store().close();
      outer.store().close();
    }
  }

  private static RaftMember open(MemberDisk disk) {
    RaftStoreConfig config =
        RaftStoreConfig.builder()
            .clusterName("equal-names")
            .self("a", "127.0.0.1:1")
            .dataDirectory(Path.of("unused"))
            .build();
    return RaftMember.open(
        config, MemberEnvironment.on(disk, new InProcessNetwork(1), new PauseGate()));
  }
}
