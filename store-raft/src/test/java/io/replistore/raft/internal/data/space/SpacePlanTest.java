package io.replistore.raft.internal.data.space;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.raft.internal.data.space.SpacePlan.MissedLog;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Each row is a situation that a member once got wrong, or the opposite of one. */
class SpacePlanTest {
  private static final long MIB = 1 << 20;

  private static final Consumer<Situation> LARGE_VOLUME =
      s -> {
        s.volume = 100_000;
        s.free = 90_000;
      };

  private record Row(String name, String expected, List<Consumer<Situation>> measurements) {
    Row then(Consumer<Situation> next) {
      return new Row(
          name, expected, Stream.concat(measurements.stream(), Stream.of(next)).toList());
    }

    @Override
    public String toString() {
      return name;
    }
  }

  private static Row row(String name, String expected, Consumer<Situation> first) {
    return new Row(name, expected, List.of(first));
  }

  private static Consumer<Situation> hanging(long data, long log) {
    return s -> {
      s.data(data).log = log;
      s.alone().isReclaiming = true;
      s.isOverdue = true;
    };
  }

  private static Consumer<Situation> longKeys(long mib) {
    return s -> {
      s.data(mib).latest = mib / 2 * 3;
      s.index = 2 * mib;
      s.keys = 2 * mib;
      s.alone();
    };
  }

  private static Consumer<Situation> reservedLongKeys(long mib) {
    return longKeys(mib).andThen(s -> s.reservesForLongKeys = true);
  }

  static Stream<Row> levels() {
    return Stream.of(
        row("a large volume limits nothing", "AMPLE NONE", LARGE_VOLUME),
        row(
            "a rejected snapshot shows that even a large volume is limited",
            "LIMITED NONE",
            LARGE_VOLUME.andThen(s -> s.isSnapshotTooLarge = true)),
        row("data that leaves the headroom", "LIMITED NONE", s -> s.data(700).alone()),
        row("data that takes the headroom", "OUTGROWN NONE", s -> s.data(850).alone()),
        row("a released reserve keeps the member full", "OUTGROWN NONE", s -> s.data(850).alone())
            .then(s -> {}),
        row("another program has filled the volume", "CROWDED NONE", s -> s.data(300).leftWith(30)),
        row(
            "another program has also taken the reserve",
            "FULL NONE",
            s -> s.data(300).leftWith(5)),
        row(
            "a member that awaits a snapshot cannot apply a delete",
            "FULL NONE",
            s -> s.data(850).alone().isSnapshotAwaited = true),
        row("a snapshot hangs beside little data", "FULL WAIT, writes wait", hanging(10, 850)),
        row("a snapshot hangs beside much data", "FULL WAIT, writes wait", hanging(500, 350)),
        row("a snapshot of too much data is slow", "OUTGROWN WAIT, writes wait", hanging(840, 10)),
        row(
            "the tombstones of many small keys would not fit",
            "OUTGROWN NONE",
            s -> {
              s.latest = 1_200;
              s.revisions = 250;
              s.index = 400;
              s.alone();
            }),
        row(
            "the write buffers do not count against small keys",
            "LIMITED NONE",
            s -> {
              s.latest = 900;
              s.revisions = 250;
              s.index = 400;
              s.keys = 40;
              s.buffers = 50;
              s.alone();
            }),
        row("by default, long keys stop no put that 0.6.0 accepts", "LIMITED NONE", longKeys(90))
            .then(longKeys(120))
            .then(longKeys(240)),
        row("the tombstones of long keys would not fit", "OUTGROWN NONE", reservedLongKeys(90))
            .then(longKeys(120))
            .then(s -> s.fruitlessRuns = 3),
        row(
                "long keys fill a large volume before it is tight",
                "OUTGROWN NONE",
                s -> s.volume = 8_192)
            .then(reservedLongKeys(800))
            .then(longKeys(1_000))
            .then(s -> s.fruitlessRuns = 3),
        row("the tombstones of fewer long keys fit", "LIMITED NONE", reservedLongKeys(90)),
        row(
            "a merge takes free space only for a moment",
            "LIMITED WAIT",
            s -> {
              s.data(400).obsolete = 400;
              s.alone().isReclaiming = true;
            }),
        row(
            "writes have outrun a merge, and wait for it",
            "OUTGROWN WAIT, writes wait",
            s -> {
              s.data(400).alone().isReclaiming = true;
              s.isOutrun = true;
            }));
  }

