package io.replistore.raft.internal.control.membership.change;

import io.replistore.api.cluster.MemberId;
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
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.context.Retries;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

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
  private final Function<MemberTable, OptionalLong> clusterId;
  private final Function<MemberTable, ClusterVersion> allowedVersion;
  private final Retries retries;
  private final AtomicBoolean isRunning = new AtomicBoolean();
  private final AtomicLong wakes = new AtomicLong();
  private volatile boolean closed;
  private final Backoff backoff = Retries.backoff();

  /** The number of failed leadership transfers for the current change. Only used during a run. */
  private int transfers;

  /** Proposes a command that may only be appended to the log in {@code term}. */
  @FunctionalInterface
  public interface TermProposer {
    CompletableFuture<Outcome> propose(Command command, long term, Duration timeout);
  }

  private enum Next {
    /** There is nothing to do until the table or the leader changes. */
    REST,
    /** The step has failed; try again later. */
    RETRY
  }

  /**
   * A driver that does nothing until it is woken.
   *
   * @param proposer commits changes to the member table
   * @param transfer starts a leadership transfer to another voter; returns whether it started
   * @param clusterId the cluster ID to assign for this table; empty while that must wait
   * @param allowedVersion the version that this table may be given now
   */
  public MemberChangeDriver(
      MemberContext context,
      LogConfiguration configuration,
      TermProposer proposer,
      BooleanSupplier transfer,
      Function<MemberTable, OptionalLong> clusterId,
      Function<MemberTable, ClusterVersion> allowedVersion) {
    this.members = context.members();
    this.leadership = context.leadership();
    this.retries = context.timing().retries();
    this.configuration = configuration;
    this.proposer = proposer;
    this.transfer = transfer;
    this.clusterId = clusterId;
    this.allowedVersion = allowedVersion;
  }

  /** The table or the leader has changed. Starts a run on another thread. */
  public void wake() {
    wakes.incrementAndGet();
    if (!closed) {
      retries.soon(this::run);
    }
  }

  public void close() {
    closed = true;
  }

  private void run() {
    if (closed || !isRunning.compareAndSet(false, true)) {
      // The current run compares once more at its end.
      return;
    }
    long seen = wakes.get();
    Retries.begin(this::step, (next, error) -> end(next, error, seen));
  }

  private void end(@Nullable Next next, @Nullable Throwable error, long seen) {
    isRunning.set(false);
    if (wakes.get() != seen) {
      backoff.reset();
      retries.soon(this::run);
    } else if (next != Next.REST && !closed) {
      retries.after(backoff.next(), leadership.changeFrom(leadership.view()), this::run);
    }
    if (error != null) {
      log.warn("membership change failed and will be retried member={}", members.self(), error);
    }
  }

  private CompletableFuture<Next> step() {
    LeaderTracker.View view = leadership.view();
    MemberTable table = members.table();
    if (!view.isLeading()) {
      return CompletableFuture.completedFuture(Next.REST);
    }
    if (table.isEmpty()) {
      return members.founders().isEmpty()
          ? CompletableFuture.completedFuture(Next.REST)
          : bootstrap(table, members.founders(), view.term());
    }
    if (table.pending().isEmpty()) {
      transfers = 0;
      return table.version().isBefore(allowedVersion.apply(table))
          ? bootstrap(table, table.members(), view.term())
          : CompletableFuture.completedFuture(Next.REST);
    }
    Optional<Content> content = configuration.content();
    return content.isEmpty()
        ? CompletableFuture.completedFuture(Next.RETRY)
        : drive(table.pending().get(), content.get(), view.term());
  }

  /** Bootstraps the cluster, or raises the version of one whose members were all upgraded. */
  private CompletableFuture<Next> bootstrap(
      MemberTable table, List<MemberEntry> founders, long term) {
    OptionalLong id =
        table.clusterId() == 0 ? clusterId.apply(table) : OptionalLong.of(table.clusterId());
    if (id.isEmpty() || founders.stream().anyMatch(founder -> founder.address().isEmpty())) {
      // For an existing cluster, retrying is only useful once an older member has been upgraded.
      return CompletableFuture.completedFuture(table.isEmpty() ? Next.RETRY : Next.REST);
    }
    if (!table.isEmpty() && id.getAsLong() == 0) {
      return CompletableFuture.completedFuture(Next.REST);
    }
    MemberChange change = new Bootstrap(founders, id.getAsLong(), allowedVersion.apply(table));
    return propose(new Command.BeginMemberChange(ChangeNumbers.ofLeader(), change), term);
  }

  private CompletableFuture<Next> drive(Pending pending, Content content, long term) {
    MemberChange change = pending.change();
    MemberId id = change.member();
    Settler settler = done -> propose(new Command.SettleMemberChange(pending.number(), done), term);
    return switch (change) {
      case AddLearner add -> addLearner(new Incarnation(id, add.incarnation()), content, settler);
      case Renew renew -> renew(new Incarnation(id, renew.incarnation()), content, settler);
      case Promote _ -> promote(members.incarnation(id), content, settler);
      case Demote _ -> demote(members.incarnation(id), content, settler);
      case Remove _, Forget _ -> remove(id, content, settler);
      case Bootstrap _, Hold _, Move _, Relocate _ ->
          throw new IllegalStateException("this kind of change cannot be pending: " + change);
    };
  }

  private CompletableFuture<Next> addLearner(Incarnation member, Content content, Settler settler) {
    return content.learners().contains(member)
        ? settler.settle(true)
        : after(configuration.addLearner(member), () -> settler.settle(true));
  }

  /** Continues with {@code next} if {@code change} succeeds. */
  private static CompletableFuture<Next> after(
      CompletableFuture<Result> change, Supplier<CompletableFuture<Next>> next) {
    return change.thenCompose(result ->
        result == Result.DONE ? next.get() : CompletableFuture.completedFuture(Next.RETRY));
  }

  /** Removes the old incarnation first. The leader has checked that no quorum needs its vote. */
  private CompletableFuture<Next> renew(Incarnation member, Content content, Settler settler) {
    Supplier<CompletableFuture<Next>> add = () -> addLearner(member, content, settler);
    Optional<Incarnation> voter = content.voter(member.id());
    if (voter.isPresent()) {
      return after(configuration.removeVoter(voter.get()), add);
    }
    Optional<Incarnation> old = content.learner(member.id()).filter(one -> !one.equals(member));
    return old.isPresent() ? after(configuration.removeLearner(old.get()), add) : add.get();
  }

  private CompletableFuture<Next> promote(Incarnation member, Content content, Settler settler) {
    if (content.voters().contains(member)) {
      return settler.settle(true);
    }
    return content.learners().contains(member)
        ? after(configuration.removeLearner(member), () -> addVoter(member, settler))
        : addVoter(member, settler);
  }

  private CompletableFuture<Next> addVoter(Incarnation member, Settler settler) {
    CompletableFuture<Result> added = configuration.addVoter(member);
    return added.thenCompose(result ->
        result == Result.NOT_CAUGHT_UP
            ? takeBack(member, settler)
            : after(added, () -> settler.settle(true)));
  }

  private CompletableFuture<Next> takeBack(Incarnation member, Settler settler) {
    log.warn("learner did not catch up and was not promoted member={}", member);
    return after(configuration.addLearner(member), () -> settler.settle(false));
  }

  private CompletableFuture<Next> remove(MemberId id, Content content, Settler settler) {
    Optional<Incarnation> learner = content.learner(id);
    if (learner.isPresent()) {
      return after(configuration.removeLearner(learner.get()), () -> settler.settle(true));
    }
    Optional<Incarnation> voter = content.voter(id);
    if (voter.isEmpty()) {
      return settler.settle(true);
    }
    return transfers(id)
        ? CompletableFuture.completedFuture(Next.RETRY)
        : after(configuration.removeVoter(voter.get()), () -> settler.settle(true));
  }

  /**
   * Transfers leadership first if this member is to lose its vote, so that the next leader makes
   * the change. This avoids an election timeout and leaves a leader that can settle the change.
   */
  private boolean transfers(MemberId id) {
    if (!id.equals(members.self()) || transfers++ >= TRANSFERS_MAX) {
      return false;
    }
    boolean begun = transfer.getAsBoolean();
    log.info(
        "leader is about to lose its vote; transferring leadership member={} begun={}", id, begun);
    return true;
  }

  private CompletableFuture<Next> demote(Incarnation member, Content content, Settler settler) {
    if (content.learners().contains(member)) {
      return settler.settle(true);
    }
    if (!content.voters().contains(member)) {
      return after(configuration.addLearner(member), () -> settler.settle(true));
    }
    // Once the vote is removed, the next run adds the member back as a learner.
    return transfers(member.id())
        ? CompletableFuture.completedFuture(Next.RETRY)
        : configuration.removeVoter(member).thenApply(result -> Next.RETRY);
  }

  private CompletableFuture<Next> propose(Command command, long term) {
    return proposer
        .propose(command, term, PROPOSAL_TIMEOUT)
        .handle((outcome, error) -> error == null ? Next.REST : Next.RETRY);
  }

  /** Records the result of a change in the member table. */
  private interface Settler {
    CompletableFuture<Next> settle(boolean done);
  }
}
