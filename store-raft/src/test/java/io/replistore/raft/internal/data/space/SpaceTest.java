package io.replistore.raft.internal.data.space;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.codec.StoreSize;
import java.util.List;
import org.junit.jupiter.api.Test;

class SpaceTest {
  private static final long MIB = 1 << 20;
  private static final long GIB = 1 << 30;

  @Test
  void largeDisk_almostFullWithPlentyLeft_changesNothing() {
    for (long free : List.of(10 * GIB, Long.MAX_VALUE)) {
      Space space = new Space(free, 6 * GIB, 4 * GIB);

      assertThat(space.isLow() || space.isTight()).isFalse();
      assertThat(space.reserveBytes()).isZero();
      assertThat(space.snapshotLogBytes()).isGreaterThan(256 * MIB);
      assertThat(space.historyToRetain(new StoreSize(MIB, 2 * GIB, 0))).isEmpty();
    }
  }

  @Test
  void history_isCompactedOnlyIfItFillsTheVolume() {
    Space tight = new Space(400 * MIB, 600 * MIB, 300 * MIB);

    assertThat(tight.historyToRetain(new StoreSize(MIB, 300 * MIB, 0))).hasValue(150 * MIB);
    assertThat(tight.historyToRetain(new StoreSize(290 * MIB, 10 * MIB, 0)))
        .as("current data")
        .isEmpty();
    assertThat(tight.historyToRetain(new StoreSize(MIB, 50 * MIB, 0)))
        .as("files that are not merged yet")
        .isEmpty();
    assertThat(
            new Space(800 * MIB, 200 * MIB, 50 * MIB).historyToRetain(new StoreSize(MIB, GIB, 0)))
        .as("compressed history")
        .isEmpty();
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
    Space space = new Space(0, MIB, MIB / 2);

    assertThat(space.isLow()).isTrue();
    assertThat(space.historyToRetain(new StoreSize(1_000, MIB / 2, 0))).isEmpty();
  }
}