  static Stream<Row> actions() {
    Consumer<Situation> fullOfLog =
        s -> {
          s.data(10).log = 850;
          s.alone();
        };
    Consumer<Situation> mostlyCompacted =
        LARGE_VOLUME.andThen(s -> {
          s.data(1).compacted = 50;
          s.revisions = 51;
        });
    Consumer<Situation> withGarbage =
        s -> {
          s.data(300).compacted = 100;
          s.revisions = 400;
          s.alone();
        };
    Consumer<Situation> withLargeTable =
        s -> {
          s.data(500).compacted = 200;
          s.revisions = 700;
          s.alone().removedElsewhere = 200;
        };
    Consumer<Situation> longHistory =
        s -> {
          s.data(10).history = 400;
          s.revisions = 410;
          s.alone();
        };
    return Stream.of(
        row("a tight volume gets a reserve", "LIMITED COMPACT", s -> s.data(300).free = 724),
        row("history beyond its share is compacted", "LIMITED COMPACT", longHistory),
        row(
            "a shortage that may be brief costs no history",
            "LIMITED NONE",
            longHistory.andThen(s -> s.mayBeBrief = true)),
        row(
            "a member that awaits a snapshot cannot apply a compaction",
            "LIMITED NONE",
            longHistory.andThen(s -> s.isSnapshotAwaited = true)),
        row("compacted versions are reclaimed", "LIMITED RECLAIM", withGarbage),
        row(
            "a few compacted versions are not worth the log of an absent member",
            "LIMITED NONE",
            s -> s.data(300).alone().compacted = 10),
        row("versions that were merged are no garbage", "LIMITED NONE", withGarbage)
            .then(s -> s.removed = 100),
        row("a backup keeps the compacted versions", "LIMITED NONE", withGarbage)
            .then(s -> s.pinned = 100),
        row("a backup that has ended no longer keeps versions", "LIMITED RECLAIM", withGarbage)
            .then(s -> s.pinned = 100)
            .then(s -> s.pinned = 0),
        row("a table that does not fit is not tried again", "LIMITED NONE", withLargeTable),
        row("a table is merged once it fits", "LIMITED RECLAIM", withLargeTable)
            .then(s -> s.free += 450),
        row(
            "well compressed garbage is not worth a merge",
            "LIMITED NONE",
            s -> {
              s.data(300).latest = 3_000;
              s.alone().compacted = 200;
            }),
        row(
            "garbage beside well compressed data is worth a merge",
            "LIMITED RECLAIM",
            s -> {
              s.data(200).latest = 1_800;
              s.revisions = 320;
              s.compacted = 120;
              s.alone();
            }),
        row(
            "a snapshot that holds the old files is replaced",
            "LIMITED RECLAIM",
            s -> {
              s.data(350).obsolete = 350;
              s.alone();
            }),
        row(
            "a long log keeps a member full although its data is large",
            "OUTGROWN RECLAIM, writes wait",
            s -> {
              s.data(500).log = 350;
              s.alone();
            }),
        row("a new member must not copy mostly garbage", "AMPLE MERGE", mostlyCompacted),
        row(
            "a merge cannot remove what a backup reads",
            "AMPLE NONE",
            mostlyCompacted.andThen(s -> s.pinned = 50)),
        row(
            "a small member needs a smaller snapshot",
            "AMPLE RECLAIM_FOR_MEMBER",
            LARGE_VOLUME.andThen(Situation::memberNeedsSnapshot)),
        row("puts wait while garbage is freed", "OUTGROWN RECLAIM, writes wait", fullOfLog)
            .then(s -> s.fruitlessRuns = 2),
        row("puts wait for at most three attempts", "OUTGROWN NONE", fullOfLog)
            .then(s -> s.fruitlessRuns = 3),
        row("a full member with space again takes its reserve back", "OUTGROWN COMPACT", fullOfLog)
            .then(s -> s.fruitlessRuns = 3)
            .then(s -> {
              s.free += s.log;
              s.log = 0;
            }));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a large volume accepts any log, 100000, 100, 5000, 100, " + Long.MAX_VALUE / MIB,
    "a log that fits arrives in parts, 1024, 160, 300, 100, 100",
    "a log that does not fit is replaced by a snapshot, 1024, 160, 500, 100, 0",
    "the log is replayed if no snapshot fits either, 1024, 160, 500, 700, 100",
    "a full member replays no more, 1024, 850, 500, 700, 0"
  })
  void allowance(String name, long volume, long data, long missed, long snapshot, long expected) {
    SpacePlan plan =
        Situation.planAfter(
            List.of(s -> {
              s.volume = volume;
              s.data(data).alone().reserve = Math.min(s.reserve, 64);
            }));

    Optional<MissedLog> log = Optional.of(new MissedLog(missed * MIB, snapshot * MIB));

    assertThat(plan.allowanceBytes(log, false) / MIB).isEqualTo(expected);
  }

  @Test
  void memberWithTooLongKeys_hasReleasedItsReserve_takesItBack() {
    SpacePlan plan =
        Situation.planAfter(
            List.of(longKeys(120), s -> s.isOutrun = true, s -> s.isOutrun = false));

    assertThat(plan.level().isFull()).isTrue();
    assertThat(SpacePlan.canHoldReserve(plan.measured())).isTrue();
  }

  @Test
  void allowance_whileASnapshotLacksSpace_isOnlyForTheEntriesThatFreeSpace() {
    SpacePlan plan = Situation.planAfter(List.of(hanging(10, 950)));

    assertThat(plan.allowanceBytes(Optional.empty(), false)).isZero();
    assertThat(plan.allowanceBytes(Optional.empty(), true)).isPositive();
  }

  @ParameterizedTest
  @MethodSource({"levels", "actions"})
  void plan(Row row) {
    SpacePlan plan = Situation.planAfter(row.measurements());

    assertThat(
            plan.reportedLevel()
                + " "
                + plan.action()
                + (plan.delaysWrites() ? ", writes wait" : ""))
        .isEqualTo(row.expected());
  }
}
