package io.replistore.raft.internal.control.recovery;

import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.MajorityAliveException;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.common.context.MemberClock;
import io.replistore.raft.internal.common.identity.RecoveryPoint;
import io.replistore.raft.internal.common.peers.HeaderProbe;
import io.replistore.raft.internal.common.wire.ClusterId;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Applies {@code forceNewCluster} to a member that has just started. It recovers in place if it is
 * at the configured {@link RecoveryPoint} and a majority responds without data. Otherwise it keeps
 * running unchanged, since the majority may need it.
 */
public final class ForcedRecovery implements Recovery {
  private static final Log log = Slf4jLog.of(ForcedRecovery.class);

  /** How long to wait for members that are started together with this one. */
  private static final Duration START_WAIT = Duration.ofSeconds(15);

  private static final String NOT_AT_POINT =
      "it names another member or cluster ID, or the log has advanced since; remove the option";

  private final RaftStoreConfig config;
  private final RecoveryPoint point;
  private final LogReplay replay;

  private ForcedRecovery(RaftStoreConfig config, RecoveryPoint point, LogReplay replay) {
    this.replay = replay;
    this.config = config;
    this.point = point;
  }

  /** Empty unless the option names this member. */
  public static Optional<Recovery> of(LogReplay replay, RaftStoreConfig config) {
    return config
        .forceNewCluster()
        .map(RecoveryPoint::parse)
        .flatMap(point -> {
          ForcedRecovery recovery = new ForcedRecovery(config, point, replay);
          return point.member().equals(config.self().name())
              ? Optional.of(recovery)
              : recovery.ignore(NOT_AT_POINT);
        });
  }

  @Override
  public Optional<Runnable> plan(Survivor survivor) {
    Deadline deadline = survivor.context().timing().deadline(START_WAIT);
    while (isAtPoint(survivor)) {
      Survey survey = Survey.take(survivor.context(), survivor.prober(), Survey.Trigger.OPTION);
      // The log of a damaged member is not open.
      long lastIndex = survivor.isDamaged() ? point.index() : survivor.lastIndex().getAsLong();
      SurvivorCheck check =
          new SurvivorCheck(
              config.self(),
              survivor.context().members().all(),
              lastIndex,
              survivor.isDamaged(),
              survey);
      if (!check.isOpen() || deadline.isOver()) {
        try {
          check.requireLost();
          return Optional.of(() -> recover(survey));
        } catch (MajorityAliveException e) {
          return ignore(e.getMessage());
        }
      }
      MemberClock.sleep(HeaderProbe.INTERVAL);
    }
    return ignore(NOT_AT_POINT);
  }

  private boolean isAtPoint(Survivor survivor) {
    return ClusterId.text(survivor.prober().known().own().clusterId().id())
            .equals(point.clusterId())
        && survivor.lastIndex().getAsLong() <= point.index();
  }

  /** Checks again, because the end of the log may change the members. */
  private void recover(Survey survey) {
    try {
      ForceNewCluster.forceNewCluster(replay, config, survey, point.index())
          .ifPresentOrElse(
              summary ->
                  log.warn(
                      "forceNewCluster: bootstrapped a new cluster from this member's data: {} store={} member={}",
                      String.join("; ", summary.findings()),
                      config.clusterName(),
                      config.self()),
              () -> ignore(NOT_AT_POINT));
    } catch (MajorityAliveException e) {
      ignore(e.getMessage());
    } catch (CorruptionException e) {
      // Reopening finds the same damage, and repairs or reports it.
      ignore("the data directory is damaged: " + e.finding());
    }
  }

  private <T> Optional<T> ignore(@Nullable String reason) {
    log.warn(
        "forceNewCluster={} is ignored: {} store={} member={}",
        point,
        reason,
        config.clusterName(),
        config.self());
    return Optional.empty();
  }
}
