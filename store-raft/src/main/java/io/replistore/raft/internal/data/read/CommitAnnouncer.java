package io.replistore.raft.internal.data.read;

import io.replistore.api.cluster.MemberId;
import io.replistore.core.time.Ticker;
import io.replistore.raft.internal.common.context.LeaderTracker;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.context.RaftPort;
import io.replistore.raft.internal.common.wire.CommitPoint;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Makes the leader notify its followers promptly that an entry is committed. Normally the followers
 * learn the commit index only with the next entry or heartbeat. After the last write of a burst,
 * the wait can take a third of the election timeout, which delays watchers and reads on followers.
 * So each follower that lacks the commit index gets one notice.
 */
public final class CommitAnnouncer {
  /**
   * Entries that are applied closer together than this form a stream, in which each entry carries
   * the commit index of its predecessor. Any other entry is announced at once.
   */
  static final Duration PAUSE = Duration.ofMillis(2);

  private final LeaderTracker leadership;
  private final RaftPort port;
  private final Members members;
  private final Ticker ticker;
  private final AtomicBoolean isScheduled = new AtomicBoolean();
  private final AtomicLong announcedIndex = new AtomicLong();
  private volatile Applied last;
  private volatile Response lastResponse = new Response("", 0);

  /** An applied entry, with the number of proposals and the time of its application. */
  private record Applied(CommitPoint entry, long proposals, long nanos) {}

  private record Response(String member, long committedIndex) {}

  public CommitAnnouncer(LeaderTracker leadership, RaftPort port, Members members, Ticker ticker) {
    this.leadership = leadership;
    this.port = port;
    this.members = members;
    this.ticker = ticker;
    last = new Applied(new CommitPoint(0, 0), 0, ticker.nanos() - PAUSE.toNanos());
  }

  /**
   * The response to a forwarded write carries {@code commit}, so {@code member} needs no notice.
   */
  public void onResponse(String member, CommitPoint commit) {
    lastResponse = new Response(member, commit.index());
  }

  /** All entries up to {@code entry} were applied, and quick responses sent. Apply thread only. */
  public void onApplied(CommitPoint entry) {
    Applied before = last;
    if (!isLeaderOf(entry) || entry.index() == before.entry().index()) {
      return;
    }
    Applied now = new Applied(entry, port.proposedCount(), ticker.nanos());
    last = now;
    if (now.nanos() - before.nanos() >= PAUSE.toNanos()) {
      announce(entry);
    } else {
      awaitPause(now);
    }
  }

  private void awaitPause(Applied applied) {
    if (isScheduled.compareAndSet(false, true)) {
      ticker.schedule(PAUSE, () -> afterPause(applied));
    }
  }

  /** A newer proposal carries the commit index, and is announced itself once applied. */
  private void afterPause(Applied awaited) {
    isScheduled.set(false);
    Applied now = last;
    if (now.entry().index() != awaited.entry().index()) {
      awaitPause(now); // from this thread, so that apply need not wake the ticker
    } else if (port.proposedCount() == now.proposals()) {
      announce(now.entry());
    }
  }

  /** Announces a committed entry now, unless the entry was just announced. Any thread. */
  private void announce(CommitPoint entry) {
    if (isLeaderOf(entry) && announcedIndex.getAndSet(entry.index()) != entry.index()) {
      Response response = lastResponse;
      for (MemberId other : members.others()) {
        if (response.committedIndex() < entry.index() || !response.member().equals(other.name())) {
          port.announceCommit(other, entry);
        }
      }
    }
  }

  private boolean isLeaderOf(CommitPoint entry) {
    LeaderTracker.View view = leadership.view();
    return view.isLeading() && view.term() == entry.term();
  }
}
