package io.replistore.raft.internal.data.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.internal.common.duty.Duties;
import io.replistore.core.internal.common.duty.Duty;
import io.replistore.core.internal.common.duty.DutyKind;
import io.replistore.core.time.ManualTicker;
import io.replistore.raft.RaftStoreConfig;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MemberSnapshotsTest {
  @Test
  void snapshotThatNeverEnds_becomesOverdue(@TempDir Path directory) {
    ManualTicker clock = new ManualTicker();
    Duty duty = new Duties("a", clock).get(DutyKind.SNAPSHOT);
    RaftStoreConfig config =
        RaftStoreConfig.builder()
            .clusterName("c")
            .self("a", "127.0.0.1:7400")
            .peers("a=127.0.0.1:7400")
            .dataDirectory(directory)
            .build();
    MemberSnapshots snapshots =
        new MemberSnapshots(config, null, null, () -> null, () -> {}, duty, neverRuns -> {});
    snapshots.count(config.snapshotEntries(), 0);

    for (int minute = 0; minute < 32; minute++) {
      assertThat(duty.isOverdue()).isFalse();
      clock.advance(Duration.ofMinutes(1));
      snapshots.check();
    }

    assertThat(duty.isOverdue()).isTrue();
  }
}
