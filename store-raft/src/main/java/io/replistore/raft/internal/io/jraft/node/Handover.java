package io.replistore.raft.internal.io.jraft.node;

import io.replistore.api.cluster.MemberId;
import io.replistore.core.time.Ticker;
import io.replistore.raft.internal.common.context.LeaderTracker;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.context.PeerCalls;
import io.replistore.raft.internal.common.leaderlease.LeaderLease;
import io.replistore.raft.internal.common.leaderlease.VoteGuard;
import io.replistore.raft.internal.common.wire.PeerCall;
import io.replistore.raft.internal.io.jraft.fitness.Successor;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Gives up leadership in two steps. The leader first stops serving reads from its lease, and
 * releases the other members from their promises not to vote, because otherwise they could not
 * elect a successor in time. Only the result of that step, a {@link Prepared}, can start an
 * election.
 */
public final class Handover {
  private final LeaderTracker leadership;
  private final Members members;
  private final PeerCalls calls;
  private final LeaderLease lease;
  private final Optional<VoteGuard> guard;
  private final Ticker ticker;
  private final Duration timeout;

  /** {@code guard} enforces this member's promises; it is empty if lease reads are disabled. */
  public Handover(MemberContext context, LeaderLease lease, Optional<VoteGuard> guard) {
    this.leadership = context.leadership();
    this.members = context.members();
    this.calls = context.calls();
    this.lease = lease;
    this.guard = guard;
    this.ticker = context.ticker();
    this.timeout = context.config().electionTimeout();
  }

  /**
   * Completes when all other members are released, or after a timeout. A member that was not
   * released votes later, when its promise has expired.
   */
  public CompletableFuture<Prepared> prepare(JRaftNode node) {
    return release().thenApply(_ -> new Prepared(node));
  }

  /** Like {@link #prepare}, but blocks until it completes. */
  public Prepared prepareAndWait(JRaftNode node) {
    await(release());
    return new Prepared(node);
  }

  /** The same for a member that has been elected in {@code term}, but may not have begun it. */
  public Prepared prepareAndWait(JRaftNode node, long term) {
    await(release(term));
    return new Prepared(node);
  }

  /**
   * The first step alone, for a leader that has not handed over. Its node will ask another member
   * to start an election while it shuts down. Blocks.
   */
  public void beforeShutdown() {
    await(release());
  }

  /** Only a leader releases, because it must not release promises made to another leader. */
  CompletableFuture<Void> release() {
    LeaderTracker.View view = leadership.view();
    return view.isLeading() ? release(view.term()) : CompletableFuture.completedFuture(null);
  }

  private CompletableFuture<Void> release(long term) {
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

  private void await(CompletableFuture<Void> prepared) {
    try {
      prepared.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException e) {
      // The others can still vote when their promises have expired.
    }
  }

  /** Releases this member from its promise to the leader of {@code term}. */
  public void onReleased(long term) {
    guard.ifPresent(promises -> promises.release(term));
  }

  /** The second step. Its methods may block on the node's lock. */
  public static final class Prepared {
    private final JRaftNode running;

    Prepared(JRaftNode running) {
      this.running = running;
    }

    /** Starts a leadership transfer to {@code id}; returns whether the transfer started. */
    public boolean transferTo(MemberId id) {
      return running.followers().canLockReplicator(id)
          && running.node().transferLeadershipTo(running.peerId(id)).isOk();
    }

    /** Like {@link #transferTo}, to the best successor among {@code voters}. */
    public boolean transferToAnyOf(List<MemberId> voters) {
      return running.node().canLock()
          && running.followers().successors(voters).stream()
              .map(Successor::id)
              .anyMatch(this::transferTo);
    }

    /** See {@link GuardedNode#startElectionAt}. */
    public void startElectionAt(MemberId id) {
      if (running.followers().canLockReplicator(id)) {
        running.node().startElectionAt(running.peerId(id));
      }
    }
  }
}
