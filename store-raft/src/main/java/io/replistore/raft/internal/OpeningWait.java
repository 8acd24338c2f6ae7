package io.replistore.raft.internal;

import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.common.lifecycle.Lifecycle;
import io.replistore.raft.internal.common.peers.LeaderSearch;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Keeps a member that has just opened from its application until its replica is current. Watches,
 * views and serializable reads take the replica for the present. A failure of the member ends the
 * wait, and is reported by its requests and its health.
 */
final class OpeningWait {
  private static final Log log = Slf4jLog.of(RaftMember.class);

  /** Enough for a failover, and short enough for a program that opens its members in turn. */
  private static final Duration SEARCH_TIME = Duration.ofSeconds(1);

  private static final Duration SEARCH_INTERVAL = Duration.ofMillis(50);
  private static final Duration POLL = Duration.ofMillis(5);

  private final RaftStoreConfig config;
  private final MemberStore member;
  private final Lifecycle lifecycle;

  OpeningWait(RaftStoreConfig config, MemberStore member, Lifecycle lifecycle) {
    this.config = config;
    this.member = member;
    this.lifecycle = lifecycle;
  }

  /** Replays the member's own log, and then catches up with the leader if there is one. */
  void run() throws InterruptedException {
    while (member.assembly().node().isReplaying() && lifecycle.isActive()) {
      sleep(POLL);
    }
    Duration limit = config.catchUpTimeout();
    Deadline deadline = Deadline.inRealTime(limit);
    if (!limit.isZero() && findsLeader(deadline) && !catchesUp(deadline) && mayCatchUp()) {
      log.warn(
          "opened without catching up: until this member has caught up, its views, configurations and serializable reads show old data, and its watches report old writes as new ones; add the member if the cluster lacks it, or raise catchUpTimeout store={} member={} catchUpTimeout={}",
          config.clusterName(),
          config.self(),
          limit);
    }
  }

  private boolean findsLeader(Deadline overall) throws InterruptedException {
    Deadline deadline = earlierOf(Deadline.inRealTime(SEARCH_TIME), overall);
    while (!deadline.isOver() && mayCatchUp()) {
      // A silent address must not keep the search from asking the other ones again.
      Deadline pass = earlierOf(Deadline.inRealTime(SEARCH_INTERVAL), deadline);
      LeaderSearch.Result result =
          await(member.assembly().leaderSearch().run(deadline.left()), pass)
              .orElse(LeaderSearch.Result.UNDECIDED);
      if (result == LeaderSearch.Result.LEADER) {
        return true;
      }
      if (result == LeaderSearch.Result.NO_CLUSTER && !deadline.isOver()) {
        return false;
      }
      sleep(pass.left());
    }
    if (mayCatchUp()) {
      log.info(
          "no peer has reported a leader in time; this member may show old data until it has one store={} member={}",
          config.clusterName(),
          config.self());
    }
    return false;
  }

  private static Deadline earlierOf(Deadline one, Deadline other) {
    return Deadline.ORDER.compare(one, other) < 0 ? one : other;
  }

  private boolean catchesUp(Deadline deadline) throws InterruptedException {
    while (!deadline.isOver() && mayCatchUp()) {
      // A repaired member accepts requests only once its supervisor has seen it catch up.
      if (lifecycle.availability().rejection() == null
          && await(member.catchUp().thenApply(done -> true), deadline).isPresent()) {
        return true;
      }
      sleep(POLL);
    }
    return false;
  }

  private boolean mayCatchUp() {
    return switch (lifecycle.state()) {
      case DISK_FULL, STOPPED, CLOSED -> false;
      default -> true;
    };
  }

  /** Empty if {@code future} fails, or does not complete in time. */
  private static <T> Optional<T> await(CompletableFuture<T> future, Deadline deadline)
      throws InterruptedException {
    try {
      return Optional.of(future.get(deadline.leftNanos(), TimeUnit.NANOSECONDS));
    } catch (ExecutionException | TimeoutException e) {
      return Optional.empty();
    }
  }

  private static void sleep(Duration pause) throws InterruptedException {
    TimeUnit.NANOSECONDS.sleep(pause.toNanos());
  }
}
