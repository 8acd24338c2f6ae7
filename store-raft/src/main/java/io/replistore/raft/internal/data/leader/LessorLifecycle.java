package io.replistore.raft.internal.data.leader;

import io.replistore.api.Term;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.core.internal.common.memory.MemoryBudget;
import io.replistore.core.internal.common.util.Futures;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.engine.request.LeaseAuthority;
import io.replistore.core.internal.engine.request.LessorAuthority;
import io.replistore.core.internal.engine.state.LessorListener;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.store.apply.LeaseListener;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.lease.EntryClock;
import io.replistore.core.internal.store.lease.LeaseProposals;
import io.replistore.core.internal.store.lease.Lessor;
import io.replistore.core.internal.store.lease.LessorOptions;
import io.replistore.core.time.Ticker;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.common.context.LeaderTracker;
import io.replistore.raft.internal.common.context.NotLeaderSignal;
import io.replistore.raft.internal.data.propose.RaftProposer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Promotes the {@link Lessor} while this member is the leader, and demotes it otherwise. The
 * lessor's proposals are bound to the leader's term: they are appended in that term or not at all,
 * so a former leader cannot expire a lease.
 */
public final class LessorLifecycle implements AutoCloseable {
  /**
   * How much each tracked lease is extended after a failover: about the time in which no leader
   * could renew the lease.
   */
  private final Duration extension;

  private final Duration proposalTimeout;
  private final Lessor lessor;

  /** The last term in which this member led. */
  private volatile long ledTerm;

  /** Creates a lessor that is not in charge yet. */
  public LessorLifecycle(Ticker ticker, RaftStoreConfig config) {
    LessorOptions options =
        LessorOptions.DEFAULT
            .withExpireIdsMax(config.limits().leasesPerExpiryMax())
            .withClock(
                LessorOptions.DEFAULT.clockInterval(),
                MemoryBudget.ofMember(config.memoryBytes()).renewedLeases());
    this.extension = config.electionTimeout().multipliedBy(2);
    this.proposalTimeout = options.proposalTimeout();
    this.lessor = new Lessor(ticker, command -> reject(), options);
  }

  /**
   * Starts following {@code leadership}. Must be called before the Raft node starts.
   *
   * @return demotes the lessor, after which this object can follow another node
   */
  public Runnable follow(LocalState state, LeaderTracker leadership, RaftProposer proposer) {
    Runnable unfollowLeader =
        leadership.addListener(view -> {
          if (view.isLeading()) {
            promote(state, new TermProposals(proposer, view.term(), proposalTimeout));
          } else {
            lessor.demote();
          }
        });
    return () -> {
      unfollowLeader.run();
      lessor.demote();
    };
  }

  /**
   * After an aborted leadership transfer, earlier checkpoints and expirations of the same term may
   * still commit. All leases then count as checkpointed, so that each renewal waits for a write
   * behind them.
   */
  private void promote(LocalState state, TermProposals proposals) {
    boolean isResumed = ledTerm == proposals.term();
    ledTerm = proposals.term();
    try {
      lessor.promote(
          action ->
              LessorListener.forEachTracked(
                  state, lease -> action.accept(isResumed ? lease.checkpointed() : lease)),
          extension,
          LessorListener.clockOf(state, proposals.term(), Lessor.COMMIT_WAIT_MAX),
          proposals);
    } catch (StoreException e) {
      state.fail(e);
    }
  }

  /** Supplies the time of each log entry that this member appends as the leader. */
  public EntryClock entryClock() {
    return lessor.entryClock();
  }

  /** Serves lease requests from the lessor; fails while the lessor is demoted. */
  public LeaseAuthority authority(LocalState state, LeaderTracker leadership, Executor reader) {
    return new LessorAuthority(state, lessor, () -> new Term(leadership.view().term()), reader);
  }

  /** Notifies the lessor of applied lease changes. */
  public LeaseListener listener() {
    return new LessorListener(lessor);
  }

  @Override
  public void close() {
    lessor.close();
  }

  /** Proposes as the leader of one term. */
  record TermProposals(RaftProposer proposer, long term, Duration timeout)
      implements LeaseProposals {
    /** A leader change is routine, so the lessor gets a regular store exception. */
    @Override
    public CompletableFuture<?> propose(Command command) {
      CompletableFuture<Outcome> outcome = proposer.proposeInTerm(command, term, timeout);
      return outcome.exceptionallyCompose(
          error -> Futures.cause(error) instanceof NotLeaderSignal ? reject() : outcome);
    }
  }

  private static CompletableFuture<Outcome> reject() {
    return CompletableFuture.failedFuture(
        new UnavailableException("this member is not the leader"));
  }
}
