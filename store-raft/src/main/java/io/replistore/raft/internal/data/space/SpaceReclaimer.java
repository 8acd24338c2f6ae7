package io.replistore.raft.internal.data.space;

import io.replistore.api.error.StoreClosedException;
import io.replistore.api.maintenance.AutoCompaction;
import io.replistore.core.codec.StoreSize;
import io.replistore.core.command.Command;
import io.replistore.core.command.Outcome;
import io.replistore.core.engine.request.Proposer;
import io.replistore.core.engine.request.ReadBarrier;
import io.replistore.core.engine.state.LocalState;
import io.replistore.core.storage.Table;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.common.context.MemberClock;
import io.replistore.raft.internal.data.snapshot.MemberSnapshots;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Frees disk space: compacts the history if the rule allows it, merges the files that still contain
 * compacted versions, and replaces the snapshot, whose hard links keep the old files. Any member
 * can do this, with commands that every release applies. One thread at a time.
 */
public final class SpaceReclaimer {
  private static final Logger log = LoggerFactory.getLogger(SpaceReclaimer.class);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

  private final RaftStoreConfig config;
  private final LocalState state;
  private final Proposer proposer;
  private final ReadBarrier barrier;
  private final MemberSnapshots snapshots;
  private volatile boolean closed;

  /** The compaction whose versions are in no file of the state. */
  private long mergedRevision;

  /** The free space after the last run, or the most since. */
  private long freeBytesMax = Long.MAX_VALUE;

  /** Whether a backup or a corruption check kept the last run from freeing all that it could. */
  private boolean wasPinned;

  /** Whether the last run had too little space to merge. */
  private boolean lackedSpace;

  private StoreSize sizeAtLastRun = StoreSize.EMPTY;

  public SpaceReclaimer(
      RaftStoreConfig config,
      LocalState state,
      Proposer proposer,
      ReadBarrier barrier,
      MemberSnapshots snapshots) {
    this.config = config;
    this.state = state;
    this.proposer = proposer;
    this.barrier = barrier;
    this.snapshots = snapshots;
  }

  /** A run rewrites the state, so the next one waits until it can achieve more. */
  boolean isDue(Space space) {
    freeBytesMax = Math.max(freeBytesMax, space.freeBytes());
    StoreSize size = state.store().meta().size();
    long obsolete = size.compactedBytes() - sizeAtLastRun.compactedBytes();
    long deleted = sizeAtLastRun.latestBytes() - size.latestBytes();
    boolean isUnpinned = wasPinned && state.store().pinnedBytes() == 0;
    return space.isTight()
        && (isUnpinned
            || (lackedSpace && canMerge(space))
            || space.freeBytes() < freeBytesMax / 5 * 4
            || Math.max(obsolete, deleted) > Math.max(size.liveBytes() / 4, space.intervalBytes()));
  }

  /** Blocks. Throws if a step fails, and is then still due. */
  void run(Supplier<Space> measure) {
    StoreSize size = state.store().meta().size();
    if (config.autoCompaction() instanceof AutoCompaction.NearQuota) {
      Space space = measure.get();
      space.historyToRetain(size).ifPresent(bytes -> compact(bytes, space));
    }
    long compacted = state.store().meta().compactRevision();
    if (compacted > mergedRevision || wasPinned || lackedSpace) {
      await(state.compactor().whenFinished(compacted)::isDone);
      wasPinned = state.store().pinnedBytes() > 0;
      lackedSpace = !merge(measure);
      mergedRevision = wasPinned || lackedSpace ? 0 : compacted;
    }
    replaceSnapshot(measure);
    sizeAtLastRun = size;
    freeBytesMax = measure.get().freeBytes();
  }

  /**
   * Returns whether there was enough space. Checks that for each table, because small values are in
   * two, which together exceed the live size.
   */
  private boolean merge(Supplier<Space> measure) {
    for (Table table : Table.values()) {
      if (!canMerge(measure.get())) {
        replaceSnapshot(measure);
        if (!canMerge(measure.get())) {
          return false;
        }
      }
      state.store().reclaim(table);
    }
    return true;
  }

  private boolean canMerge(Space space) {
    return space.canMerge(state.store().meta().size().liveBytes() + state.store().pinnedBytes());
  }

  private void compact(long retainedBytes, Space space) {
    long revision = state.store().read(view -> view.revisionRetaining(retainedBytes));
    if (apply(new Command.Compact(revision)) instanceof Outcome.Done) {
      log.info(
          "compacted the oldest history because disk space was short; enlarge the volume to retain more member={} compactRevision={} usedBytes={} freeBytes={}",
          config.self(),
          revision,
          space.usedBytes(),
          space.freeBytes());
    }
  }

  private void replaceSnapshot(Supplier<Space> measure) {
    await(snapshots.whenFinished()::isDone);
    // jraft takes no snapshot without a new entry.
    apply(Command.noOp());
    snapshots.startEarly(measure.get().isLow());
    await(snapshots.whenFinished()::isDone);
  }

  /** Returns once this member has applied {@code command}. */
  private Outcome apply(Command command) {
    Outcome outcome = proposer.propose(command, config.requestTimeout()).join();
    barrier.await(config.requestTimeout()).join();
    return outcome;
  }

  private void await(BooleanSupplier condition) {
    while (!closed && !condition.getAsBoolean()) {
      MemberClock.sleep(POLL_INTERVAL);
    }
    if (closed) {
      throw new StoreClosedException();
    }
  }

  void close() {
    closed = true;
  }
}
