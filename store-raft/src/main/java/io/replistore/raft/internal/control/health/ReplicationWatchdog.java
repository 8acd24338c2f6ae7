package io.replistore.raft.internal.control.health;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.MemberReport;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.time.Ticker;
import io.replistore.raft.internal.common.context.LeaderTracker;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.context.PeerCalls;
import io.replistore.raft.internal.common.context.ReplicationControl;
import io.replistore.raft.internal.common.peers.Prober;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Detects and repairs stalled replication. jraft can lose the task that sends entries to a member,
 * and only recovers when the leader changes. Such a member still responds to the leader, but lags
 * and makes no progress. The watchdog then restarts replication to it, and if that does not help,
 * transfers leadership. It does not transfer leadership for a member that has never followed this
 * leader, or without which nothing is committed; for those it keeps restarting replication. Members
 * that are unreachable, receiving a snapshot or behind a full link are ignored.
 */
public final class ReplicationWatchdog {
  /** How often replication to a member is restarted before the leader transfers leadership. */
  static final int RESTARTS_MAX = 2;

  private static final Log log = Slf4jLog.of(ReplicationWatchdog.class);

  /**
   * After how many election timeouts without progress the replication to a member counts as
   * stalled, but not before {@link #STALL_MIN}.
   */
  private static final int STALL_ELECTION_TIMEOUTS = 10;

  private static final Duration STALL_MIN = Duration.ofSeconds(1);

  private final Members members;
  private final LeaderTracker leadership;
  private final PeerCalls calls;
  private final Prober prober;
  private final ReplicationControl control;

  private final Ticker ticker;
  private final Duration timeout;
  private final Map<MemberId, Watched> watched = new ConcurrentHashMap<>();

  /** The members that have made progress since this member became the leader. */
  private final Set<MemberId> followed = ConcurrentHashMap.newKeySet();

  /**
   * The progress of a member that is behind.
   *
   * @param index the last log entry that it had
   * @param target the last log entry of the leader when the observation began, which the member
   *     should reach
   * @param sinceNanos when the observation began
   * @param stalls how often it has made no progress for too long since then
   */
  private record Watched(long index, long target, long sinceNanos, int stalls) {}

  public ReplicationWatchdog(MemberContext context, Prober prober, ReplicationControl control) {
    this.members = context.members();
    this.leadership = context.leadership();
    this.calls = context.calls();
    this.prober = prober;
    this.control = control;
    this.ticker = context.ticker();
    this.timeout =
        Collections.max(
            List.of(
                STALL_MIN,
                context.config().electionTimeout().multipliedBy(STALL_ELECTION_TIMEOUTS)));
  }

  /** Whether replication to the member is stalled. Only the leader knows this. */
  public boolean isStalled(MemberId id) {
    Watched seen = watched.get(id);
    return seen != null && seen.stalls() > 0 && leadership.view().isLeading();
  }

  /** Checks the last reports of all members. Must be called by one thread at a time. */
  public void check() {
    if (!leadership.view().isLeading()) {
      watched.clear();
      followed.clear();
      return;
    }
    long committed = prober.self().committedIndex();
    watched.keySet().removeIf(id -> !members.contains(id));
    // Nothing is sent to these until they are readmitted.
    Set<MemberId> empty = prober.known().withoutData();
    watched.keySet().removeAll(empty);
    members.others().stream().filter(id -> !empty.contains(id)).forEach(id -> check(id, committed));
  }

  private void check(MemberId id, long committed) {
    MemberReport report =
        prober
            .known()
            .get(id)
            .report()
            .filter(reported -> reported.failure().isEmpty())
            .orElse(null);
    if (report == null || control.isSendingSnapshot(id) || calls.hasBacklog(id)) {
      watched.remove(id);
      return;
    }
    // If the quorum needs this member, commits stop, so it would never lag behind the commit index.
    long target = Math.max(committed, control.lastMissingAt(id));
    int stalls = newStall(id, report.committedIndex(), target);
    if (stalls > 0) {
      act(id, report.committedIndex(), committed, stalls);
    }
  }

  /**
   * Records that the member is at {@code index} now.
   *
   * @return the number of consecutive stalls if a new one has just been detected; otherwise 0
   */
  private int newStall(MemberId id, long index, long target) {
    Watched before = watched.get(id);
    long now = ticker.nanos();
    int stalls = 0;
    if (before != null) {
      if (index > before.index() || index >= before.target()) {
        followed.add(id);
      } else if (now - before.sinceNanos() < timeout.toNanos()) {
        return 0;
      } else {
        stalls = before.stalls() + 1;
      }
    }
    watched.put(id, new Watched(index, target, now, stalls));
    return stalls;
  }

  private void act(MemberId id, long index, long committed, int stalls) {
    // A member that has never followed this leader may have a stalled disk. A member that has all
    // committed entries is needed for the quorum, whichever member is the leader.
    boolean isLeaderAtFault = stalls > RESTARTS_MAX && followed.contains(id) && index < committed;
    boolean isRestarted = !isLeaderAtFault && control.restart(id);
    boolean isHandedOver = isLeaderAtFault && control.transfer();
    // Only INFO, because this recovers by itself.
    log.info(
        "replication to a member stalled member={} index={} committed={} times={} restarted={} handedOver={}",
        id,
        index,
        committed,
        stalls,
        isRestarted,
        isHandedOver);
  }
}
