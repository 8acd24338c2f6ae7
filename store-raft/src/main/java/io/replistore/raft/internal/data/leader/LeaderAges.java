package io.replistore.raft.internal.data.leader;

import io.replistore.api.cluster.MemberId;
import io.replistore.core.internal.common.time.Backoff;
import io.replistore.core.internal.common.time.RevisionAges;
import io.replistore.raft.internal.common.context.LeaderTracker;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.wire.PeerCall;

/**
 * Fetches the ages of revisions from each leader that this member follows. Without the ages, a
 * cluster whose members are replaced by empty members more often than {@code keepFor} would never
 * compact.
 */
public final class LeaderAges implements AutoCloseable {
  private final MemberContext context;
  private final RevisionAges ages;
  private volatile boolean closed;

  private LeaderAges(MemberContext context, RevisionAges ages) {
    this.context = context;
    this.ages = ages;
  }

  public static LeaderAges start(MemberContext context, RevisionAges ages) {
    LeaderAges started = new LeaderAges(context, ages);
    Runnable _ = context.leadership().addListener(started::onLeadership);
    started.onLeadership(context.leadership().view());
    return started;
  }

  private void onLeadership(LeaderTracker.View view) {
    MemberId leader = view.leader();
    if (leader != null && !leader.equals(context.members().self())) {
      fetchLater(leader, view, new Backoff());
    }
  }

  private void fetchLater(MemberId leader, LeaderTracker.View view, Backoff delay) {
    if (!closed && view.equals(context.leadership().view())) {
      context
          .ticker()
          .schedule(
              delay.next(),
              () -> context.timing().retries().soon(() -> fetch(leader, view, delay)));
    }
  }

  /** Retries until the leader responds. */
  private void fetch(MemberId leader, LeaderTracker.View view, Backoff delay) {
    if (closed) {
      return;
    }
    var _ =
        context
            .calls()
            .call(
                leader,
                PeerCall.REVISION_AGES,
                PeerCall.Empty.VALUE,
                context.config().requestTimeout())
            .whenComplete((response, failure) -> {
              if (failure == null) {
                ages.merge(response);
              } else {
                fetchLater(leader, view, delay);
              }
            });
  }

  @Override
  public void close() {
    closed = true;
  }
}
