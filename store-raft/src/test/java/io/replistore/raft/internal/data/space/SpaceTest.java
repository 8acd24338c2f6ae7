package io.replistore.raft.internal.data.space;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.internal.store.codec.StoreSize;
import io.replistore.raft.internal.common.wire.SpaceReport;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class SpaceTest {
  private static final long MIB = 1 << 20;
  private static final long GIB = 1 << 30;

  @Test
  void largeDisk_almostFullWithPlentyLeft_changesNothing() {
    for (long free : List.of(10 * GIB, Long.MAX_VALUE)) {
      Space space = new Space(free, 6 * GIB, 4 * GIB, 500 * GIB);

      assertThat(space.isLow() || space.isTight()).isFalse();
      assertThat(space.mayBeTightWithKeys()).isFalse();
      assertThat(space.snapshotLogBytes()).isGreaterThan(256 * MIB);
      assertThat(historyToRetain(space, new StoreSize(MIB, 2 * GIB, 0))).isEmpty();
    }
  }

  @Test
  void history_isCompactedOnlyIfItFillsTheVolume() {
    Space tight = new Space(400 * MIB, 600 * MIB, 300 * MIB, GIB);

    assertThat(historyToRetain(tight, new StoreSize(MIB, 300 * MIB, 0)).orElseThrow())
        .isBetween(100 * MIB, 150 * MIB);
    assertThat(historyToRetain(tight, new StoreSize(290 * MIB, 10 * MIB, 0)))
        .as("current data")
        .isEmpty();
    assertThat(historyToRetain(tight, new StoreSize(MIB, 50 * MIB, 0)))
        .as("files that are not merged yet")
        .isEmpty();
    assertThat(
            historyToRetain(
                new Space(800 * MIB, 200 * MIB, 50 * MIB, GIB), new StoreSize(MIB, GIB, 0)))
        .as("compressed history")
        .isEmpty();
  }

  @Test
  void compaction_beforeTheMerge_causesNoSecondOne() {
    StoreSize compacted = new StoreSize(MIB, 900 * MIB, 450 * MIB);

    DiskQuota quota =
        DiskQuota.NONE
            .measured(new StoreSize(MIB, 900 * MIB, 0), 100 * MIB, true)
            .measured(compacted, 100 * MIB, false)
            .limitedTo(100 * MIB);

    assertThat(quota.quota(compacted).historyToRetain(compacted)).isEmpty();
  }

  @Test
  void fullVolume_isOutgrownOnlyIfTheStoreHasFilledIt() {
    assertThat(new Space(20 * MIB, 105 * MIB, 90 * MIB, 128 * MIB).level(true))
        .isEqualTo(SpaceReport.Level.OUTGROWN);
    assertThat(new Space(20 * MIB, 80 * MIB, 70 * MIB, 128 * MIB).level(true))
        .isEqualTo(SpaceReport.Level.FULL);
    assertThat(new Space(4 * MIB, 124 * MIB, 99 * MIB, 128 * MIB).level(false))
        .as("without a reserve")
        .isEqualTo(SpaceReport.Level.OUTGROWN);
    assertThat(new Space(4 * MIB, 124 * MIB, 99 * MIB, Space.UNLIMITED).level(false))
        .as("on a volume that has shrunk")
        .isEqualTo(SpaceReport.Level.FULL);
  }

  @Test
  void capacity_dropsAndStaysLow_countsAfterTheGracePeriod() {
    UsualCapacity usual = new UsualCapacity();
    long grace = UsualCapacity.GRACE_PERIOD.toNanos();

    assertThat(usual.hasJustDropped(9 * GIB, 0)).isFalse();
    assertThat(usual.hasJustDropped(3 * GIB, grace)).isFalse();
    assertThat(usual.hasJustDropped(GIB, 2 * grace - 1)).isTrue();
    assertThat(usual.hasJustDropped(GIB, 2 * grace)).isFalse();
    assertThat(usual.hasJustDropped(GIB, 2 * grace + 1)).isFalse();
  }

  @Test
  void sharedVolume_filledByOthers_warnsAndKeepsASmallHistory() {
    Space space = new Space(0, MIB, MIB / 2, GIB);

    assertThat(space.isLow()).isTrue();
    assertThat(historyToRetain(space, new StoreSize(1_000, MIB / 2, 0))).isEmpty();
  }

  private static OptionalLong historyToRetain(Space space, StoreSize size) {
    DiskQuota quota =
        DiskQuota.NONE.measured(size, space.stateBytes(), true).limitedTo(space.stateBytesMax());
    return quota.quota(size).historyToRetain(size);
  }
}
