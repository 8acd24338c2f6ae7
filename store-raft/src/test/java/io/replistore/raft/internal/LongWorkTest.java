package io.replistore.raft.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.core.internal.recipes.Proxies;
import io.replistore.core.internal.store.mvcc.ObservedCompaction;
import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.common.context.PauseGate;
import io.replistore.raft.internal.data.snapshot.SnapshotCounts;
import io.replistore.raft.internal.io.MemberEnvironment;
import io.replistore.raft.internal.io.jraft.MemberDisk;
import io.replistore.raft.internal.io.memory.MemoryDisk;
import io.replistore.raft.internal.io.transport.inprocess.InProcessNetwork;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member with so much data that a compaction and a snapshot take many minutes. */
class LongWorkTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final int SNAPSHOT_ENTRIES = 5;

  /** The compaction, and the reading of the files of a snapshot. */
  private final CountDownLatch begun = new CountDownLatch(2);

  private final CompletableFuture<Void> resume = new CompletableFuture<>();

  @TempDir Path directory;

  @Test
  void view_whileCompactionAndSnapshotStall_becomesReady() throws Exception {
    ReplicatedStore store = open();
    try {
      for (int i = 0; i < SNAPSHOT_ENTRIES; i++) {
        store.kv().put("a", "1");
      }
      store.kv().compact(store.kv().put("a", "2").revision());
      begun.await();

      assertThat(store.watch().view(KeyRange.all()).ready()).succeedsWithin(TIMEOUT);
    } finally {
      resume.complete(null);
      store.close();
    }
  }

  private void stall() {
    begun.countDown();
    resume.join();
  }

  private ReplicatedStore open() {
    RaftStoreConfig config =
        RaftStoreConfig.builder()
            .clusterName("long-work")
            .self("a", "127.0.0.1:1")
            .dataDirectory(Path.of("unused"))
            .snapshotEntries(SNAPSHOT_ENTRIES)
            .build();
    MemberEnvironment environment =
        MemberEnvironment.on(disk(), new InProcessNetwork(1), new PauseGate());
    return RaftMember.open(config, environment, StandingSnapshots::new).store();
  }

  private MemberDisk disk() {
    MemberDisk disk = new MemoryDisk(directory);
    return Proxies.of(
        MemberDisk.class,
        disk,
        (method, args) -> {
          Object response = Proxies.call(disk, method, args);
          return response instanceof OrderedStorage storage
              ? ObservedCompaction.in(storage, this::stall)
              : response;
        });
  }

  private final class StandingSnapshots extends SnapshotCounts {
    StandingSnapshots(long lastIndex) {
      super(lastIndex);
    }

    @Override
    protected void at(Step step) {
      if (step == Step.LISTED) {
        stall();
      }
    }
  }
}
