package io.replistore.raft.internal.data.propose;

import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.InternalErrorException;
import io.replistore.api.error.OverloadedException;
import io.replistore.api.error.StoreException;
import io.replistore.core.internal.common.memory.ByteBudget;
import io.replistore.core.internal.common.memory.MemoryBudget;
import io.replistore.core.internal.common.memory.MemoryBudget.Row;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.common.time.OpenRequests;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.engine.request.Proposal;
import io.replistore.core.internal.engine.request.Proposer;
import io.replistore.core.internal.engine.request.ReadYourWrites;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.command.RequestId;
import io.replistore.core.internal.store.lease.EntryClock;
import io.replistore.raft.internal.common.context.AwaitedWrites;
import io.replistore.raft.internal.common.context.LeaderTracker;
import io.replistore.raft.internal.common.context.MemberClock;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.context.RaftPort;
import io.replistore.raft.internal.common.context.Retries;
import io.replistore.raft.internal.common.context.WriteObstacle;
import io.replistore.raft.internal.common.wire.CommandCodec;
import io.replistore.raft.internal.common.wire.EncodedCommand;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Proposes commands to the leader: to the local log, or by forwarding them.
 *
 * <p>A command is retried across leader changes until its outcome is known or its timeout has
 * passed. Each proposer has a random session ID and numbers its commands; the state machine uses
 * this pair to deduplicate retries.
 */
public final class RaftProposer implements Proposer {
  private final LeaderTracker leadership;
  private final LongSupplier appliedIndex;
  private final ReadYourWrites readYourWrites;
  private final MemberClock clock;
  private final Retries retries;
  private final LogQueue log;
  private final ForwardQueue forwards;
  private final AwaitedWrites awaited = new AwaitedWrites();
  private final int pendingMax;
  private final long session = new SecureRandom().nextLong();
  private final AtomicLong sequence = new AtomicLong();
  private final AtomicInteger pendingCount = new AtomicInteger();
  private final ByteBudget pendingBytes;
  private final OpenRequests<PendingProposal> pending;
  private volatile @Nullable StoreException rejection;
  private volatile Function<Command, Optional<WriteObstacle>> admission =
      command -> Optional.empty();

  /**
   * Subscribes to leadership changes, which retry the pending proposals.
   *
   * @param port this member's log
   * @param appliedIndex the newest log entry known to be committed
   * @param readYourWrites delays a remote leader's response until this member has applied the write
   */
  public RaftProposer(
      MemberContext context,
      RaftPort port,
      EntryClock entryClock,
      LongSupplier appliedIndex,
      ReadYourWrites readYourWrites) {
    this(
        context,
        port,
        entryClock,
        appliedIndex,
        readYourWrites,
        MemoryBudget.ofMember(context.config().memoryBytes()).bytes(Row.PENDING_WRITES));
  }

  /** A proposer with a limit of {@code pendingBytesMax} for large pending commands. */
  RaftProposer(
      MemberContext context,
      RaftPort port,
      EntryClock entryClock,
      LongSupplier appliedIndex,
      ReadYourWrites readYourWrites,
      long pendingBytesMax) {
    this.pendingBytes = new ByteBudget(pendingBytesMax);
    this.leadership = context.leadership();
    this.appliedIndex = appliedIndex;
    this.readYourWrites = readYourWrites;
    this.clock = context.timing();
    this.pending = new OpenRequests<>(context.ticker(), MemberClock.GRACE);
    this.retries = context.timing().retries();
    this.log = new LogQueue(port, entryClock, context.timing(), retries.executor());
    this.pendingMax = context.config().limits().pendingRequestsMax();
    EarlyEnds earlyEnds = new EarlyEnds(() -> pendingMax - pendingCount.get());
    this.forwards =
        new ForwardQueue(
            context.calls(), port, awaited, earlyEnds, context.timing(), retries.executor());
    leadership.addListener(this::onLeadership);
  }

  /** Sets the check that each command of a local caller must pass before it is proposed. */
  public void admitBy(Function<Command, Optional<WriteObstacle>> check) {
    admission = check;
  }

  /**
   * Why {@code command} cannot be proposed now. A command waits for a temporary obstacle only while
   * at most half of {@code pendingRequestsMax} is in use, which leaves the other half for the
   * commands that remove the obstacle.
   */
  Optional<WriteObstacle> obstacleTo(Command command) {
    return admission
        .apply(command)
        .map(obstacle ->
            obstacle.isTemporary() && pendingCount.get() > Math.max(1, pendingMax / 2)
                ? new WriteObstacle(
                    new OverloadedException("pendingRequestsMax", pendingMax), false)
                : obstacle);
  }

  /** Notifies the pending proposals, on a thread that may send. */
  private void onLeadership(LeaderTracker.View view) {
    if (view.leader() != null && !pending.isEmpty()) {
      retries.soon(() -> pending.forEach(one -> one.onLeadership(view)));
    }
  }

