package io.replistore.raft.internal.leader;

import io.replistore.api.Term;
import io.replistore.api.error.UnavailableException;
import io.replistore.core.apply.LeaseListener;
import io.replistore.core.command.Command;
import io.replistore.core.command.Command.GrantedLease;
import io.replistore.core.command.Outcome;
import io.replistore.core.engine.request.LeaseAuthority;
import io.replistore.core.engine.request.LessorAuthority;
import io.replistore.core.engine.state.LessorListener;
import io.replistore.core.engine.state.LocalState;
import io.replistore.core.lease.LeaseProposals;
import io.replistore.core.lease.Lessor;
import io.replistore.core.lease.LessorOptions;
import io.replistore.core.time.Ticker;
import io.replistore.core.util.Futures;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.context.LeaderTracker;
import io.replistore.raft.internal.context.NotLeaderSignal;
import io.replistore.raft.internal.propose.RaftProposer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Runs the lease clock only while this member is the leader. Its proposals are bound to the
 * leader's term: they are appended in that term or not at all, so a former leader cannot expire a
 * lease.
 */
public final class LeaseClockSwitch implements AutoCloseable {
  /**
   * How much each lease is extended after a failover: about the time in which no leader could renew
   * it.
   */
  private final Duration extension;

  private final Duration proposalTimeout;
  private final Lessor lessor;

  /** Creates a clock that does not run yet. */
  public LeaseClockSwitch(Ticker ticker, RaftStoreConfig config) {
    LessorOptions options =
        LessorOptions.DEFAULT.withExpireIdsMax(config.limits().leasesPerExpiryMax());
    this.extension = config.electionTimeout().multipliedBy(2);
    this.proposalTimeout = options.proposalTimeout();
    this.lessor = new Lessor(ticker, new NoProposals(), options);
  }

  /**
   * Starts following {@code leadership}. Must be called before the Raft node starts.
   *
   * @return stops the clock, after which it can follow another node
   */
  public Runnable follow(LocalState state, LeaderTracker leadership, RaftProposer proposer) {
    Runnable remove =
        leadership.addListener(
            view -> {
              if (view.isLeading()) {
                lessor.promote(
                    LessorListener.leaseStates(state),
                    extension,
                    new TermProposals(proposer, view.term(), proposalTimeout));
              } else {
                lessor.demote();
              }
            });
    return () -> {
      remove.run();
      lessor.demote();
    };
  }

  /** Serves lease requests from the clock; fails while it is stopped. */
  public LeaseAuthority authority(LocalState state, LeaderTracker leadership) {
    return new LessorAuthority(state, lessor, () -> new Term(leadership.view().term()));
  }

  /** Notifies the clock of applied lease changes. */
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
    @Override
    public CompletableFuture<?> expire(List<GrantedLease> leases) {
      return propose(new Command.LeaseExpire(leases));
    }

    @Override
    public CompletableFuture<?> checkpoint(List<Command.Remaining> entries) {
      return propose(new Command.LeaseCheckpoint(entries));
    }

    /** A leader change is routine, so the clock gets a regular store exception for it. */
    private CompletableFuture<?> propose(Command command) {
      CompletableFuture<Outcome> outcome = proposer.proposeInTerm(command, term, timeout);
      return outcome.exceptionallyCompose(
          error -> Futures.cause(error) instanceof NotLeaderSignal ? reject() : outcome);
    }
  }

  /** Used until this member first becomes the leader. */
  private static final class NoProposals implements LeaseProposals {
    @Override
    public CompletableFuture<?> expire(List<GrantedLease> leases) {
      return reject();
    }

    @Override
    public CompletableFuture<?> checkpoint(List<Command.Remaining> entries) {
      return reject();
    }
  }

  private static CompletableFuture<Outcome> reject() {
    return CompletableFuture.failedFuture(
        new UnavailableException("this member is not the leader"));
  }
}
