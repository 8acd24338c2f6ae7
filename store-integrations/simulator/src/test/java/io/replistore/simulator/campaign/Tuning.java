package io.replistore.simulator.campaign;

import io.replistore.api.StoreLimits;
import io.replistore.api.internal.Timeouts;
import io.replistore.api.maintenance.AutoCompaction;
import io.replistore.core.internal.common.memory.MemoryBudget;
import io.replistore.core.internal.frontend.StoreSettings;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.simulator.campaign.fault.LogFiller;
import io.replistore.simulator.campaign.workload.RecipeWorkload;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * The options of one seed that change no guarantee. Each is at its default or at an extreme.
 *
 * @param fillsLogMemory whether the limits allow {@link LogFiller}
 */
public record Tuning(
    int electionMillis,
    boolean leaderLeaseReads,
    int snapshotEntries,
    int snapshotLogBytes,
    int corruptionCheckMillis,
    int sessionTtlSeconds,
    boolean revokesPredecessorSessions,
    OptionalInt cacheBytes,
    boolean hasLeastMemory,
    boolean fillsLogMemory,
    AutoCompaction compaction,
    StoreLimits limits,
    Clocks clocks) {
  public static final Tuning DEFAULTS =
      new Tuning(
          1_000,
          false,
          100_000,
          256 << 20,
          3_600_000,
          15,
          false,
          OptionalInt.empty(),
          false,
          false,
          AutoCompaction.nearQuota(),
          StoreLimits.DEFAULT,
          Clocks.EXACT);

  private static final long LEAST_MEMORY_BYTES = 128L << 20;

  /** The live data of an episode fits, and a few seconds of history. */
  private static final int QUOTA_BYTES_PER_EPISODE = 60_000;

  static Tuning draw(Dice dice, int episodes) {
    boolean fillsLogMemory = dice.oneIn(60);
    AutoCompaction scheduled =
        dice.either(
            AutoCompaction.keepFor(Duration.ofSeconds(3)), AutoCompaction.keepRevisions(100));
    boolean hasTinyQuota = !fillsLogMemory && dice.oneIn(6);
    StoreLimits.Builder limits = drawLimits(dice);
    if (hasTinyQuota) {
      limits.quotaBytes((3L + episodes) * QUOTA_BYTES_PER_EPISODE);
    }
    if (fillsLogMemory) {
      LogFiller.allow(limits);
    }
    return new Tuning(
        dice.oneIn(30) ? 150 : dice.oneOf(400, 1_000, 1_000),
        dice.oneIn(3),
        // Frequent snapshots would free a full log memory before a health check times out.
        fillsLogMemory
            ? 100_000
            : dice.oneIn(40) ? 10 : dice.oneOf(40, 40, 100, 100_000, 100_000, 100_000, 100_000),
        !fillsLogMemory && dice.oneIn(30) ? 80_000 : 256 << 20,
        dice.oneIn(3) ? dice.oneOf(0, 500, 3_000, 3_000, 3_000) : 3_600_000,
        dice.oneOf(3, 3, 3, 9, 15),
        dice.oneIn(2),
        dice.either(OptionalInt.empty(), OptionalInt.of(dice.oneOf(0, 4_000))),
        fillsLogMemory || dice.oneIn(3),
        fillsLogMemory,
        dice.oneIn(5) ? new AutoCompaction.NearQuota(scheduled) : AutoCompaction.nearQuota(),
        limits.build(),
        Clocks.draw(dice));
  }

  private static StoreLimits.Builder drawLimits(Dice dice) {
    StoreLimits usual = StoreLimits.DEFAULT;
    return usual.toBuilder()
        .pageEntriesMax(dice.either(usual.pageEntriesMax(), 3))
        .pageBytesMax(dice.either(usual.pageBytesMax(), 2_000))
        .watcherBacklogEventsMax(dice.either(usual.watcherBacklogEventsMax(), 1))
        .leasesPerExpiryMax(dice.either(usual.leasesPerExpiryMax(), 1))
        .pendingRequestsMax(dice.oneIn(6) ? 8 : usual.pendingRequestsMax())
        .waitingReadsMax(dice.oneIn(6) ? 6 : usual.waitingReadsMax());
  }

  boolean checksOften() {
    return corruptionCheckMillis > 0 && corruptionCheckMillis < 10_000;
  }

  public boolean takesSnapshotsOften() {
    return snapshotEntries < DEFAULTS.snapshotEntries
        || snapshotLogBytes < DEFAULTS.snapshotLogBytes;
  }

  public boolean hasTinyQuota() {
    return limits.quotaBytes() < StoreLimits.DEFAULT.quotaBytes();
  }

  boolean compactsAutomatically() {
    return hasTinyQuota() || !compaction.equals(AutoCompaction.nearQuota());
  }

  /** Sessions with a short TTL of their own inherit the margin, so it must fit them too. */
  private Duration sessionTtl() {
    return clocks == Clocks.DRIFTING_WITH_MARGIN
        ? RecipeWorkload.TTL
        : Duration.ofSeconds(sessionTtlSeconds);
  }

  /** The workloads' own sessions keep the smallest margin, which hides no late loss. */
  private Optional<Duration> sessionSafetyMargin() {
    return clocks == Clocks.EXACT
        ? Optional.empty()
        : Optional.of(clocks.safetyMargin(sessionTtl()));
  }

  StoreSettings ofClient() {
    return new StoreSettings(
        limits,
        Timeouts.REQUEST_DEFAULT,
        sessionTtl(),
        sessionSafetyMargin(),
        MemoryBudget.onHeap(OptionalLong.empty()));
  }

  void applyTo(RaftStoreConfig.Builder config) {
    config
        .electionTimeout(Duration.ofMillis(electionMillis))
        .snapshotEntries(snapshotEntries)
        .snapshotLogBytes(snapshotLogBytes)
        .corruptionCheckInterval(Duration.ofMillis(corruptionCheckMillis))
        .sessionTtl(sessionTtl())
        .autoCompaction(compaction)
        .limits(limits);
    sessionSafetyMargin().ifPresent(config::sessionSafetyMargin);
    cacheBytes.ifPresent(config::cacheBytes);
    if (leaderLeaseReads) {
      config.leaderLeaseReads();
    }
    if (revokesPredecessorSessions) {
      config.revokesPredecessorSessions();
    }
    if (hasLeastMemory) {
      config.memoryBytes(LEAST_MEMORY_BYTES);
    }
  }
}
