package io.replistore.raft.internal.data.space;

import io.replistore.api.cluster.MemberId;
import io.replistore.core.internal.store.codec.StoreSize;
import io.replistore.core.internal.store.storage.Table;
import io.replistore.raft.internal.common.wire.SpaceReport;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The input of a {@link SpacePlan}, in MiB. By default, the last reclaim has left nothing to do.
 */
final class Situation {
  long volume = 1_024;
  long free;
  long reserve;
  boolean isReserveReleased;
  boolean reservesForLongKeys;
  boolean mayBeBrief;

  long revisions;
  long index;
  long keys;
  long buffers;
  long log;
  long obsolete;

  long latest;
  long history;
  long compacted;
  long pinned;

  /** The part of {@link #compacted} that earlier merges have removed from the revisions. */
  long removed;

  /** The same for the other tables, if it is more. */
  long removedElsewhere;

  /** The size of the files after the last merge. */
  long afterMerge;

  boolean isReclaiming;
  boolean isOverdue;
  boolean isOutrun;
  int fruitlessRuns;
  boolean isSnapshotAwaited;
  boolean isSnapshotTooLarge;
  ClusterSpace reports = ClusterSpace.UNKNOWN;

  /** The plan after one measurement for each of {@code changes}. */
  static SpacePlan planAfter(List<Consumer<Situation>> changes) {
    Situation situation = new Situation();
    SpacePlan plan = SpacePlan.initial(DiskQuota.NONE);
    for (Consumer<Situation> change : changes) {
      change.accept(situation);
      plan = SpacePlan.of(situation.measurement(), situation.reports, plan);
      if (plan.measured().reserve().isReleased()) {
        situation.free += situation.reserve;
        situation.reserve = 0;
        situation.isReserveReleased = true;
      }
    }
    return plan;
  }

  /** Large values, so that the index is small. */
  Situation data(long mib) {
    latest = mib;
    revisions = mib;
    afterMerge = mib;
    return this;
  }

  /** Gives the rest of the volume to this member, which holds its reserve. */
  Situation alone() {
    reserve = Math.min(volume / 16, 128);
    free = volume - used();
    return this;
  }

  /** Another program leaves {@code mib} beside the reserve. */
  Situation leftWith(long mib) {
    reserve = (used() + mib) / 15;
    free = mib;
    return this;
  }

  void memberNeedsSnapshot() {
    MemberId other = MemberId.of("b");
    SpaceReport report =
        new SpaceReport(other, SpaceReport.Level.LIMITED, false, 0, 0, bytes(50), 0, 0, true);
    reports = new ClusterSpace(List.of(other), List.of(report), Set.of());
  }

  private long used() {
    return revisions + index + log + obsolete + reserve;
  }

  private Measurement measurement() {
    StoreSize size = new StoreSize(bytes(latest), bytes(history + compacted), bytes(compacted));
    Map<Table, Long> removedBytes = new EnumMap<>(Table.class);
    for (Table table : Table.values()) {
      removedBytes.put(
          table, bytes(table == Table.REVISIONS ? removed : Math.max(removed, removedElsewhere)));
    }
    return new Measurement(
        new Space(bytes(free), bytes(used()), bytes(revisions + index + buffers), bytes(volume)),
        mayBeBrief,
        new Measurement.Reserve(bytes(reserve), isReserveReleased, reservesForLongKeys),
        new Measurement.State(
            size,
            compacted,
            Map.of(Table.REVISIONS, bytes(revisions), Table.INDEX, bytes(index)),
            bytes(keys),
            bytes(pinned),
            true),
        new Measurement.Snapshots(
            bytes(256), bytes(log), bytes(obsolete), isSnapshotAwaited, isSnapshotTooLarge),
        new Measurement.Reclaims(
            isReclaiming,
            isOverdue,
            isOutrun,
            true,
            fruitlessRuns,
            new ReclaimHistory(0, removedBytes, bytes(afterMerge))));
  }

  private static long bytes(long mib) {
    return mib << 20;
  }
}
