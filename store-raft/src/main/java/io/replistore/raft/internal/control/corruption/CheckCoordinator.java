package io.replistore.raft.internal.control.corruption;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.duty.Duty;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.store.codec.StoreMeta;
import io.replistore.core.time.Ticker;
import io.replistore.raft.internal.common.context.LeaderTracker;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.context.Procedures;
import io.replistore.raft.internal.common.peers.KnownPeers;
import io.replistore.raft.internal.common.wire.CheckCodec;
import io.replistore.raft.internal.common.wire.CheckCodec.Result;
import io.replistore.raft.internal.common.wire.CheckCodec.Round;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/** Runs one check at a time on the leader: a round of hashes, and more to confirm a difference. */
final class CheckCoordinator {
  private static final Log log = Slf4jLog.of(CheckCoordinator.class);

  /**
   * The gap after a check, in multiples of its duration and at most the interval. It limits the
   * cost of frequent restarts and backups to 1 % of one core.
   */
  private static final int GAP_FACTOR = 9;

  /** A caller does not wait for a check that starts later than this. */
  private static final Duration WAIT_MAX = Duration.ofMinutes(1);

  private final MemberContext context;
  private final Members members;
  private final Ticker ticker;
  private final LocalState state;
  private final Standing standing;
  private final KnownPeers peers;
  private final Duty duty;
  private final LocalScans scans;
  private final CheckCalls calls;
  private final Procedures procedures;

  @GuardedBy("this")
  private @Nullable CompletableFuture<Void> requested;

  @GuardedBy("this")
  private boolean isRunning;

  @GuardedBy("this")
  private long notBeforeNanos;

  CheckCoordinator(
      MemberContext context,
      LocalState state,
      Standing standing,
      KnownPeers peers,
      Duty duty,
      LocalScans scans,
      CheckCalls calls,
      Procedures procedures) {
    this.procedures = procedures;
    this.context = context;
    this.members = context.members();
    this.ticker = context.ticker();
    this.state = state;
    this.standing = standing;
    this.peers = peers;
    this.duty = duty;
    this.scans = scans;
    this.calls = calls;
    this.notBeforeNanos = ticker.nanos();
  }

  /** Requests a check, unless one is running. Completes when it is over, or will not be soon. */
  synchronized CompletableFuture<Void> request() {
    if (requested == null) {
      requested = new CompletableFuture<>();
    }
    boolean isSoon = notBeforeNanos - ticker.nanos() <= WAIT_MAX.toNanos();
    CompletableFuture<Void> done = isSoon ? requested : CompletableFuture.completedFuture(null);
    startIfRequested();
    return done;
  }

  /** Starts a requested check once the gap after the last one is over. */
  synchronized void startIfRequested() {
    CompletableFuture<Void> done = requested;
    if (done != null && !isRunning && ticker.nanos() - notBeforeNanos >= 0) {
      procedures.start(() -> run(done));
      isRunning = true;
    }
  }

  private void run(CompletableFuture<Void> done) {
    long startNanos = ticker.nanos();
    try {
      check(context.leadership().view());
    } catch (StoreClosedException _) {
      // The members remain due, and ask the next leader.
    } catch (RuntimeException | Error e) {
      log.warn("corruption check failed; will retry store={}", members.cluster(), e);
    } finally {
      beginGap(startNanos);
      done.complete(null);
    }
  }

  private synchronized void beginGap(long startNanos) {
    long now = ticker.nanos();
    long interval = context.config().corruptionCheckInterval().toNanos();
    notBeforeNanos = now + Math.min((now - startNanos) * GAP_FACTOR, interval);
    isRunning = false;
    requested = null;
  }

  private void check(LeaderTracker.View view) {
    // After a failover the members still have the scans of the previous leader's round.
    Round round = scans.unfinished().orElseGet(() -> newRound(Set.of()));
    while (isLeadingIn(view)) {
      Result result = collect(round, view);
      if (!isLeadingIn(view)) {
        return;
      }
      Verdict verdict = Verdict.of(result);
      logResult(result, verdict);
      if (verdict.kind() != Verdict.Kind.UNCONFIRMED) {
        // A member that misses the result remains due, and asks for another check.
        for (MemberId id : everyone()) {
          var _ = calls.send(id, result);
        }
        return;
      }
      Set<MemberId> suspects = new HashSet<>(round.suspects());
      suspects.addAll(verdict.members());
      round = newRound(suspects);
    }
  }

  private Round newRound(Set<MemberId> suspects) {
    StoreMeta meta = state.store().meta();
    long id = Round.idOf(ThreadLocalRandom.current().nextLong(), isOverdueElsewhere());
    return new Round(id, meta.appliedIndex(), meta.revision(), meta.compactRevision(), suspects);
  }

  /**
   * Whether the check is overdue for a follower only, whose processes may be too short-lived for
   * the others' throttled scans. The gap between checks still limits the cost.
   */
  private boolean isOverdueElsewhere() {
    return !duty.isOverdue()
        && members.others().stream()
            .flatMap(id -> peers.get(id).report().stream())
            .anyMatch(report -> report.alarms().contains(Alarm.DATA_UNVERIFIED));
  }

  private Result collect(Round round, LeaderTracker.View view) {
    HashPoll poll =
        new HashPoll(
            ticker, procedures, id -> calls.send(id, round).thenApply(CheckCodec::decodeProgress));
    Map<MemberId, Long> hashes = poll.collect(everyone(), () -> isLeadingIn(view));
    Result result = new Result(round, Set.copyOf(members.voters()), hashes, poll.witnesses());
    return Verdict.acceptIfUnanimous(result, required());
  }

  /**
   * The members that must agree before copies count without a majority of witnesses. A learner that
   * is down delays the acceptance only if that learner is likely to matter: during a dispute, or
   * beside few voters.
   */
  private List<MemberId> required() {
    return standing.isDisputed() || members.voters().size() < 3 ? everyone() : members.voters();
  }

  private boolean isLeadingIn(LeaderTracker.View view) {
    return view.isLeading() && view.equals(context.leadership().view());
  }

  /** This member comes last, because a result may stop its receiver. */
  private List<MemberId> everyone() {
    List<MemberId> all = new ArrayList<>(members.others());
    all.add(members.self());
    return all;
  }

  private void logResult(Result result, Verdict verdict) {
    log.debug(
        "corruption check finished store={} revision={} verdict={} hashes={} skipped={}",
        members.cluster(),
        result.round().revision(),
        verdict.kind(),
        ResultHandler.describe(result),
        everyone().stream().filter(id -> !result.hashes().containsKey(id)).toList());
  }
}
