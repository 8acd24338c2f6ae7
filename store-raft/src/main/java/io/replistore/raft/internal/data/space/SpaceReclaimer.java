package io.replistore.raft.internal.data.space;

import io.replistore.api.error.StoreClosedException;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.engine.request.Proposal;
import io.replistore.core.internal.engine.request.Proposer;
import io.replistore.core.internal.engine.request.ReadBarrier;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.store.codec.StoreMeta;
import io.replistore.core.internal.store.codec.StoreSize;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.storage.Table;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.common.context.MemberClock;
import io.replistore.raft.internal.data.snapshot.MemberSnapshots;
import io.replistore.raft.internal.io.jraft.Volume;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Frees disk space: merges the files that still contain compacted versions, and replaces the
 * snapshot, whose hard links keep the old files. Any member can do this, with commands that every
 * release applies. One thread at a time.
 */
public final class SpaceReclaimer {

  private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

  /** A member that has rejected a snapshot waits up to 16 s before it tries the next one. */
  private static final Duration SNAPSHOT_INTERVAL = Duration.ofSeconds(10);

  private final RaftStoreConfig config;
  private final Volume volume;
  private final LocalState state;
  private final Proposer proposer;
  private final ReadBarrier barrier;
  private final MemberSnapshots snapshots;
  private volatile boolean closed;

  /**
   * The {@link StoreSize#writtenBytes} at which writes have used the space that the running merge
   * leaves.
   */
  private volatile long writtenBytesMax = Space.UNLIMITED;

  private volatile ReclaimHistory history = ReclaimHistory.NONE;

  /** Until then, no further snapshot is taken for another member. */
  private volatile Deadline nextSnapshot;

  public SpaceReclaimer(
      RaftStoreConfig config,
      Volume volume,
      LocalState state,
      Proposer proposer,
      ReadBarrier barrier,
      MemberSnapshots snapshots) {
    this.config = config;
    this.volume = volume;
    this.state = state;
    this.proposer = proposer;
    this.barrier = barrier;
    this.snapshots = snapshots;
    nextSnapshot = Deadline.after(Duration.ZERO, state.ticker());
  }

  ReclaimHistory history() {
    return history;
  }

  /** The member's data. Its tables are measured only if {@code withTables}. */
  Measurement.State measureState(boolean withTables) {
    Map<Table, Long> tables = new EnumMap<>(Table.class);
    if (withTables) {
      Stream.of(Table.values()).forEach(table -> tables.put(table, volume.tableBytes(table)));
    }
    StoreMeta meta = state.store().meta();
    return new Measurement.State(
        meta.size(),
        meta.compactRevision(),
        tables,
        withTables ? volume.keyBytes(Table.INDEX) : 0,
        state.store().pinnedBytes(),
        state.reclaimsHistory());
  }

  boolean mayRunForMember() {
    return nextSnapshot.isOver();
  }

  /**
   * Like {@link #run}, and truncates the log, so that a member that is behind gets the new
   * snapshot.
   */
  void runForMember(Supplier<Space> measure) {
    try {
      run(measure, true);
    } finally {
      snapshots.truncateLog();
      nextSnapshot = Deadline.after(SNAPSHOT_INTERVAL, state.ticker());
    }
  }

  /** Blocks. Throws if a step fails, and is then still due. */
  void run(Supplier<Space> measure) {
    run(measure, false);
  }

  private void run(Supplier<Space> measure, boolean isForMember) {
    merge(measure);
    replaceSnapshotIf(
        () -> isForMember || isSnapshotUseful(measure.get()),
        () -> isForMember || measure.get().isLow());
  }

  /** Removes the compacted versions from the state's files, but not from the snapshot. Blocks. */
  void merge(Supplier<Space> measure) {
    StoreMeta meta = state.store().meta();
    long compacted = meta.compactRevision();
    if (compacted > history.mergedRevision()) {
      await(state.compactor().whenFinished(compacted)::isDone);
      long pinned = state.store().pinnedBytes();
      List<Table> merged = mergeTables(meta.size(), measure);
      history = history.withMerge(meta, pinned, merged, measure.get().stateBytes());
      snapshots.onMerged();
    }
  }

  /**
   * Checks the space for each table, because small values are in two, which together exceed the
   * live size. Returns the tables that did fit.
   */
  private List<Table> mergeTables(StoreSize removed, Supplier<Space> measure) {
    List<Table> merged = new ArrayList<>();
    state.store().flush();
    for (Table table : Table.values()) {
      requireOpen();
      replaceSnapshotIf(() -> snapshotPreventsMerge(table, removed, measure.get()), () -> true);
      Space space = measure.get();
      if (canMerge(table, removed, space)) {
        mergeBesideWrites(table, space.freeBytes() - mergedBytes(table, removed));
        merged.add(table);
      }
    }
    return merged;
  }

  /** A write takes up to 3x its size: once in the log, and a small value twice in the state. */
  private void mergeBesideWrites(Table table, long spareBytes) {
    writtenBytesMax = state.store().meta().size().writtenBytes() + spareBytes / 3;
    try {
      state.store().reclaim(table);
    } finally {
      writtenBytesMax = Space.UNLIMITED;
    }
  }

  /** Whether more puts would take the space that the running merge needs. Any thread. */
  boolean isOutrun() {
    return state.store().meta().size().writtenBytes() > writtenBytesMax;
  }

  private boolean snapshotPreventsMerge(Table table, StoreSize removed, Space space) {
    return !canMerge(table, removed, space)
        && canMerge(table, removed, space.without(volume.obsoleteBytes()));
  }

  private boolean canMerge(Table table, StoreSize removed, Space space) {
    return space.canMerge(mergedBytes(table, removed));
  }

  private long mergedBytes(Table table, StoreSize removed) {
    return measureState(true).mergedBytes(table, removed);
  }

  private boolean isSnapshotUseful(Space space) {
    long obsolete = volume.obsoleteBytes();
    long missing = space.reclaimGainMin() - obsolete;
    return missing < 0
        || (!space.fitsReserve() && space.without(obsolete).fitsReserve())
        || volume.logEntriesExceed(missing);
  }

  /**
   * Evaluates both conditions after the waits, because another snapshot may have freed the space
   * meanwhile. A second one would only truncate the log that an absent member needs.
   */
  private void replaceSnapshotIf(BooleanSupplier isNeeded, BooleanSupplier isUrgent) {
    if (!isNeeded.getAsBoolean()) {
      return;
    }
    await(snapshots.whenFinished()::isDone);
    try {
      // jraft takes no snapshot without a new entry.
      proposer.propose(new Proposal(Command.noOp(), config.requestTimeout())).join();
      barrier.await(config.requestTimeout()).join();
    } finally {
      // Also without a quorum, which may be missing only for lack of space.
      await(snapshots.whenFinished()::isDone);
      if (isNeeded.getAsBoolean()) {
        snapshots.startEarly(isUrgent.getAsBoolean());
        await(snapshots.whenFinished()::isDone);
      }
    }
  }

  private void await(BooleanSupplier condition) {
    while (!closed && !condition.getAsBoolean()) {
      MemberClock.sleep(POLL_INTERVAL);
    }
    requireOpen();
  }

  private void requireOpen() {
    if (closed) {
      throw new StoreClosedException();
    }
  }

  void close() {
    closed = true;
  }
}
