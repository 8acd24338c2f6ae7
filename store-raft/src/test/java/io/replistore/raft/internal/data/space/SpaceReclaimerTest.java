package io.replistore.raft.internal.data.space;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.internal.common.duty.DutyKind;
import io.replistore.core.internal.engine.TestState;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.recipes.Proxies;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import io.replistore.core.time.ManualTicker;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.data.snapshot.MemberSnapshots;
import io.replistore.raft.internal.data.snapshot.SnapshotCounts;
import io.replistore.raft.internal.io.jraft.Volume;
import io.replistore.raft.internal.io.memory.MemoryDisk;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A snapshot truncates the log that an absent member needs, so it must free space. */
class SpaceReclaimerTest {
  private static final Space FULL = new Space(4 << 20, 20 << 20, 18 << 20, 24 << 20);

  private boolean isLogLong = true;
  private int snapshotsStarted;

  @ParameterizedTest
  @CsvSource({"true, 1", "false, 0"})
  void run_waitsForALeader_takesASnapshotOnlyIfTheLogIsStillLong(
      boolean staysLong, int expectedSnapshots, @TempDir Path directory) {
    RaftStoreConfig config =
        RaftStoreConfig.builder()
            .clusterName("space")
            .self("a", "127.0.0.1:7400")
            .dataDirectory(directory)
            .build();
    try (LocalState state = TestState.open(new InMemoryStorage(), new ManualTicker())) {
      SpaceReclaimer reclaimer =
          new SpaceReclaimer(
              config,
              volume(),
              state,
              proposal -> {
                isLogLong = staysLong;
                return CompletableFuture.completedFuture(null);
              },
              timeout -> CompletableFuture.completedFuture(null),
              snapshots(config, state));

      reclaimer.run(() -> FULL);
    }

    assertThat(snapshotsStarted).isEqualTo(expectedSnapshots);
  }

  /** Each snapshot asks for the Raft node once, and ends at once without one. */
  private MemberSnapshots snapshots(RaftStoreConfig config, LocalState state) {
    return new MemberSnapshots(
        config,
        new MemoryDisk(config.dataDirectory()),
        new SnapshotCounts(0),
        () -> {
          snapshotsStarted++;
          return null;
        },
        () -> {},
        state.duties().get(DutyKind.SNAPSHOT),
        Runnable::run);
  }

  private Volume volume() {
    Volume empty = new MemoryDisk(Path.of("unused")).volume();
    return Proxies.of(
        Volume.class,
        empty,
        (method, args) ->
            method.getName().equals("logEntriesExceed")
                ? isLogLong
                : Proxies.call(empty, method, args));
  }
}
