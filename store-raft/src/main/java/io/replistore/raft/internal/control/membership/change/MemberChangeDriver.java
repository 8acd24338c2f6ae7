package io.replistore.raft.internal.control.membership.change;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.time.Backoff;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.members.ClusterVersion;
import io.replistore.core.internal.store.members.Incarnation;
import io.replistore.core.internal.store.members.MemberChange;
import io.replistore.core.internal.store.members.MemberChange.AddLearner;
import io.replistore.core.internal.store.members.MemberChange.Bootstrap;
import io.replistore.core.internal.store.members.MemberChange.Demote;
import io.replistore.core.internal.store.members.MemberChange.Forget;
import io.replistore.core.internal.store.members.MemberChange.Hold;
import io.replistore.core.internal.store.members.MemberChange.Move;
import io.replistore.core.internal.store.members.MemberChange.Promote;
import io.replistore.core.internal.store.members.MemberChange.Relocate;
import io.replistore.core.internal.store.members.MemberChange.Remove;
import io.replistore.core.internal.store.members.MemberChange.Renew;
import io.replistore.core.internal.store.members.MemberEntry;
import io.replistore.core.internal.store.members.MemberTable;
import io.replistore.core.internal.store.members.MemberTable.Pending;
import io.replistore.raft.internal.common.context.LeaderTracker;
import io.replistore.raft.internal.common.context.LogConfiguration;
import io.replistore.raft.internal.common.context.LogConfiguration.Content;
import io.replistore.raft.internal.common.context.LogConfiguration.Result;
import io.replistore.raft.internal.common.context.MemberClock;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.context.Procedures;
import io.replistore.raft.internal.common.context.Retries;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Completes the pending membership change while this member is the leader. It compares the member
 * table with the Raft configuration, takes the next step, and compares again. So it can also
 * complete a change that a previous leader started.
 *
 * <pre>
 * add      add the learner; settle
 * promote  remove the learner, add the voter; settle. If it does not catch up: add the learner;
 *            undo
 * renew    remove the old incarnation, add the new one as a learner; settle
 * remove   transfer leadership if it is this member; remove it; settle. Forget is the same
 * demote   transfer leadership if it is this member; remove the voter, add the learner; settle
 * </pre>
 *
 * <p>Promotion takes two steps because jraft does not count the acknowledgements of a node that was
 * a learner when replication to it began. Between the two steps the node is not in the
 * configuration, and waits.
 */
public final class MemberChangeDriver {
  private static final Log log = Slf4jLog.of(MemberChangeDriver.class);
  private static final Duration PROPOSAL_TIMEOUT = Duration.ofSeconds(5);
  private static final int TRANSFERS_MAX = 3;

  private final Members members;
  private final LeaderTracker leadership;
  private final LogConfiguration configuration;
  private final TermProposer proposer;
  private final BooleanSupplier transfer;
  private final LongSupplier clusterId;
  private final Function<MemberTable, ClusterVersion> allowedVersion;
  private final Procedures thread;
  private final MemberClock clock;

  /** Complete while a run is queued that has not yet read the table. */
  private volatile CompletableFuture<Void> woken = new CompletableFuture<>();

  /** The number of failed leadership transfers for the current change. Only used during a run. */
  private int transfers;

  /** Proposes a command that may only be appended to the log in {@code term}. */
  @FunctionalInterface
  public interface TermProposer {
    CompletableFuture<Outcome> propose(Command command, long term, Duration timeout);
  }

  /** A step has failed or must wait, so the driver compares again later. */
  private static final class Retry extends Exception {
    private static final long serialVersionUID = 1L;
  }

  /**
   * A driver that does nothing until it is woken.
   *
   * @param thread must run one procedure at a time
   * @param proposer commits changes to the member table
   * @param transfer starts a leadership transfer to another voter; returns whether it started
   * @param clusterId the cluster ID to assign to a table that has none
   * @param allowedVersion the version that this table may be given now
   */
  public MemberChangeDriver(
      MemberContext context,
      Procedures thread,
      LogConfiguration configuration,
      TermProposer proposer,
      BooleanSupplier transfer,
      LongSupplier clusterId,
      Function<MemberTable, ClusterVersion> allowedVersion) {
    this.members = context.members();
    this.leadership = context.leadership();
    this.clock = context.timing();
    this.thread = thread;
    this.configuration = configuration;
    this.proposer = proposer;
    this.transfer = transfer;
    this.clusterId = clusterId;
    this.allowedVersion = allowedVersion;
  }

  /** The table or the leader has changed. On the leader, starts a run on another thread. */
  public void wake() {
    if (leadership.view().isLeading() && woken.complete(null)) {
      thread.start(this::run);
    }
  }

  /** Whether {@code table} is to get a newer version now. An empty one always is. */
  public boolean mayRaiseVersion(MemberTable table) {
    return table.version().isBefore(allowedVersion.apply(table));
  }