  @Override
  public CompletableFuture<Outcome> propose(Proposal proposal) {
    Command command = proposal.command();
    RequestId id = proposal.id();
    RequestId requestId =
        id != null
            ? id
            : new RequestId(session, sequence.getAndIncrement(), appliedIndex.getAsLong());
    try {
      LocalProposal local =
          new LocalProposal(this, command, requestId, id != null, proposal.timeout());
      if (command instanceof Command.LeaderCommand) {
        throw new InternalErrorException(
            command.getClass().getSimpleName() + " must not be retried", null);
      }
      return begin(local, pendingMax);
    } catch (StoreException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /**
   * Proposes commands forwarded by a member that considers this one the leader.
   *
   * @return one future per command; fails with {@code NotLeaderSignal} if this member is not the
   *     leader, and with {@link IndeterminateException} even if only this attempt was inconclusive
   */
  public List<CompletableFuture<Outcome>> proposeAsLeader(
      List<EncodedCommand> commands, Duration timeout) {
    List<CompletableFuture<Outcome>> outcomes = new ArrayList<>();
    log.addTogether(() -> {
      for (EncodedCommand command : commands) {
        outcomes.add(
            begin(new LeaderProposal(this, command, LeaderProposal.ANY_TERM, timeout), pendingMax));
      }
    });
    return outcomes;
  }

  /**
   * Proposes once, and only as the leader of {@code term}; the command cannot enter a log in a
   * later term. Only for the member's internal proposals, such as those of the lessor, which are
   * few and are never rejected because of application load.
   *
   * @return fails with {@code NotLeaderSignal} if this member is not the leader in that term, and
   *     with {@link IndeterminateException} if the outcome is unknown
   */
  public CompletableFuture<Outcome> proposeInTerm(Command command, long term, Duration timeout) {
    try {
      EncodedCommand encoded = EncodedCommand.of(command, CommandCodec.encode(command));
      return begin(new LeaderProposal(this, encoded, term, timeout), Integer.MAX_VALUE);
    } catch (StoreException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private CompletableFuture<Outcome> begin(PendingProposal one, int max) {
    StoreException rejected = rejection;
    if (rejected != null) {
      return CompletableFuture.failedFuture(one.notProposed(rejected));
    }
    if (pendingCount.incrementAndGet() > max) {
      pendingCount.decrementAndGet();
      return CompletableFuture.failedFuture(new OverloadedException("pendingRequestsMax", max));
    }
    if (!takeBytes(one)) {
      pendingCount.decrementAndGet();
      return CompletableFuture.failedFuture(
          new OverloadedException(
              "the share of memoryBytes for pending writes", pendingBytes.bytesMax()));
    }
    pending.add(one);
    one.begin();
    // A close between the first check and here has missed this proposal.
    StoreException rejectedMeanwhile = rejection;
    if (rejectedMeanwhile != null) {
      one.abandon(rejectedMeanwhile, stopped(rejectedMeanwhile));
    }
    return one.future();
  }

  /** Reserves bytes for a proposal. A single proposal always fits. */
  private boolean takeBytes(PendingProposal one) {
    int length = one.length();
    if (length > ByteBudget.SMALL_BYTES) {
      if (!pendingBytes.tryReserve(length)) {
        return false;
      }
      one.bytesTaken = length;
    }
    return true;
  }

  /**
   * Fails all pending and future proposals: with {@code cause} if they are in no log, as
   * indeterminate if they may be.
   */
  public void close(StoreException cause) {
    rejection = cause;
    pending.forEach(one -> one.abandon(cause, stopped(cause)));
  }

  /** The failure for a command that may be in a log when the proposer closes. */
  static IndeterminateException stopped(StoreException cause) {
    return new IndeterminateException("the store stopped before the outcome was known", cause);
  }

  /** The forwarded writes whose outcome the state machine should report. */
  public AwaitedWrites awaited() {
    return awaited;
  }

  /** The number of pending proposals, including forwarded ones from other members. */
  public int pendingCount() {
    return pendingCount.get();
  }

  LeaderTracker leadership() {
    return leadership;
  }

  /** The queue to this member's log. */
  LogQueue log() {
    return log;
  }

  /** The queue to a remote leader. */
  ForwardQueue forwards() {
    return forwards;
  }

  ReadYourWrites readYourWrites() {
    return readYourWrites;
  }

  Deadline deadline(Duration timeout) {
    return clock.deadline(timeout);
  }

  Retries retries() {
    return retries;
  }

  /** Why proposals are rejected, or null. */
  @Nullable StoreException rejection() {
    return rejection;
  }

  /** Releases the capacity that {@code one} held. */
  void onFinished(PendingProposal one) {
    pending.remove(one);
    pendingBytes.release(one.bytesTaken);
    pendingCount.decrementAndGet();
  }
}
