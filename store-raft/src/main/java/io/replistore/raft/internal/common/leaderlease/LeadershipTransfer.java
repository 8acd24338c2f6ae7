package io.replistore.raft.internal.common.leaderlease;

import io.replistore.core.time.Ticker;
import io.replistore.raft.internal.common.context.LeaderTracker;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.context.PeerCalls;
import io.replistore.raft.internal.common.wire.PeerCall;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Prepares the leader for a leadership transfer. It first stops serving reads from its lease, and
 * then releases the other members from their promises not to vote, because otherwise they could not
 * elect the new leader in time.
 */
public final class LeadershipTransfer {
  private final LeaderTracker leadership;
  private final Members members;
  private final PeerCalls calls;
  private final LeaderLease lease;
  private final Optional<VoteGuard> guard;
  private final Ticker ticker;
  private final Duration timeout;

  /** {@code guard} enforces this member's promises; it is empty if lease reads are disabled. */
  public LeadershipTransfer(MemberContext context, LeaderLease lease, Optional<VoteGuard> guard) {
    this.leadership = context.leadership();
    this.members = context.members();
    this.calls = context.calls();
    this.lease = lease;
    this.guard = guard;
    this.ticker = context.ticker();
    this.timeout = context.config().electionTimeout();
  }

  /**
   * Prepares a transfer. Completes when all other members are released, or after a timeout. A
   * member that was not released votes later, when its promise has expired. Does nothing unless
   * this member is the leader, because it must not release promises made to another leader.
   */
  public CompletableFuture<Void> prepare() {
    LeaderTracker.View view = leadership.view();
    return view.isLeading() ? prepare(view.term()) : CompletableFuture.completedFuture(null);
  }

  private CompletableFuture<Void> prepare(long term) {
    if (guard.isEmpty()) {
      return CompletableFuture.completedFuture(null);
    }
    lease.abandonThrough(term);
    onReleased(term);

    List<CompletableFuture<Void>> reported =
        members.others().stream()
            .map(member -> calls.call(member, PeerCall.RELEASE, term, timeout))
            .map(response -> response.<Void>handle((done, failure) -> null))
            .toList();
    CompletableFuture<Void> all =
        CompletableFuture.allOf(reported.toArray(CompletableFuture[]::new));
    Ticker.Timer timer = ticker.schedule(timeout, () -> all.complete(null));
    return all.whenComplete((done, failure) -> timer.cancel());
  }

  /** Like {@link #prepare}, but blocks until it completes. */
  public void prepareAndWait() {
    await(prepare());
  }

  /** The same for a member that has been elected in {@code term}, but may not have begun it. */
  public void prepareAndWait(long term) {
    await(prepare(term));
  }

  private void await(CompletableFuture<Void> prepared) {
    try {
      prepared.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException e) {
      // The others can still vote when their promises have expired.
      return;
    }
  }

  /** Releases this member from its promise to the leader of {@code term}. */
  public void onReleased(long term) {
    guard.ifPresent(promises -> promises.release(term));
  }
}