  /** Retries until there is nothing to do, or the next run is queued. */
  private void run() {
    woken = new CompletableFuture<>();
    Backoff backoff = Retries.backoff();
    while (!tryStep()) {
      if (thread.await(woken, clock.deadline(backoff.next()))) {
        return;
      }
    }
  }

  private boolean tryStep() {
    try {
      step();
      return true;
    } catch (Retry | StoreClosedException _) {
      return false; // After a close, the next wait ends the run.
    } catch (RuntimeException | Error e) {
      log.warn("membership change failed and will be retried member={}", members.self(), e);
      return false;
    }
  }

  private void step() throws Retry {
    LeaderTracker.View view = leadership.view();
    MemberTable table = members.table();
    if (!view.isLeading()) {
      return;
    }
    if (mayRaiseVersion(table)) {
      // First, because a pending change may wait for a member that is down.
      bootstrap(table, view.term());
    } else if (table.pending().isPresent()) {
      complete(table.pending().get(), view.term());
    } else {
      transfers = 0;
    }
  }

  /** Bootstraps the cluster, or raises its version. For old data, that is the whole migration. */
  private void bootstrap(MemberTable table, long term) throws Retry {
    List<MemberEntry> initial = table.isEmpty() ? members.founders() : table.members();
    if (initial.stream().anyMatch(member -> member.address().isEmpty())) {
      throw new Retry();
    }
    if (!initial.isEmpty()) {
      MemberChange change =
          new Bootstrap(initial, clusterId.getAsLong(), allowedVersion.apply(table));
      propose(new Command.BeginMemberChange(ChangeNumbers.ofLeader(), change), term);
    }
  }

  private void complete(Pending pending, long term) throws Retry {
    Content content = configuration.content().orElseThrow(Retry::new);
    MemberChange change = pending.change();
    MemberId id = change.member();
    boolean isDone = true;
    switch (change) {
      case AddLearner add -> addLearner(new Incarnation(id, add.incarnation()), content);
      case Renew renew -> renew(new Incarnation(id, renew.incarnation()), content);
      case Promote _ -> isDone = promote(members.incarnation(id), content);
      case Demote _ -> demote(members.incarnation(id), content);
      case Remove _, Forget _ -> remove(id, content);
      case Bootstrap _, Hold _, Move _, Relocate _ ->
          throw new IllegalStateException("this kind of change cannot be pending: " + change);
    }
    propose(new Command.SettleMemberChange(pending.number(), isDone), term);
  }

  private void addLearner(Incarnation member, Content content) throws Retry {
    if (!content.learners().contains(member)) {
      commit(configuration.addLearner(member));
    }
  }

  /** Removes the old incarnation first. The leader has checked that no quorum needs its vote. */
  private void renew(Incarnation member, Content content) throws Retry {
    Optional<Incarnation> voter = content.voter(member.id());
    Optional<Incarnation> old = content.learner(member.id()).filter(one -> !one.equals(member));
    if (voter.isPresent()) {
      commit(configuration.removeVoter(voter.get()));
    } else if (old.isPresent()) {
      commit(configuration.removeLearner(old.get()));
    }
    addLearner(member, content);
  }

  /** Returns false if the member did not catch up, and is a learner again. */
  private boolean promote(Incarnation member, Content content) throws Retry {
    if (content.voters().contains(member)) {
      return true;
    }
    if (content.learners().contains(member)) {
      commit(configuration.removeLearner(member));
    }
    CompletableFuture<Result> added = configuration.addVoter(member);
    if (thread.await(added) == Result.NOT_CAUGHT_UP) {
      log.warn("learner did not catch up and was not promoted member={}", member);
      commit(configuration.addLearner(member));
      return false;
    }
    commit(added);
    return true;
  }

  private void demote(Incarnation member, Content content) throws Retry {
    if (content.voters().contains(member)) {
      removeVoter(member);
    }
    addLearner(member, content);
  }

  private void remove(MemberId id, Content content) throws Retry {
    Optional<Incarnation> learner = content.learner(id);
    Optional<Incarnation> voter = content.voter(id);
    if (learner.isPresent()) {
      commit(configuration.removeLearner(learner.get()));
    } else if (voter.isPresent()) {
      removeVoter(voter.get());
    }
  }

  /**
   * Transfers leadership first if this member is to lose its vote, so that the next leader makes
   * the change. This avoids an election timeout and leaves a leader that can settle the change.
   */
  private void removeVoter(Incarnation voter) throws Retry {
    if (voter.id().equals(members.self()) && transfers++ < TRANSFERS_MAX) {
      boolean begun = transfer.getAsBoolean();
      log.info(
          "leader is about to lose its vote; transferring leadership member={} begun={}",
          voter.id(),
          begun);
      throw new Retry();
    }
    commit(configuration.removeVoter(voter));
  }

  private void commit(CompletableFuture<Result> change) throws Retry {
    if (thread.await(change) != Result.DONE) {
      throw new Retry();
    }
  }

  private void propose(Command command, long term) throws Retry {
    if (!thread.succeeds(proposer.propose(command, term, PROPOSAL_TIMEOUT))) {
      throw new Retry();
    }
  }
}
