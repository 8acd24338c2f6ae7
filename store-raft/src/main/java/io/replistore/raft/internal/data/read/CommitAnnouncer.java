package io.replistore.raft.internal.data.read;

import io.replistore.api.cluster.MemberId;
import io.replistore.core.threads.Tasks;
import io.replistore.core.time.Ticker;
import io.replistore.raft.internal.common.context.LeaderTracker;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.context.RaftPort;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Makes the leader notify its followers promptly that an entry is committed. Normally they only
 * learn this with the next entry or heartbeat. After the last write of a burst, that can take a
 * third of the election timeout, which delays watchers and reads on followers. So they get an early
 * heartbeat, and those that had not acknowledged the entry by then get further ones.
 */
public final class CommitAnnouncer {
  /** After this long without new entries the first announcement is made. */
  static final Duration FIRST = Duration.ofMillis(2);

  /** The delay before lagging followers are notified again; doubles each time. */
  static final Duration REPEAT_PAUSE = Duration.ofMillis(1);

  /** A follower that lags for longer learns the commit index from a regular heartbeat. */
  static final Duration REPEAT_PAUSE_MAX = Duration.ofMillis(8);

  /**
   * An entry that is applied this long after the previous one is not expected to have a successor.
   */
  static final Duration IDLE = Duration.ofMillis(10);

  private final LeaderTracker leadership;
  private final RaftPort port;
  private final Members members;
  private final Ticker ticker;
  private final Executor completer;
  private final AtomicBoolean isScheduled = new AtomicBoolean();
  private final AtomicBoolean isAnnounced = new AtomicBoolean(true);
  private volatile long proposedAtApply;
  private volatile long appliedNanos;
  private volatile boolean wasIdle;
  private volatile Announcement early = new Announcement(-1, List.of());

  /** Only used on the thread of the ticker. */
  private Ticker.Timer repeat = () -> {};

  /** A commit index that all members except those {@code behind} have been sent. */
  private record Announcement(long index, List<MemberId> behind) {}

  /** {@code completer} notifies callers of applied entries, then proposes queued commands. */
  public CommitAnnouncer(
      LeaderTracker leadership, RaftPort port, Members members, Ticker ticker, Executor completer) {
    this.leadership = leadership;
    this.port = port;
    this.members = members;
    this.ticker = ticker;
    this.completer = completer;
    appliedNanos = ticker.nanos() - IDLE.toNanos();
  }

  /** Entries were applied. Apply thread only. */
  public void onApplied() {
    if (leadership.view().isLeading()) {
      proposedAtApply = port.proposedCount();
      long now = ticker.nanos();
      wasIdle = now - appliedNanos >= IDLE.toNanos();
      appliedNanos = now;
      isAnnounced.set(false);
      if (isScheduled.compareAndSet(false, true)) {
        scheduleFirst();
      }
    }
  }

  /**
   * Announces the last applied entry because a caller on a follower is waiting for it; only once,
   * however many wait. If another entry follows immediately, it carries the commit index instead.
   */
  public void announceSoon() {
    if (!isAnnounced.getAndSet(true)) {
      Tasks.executeOrRun(completer, this::announceEarly);
    }
  }

  private void announceEarly() {
    if (isQuiet()) {
      early = new Announcement(port.committedIndex(), port.announceCommit(members.others()));
    }
  }

  /**
   * Like {@link #announceSoon}, for a write whose sender learns the commit index from the response.
   * During a stream of writes, the other members learn it from the next entry.
   */
  public void announceIfIdle() {
    if (wasIdle) {
      announceSoon();
    }
  }

  private void scheduleFirst() {
    long before = proposedAtApply;
    ticker.schedule(FIRST, () -> first(before));
  }

  private void first(long proposedBefore) {
    repeat.cancel();
    if (proposedAtApply != proposedBefore) {
      scheduleFirst(); // from this thread, so that apply need not wake it
    } else {
      isScheduled.set(false);
      Announcement sent = early;
      announceUntilAcknowledged(
          sent.index() == port.committedIndex() ? sent.behind() : members.others(), REPEAT_PAUSE);
    }
  }

  private void announceUntilAcknowledged(List<MemberId> others, Duration pause) {
    List<MemberId> behind = isQuiet() ? port.announceCommit(others) : List.of();
    if (!behind.isEmpty() && pause.compareTo(REPEAT_PAUSE_MAX) <= 0) {
      repeat =
          ticker.schedule(pause, () -> announceUntilAcknowledged(behind, pause.multipliedBy(2)));
    }
  }

  /** A newer proposal carries the commit index, and is announced itself when it is applied. */
  private boolean isQuiet() {
    return port.proposedCount() == proposedAtApply && leadership.view().isLeading();
  }
}
