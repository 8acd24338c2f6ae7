package io.replistore.raft.internal.data.propose;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.error.StoreException;
import io.replistore.core.internal.common.time.Backoff;
import io.replistore.core.internal.common.util.Futures;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.engine.request.KeyTtls;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.command.RequestId;
import io.replistore.raft.internal.common.context.LeaderTracker;
import io.replistore.raft.internal.common.context.PeerCalls;
import io.replistore.raft.internal.common.context.Retries;
import io.replistore.raft.internal.common.context.WriteObstacle;
import io.replistore.raft.internal.common.wire.CommandCodec;
import io.replistore.raft.internal.common.wire.MalformedMessageException;
import io.replistore.raft.internal.common.wire.OutcomeCodec;
import io.replistore.raft.internal.common.wire.RpcCodec;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * A command from a local caller. The command is proposed to the leader, which may be this member,
 * and retried until its outcome is known or its deadline has passed.
 *
 * <p>If the outcome of an attempt is unknown, the retry has the same {@link RequestId}. The state
 * machine executes only one of the copies and returns the same outcome for all. So the first
 * outcome to arrive is correct, from whichever attempt. Failures of earlier attempts are ignored
 * once there is a newer attempt.
 */
final class LocalProposal extends PendingProposal {
  private final Command command;

  /** Whether other members may propose copies too. */
  private final boolean isCallersId;

  private final Attempt waiting = new Attempt(null);
  private final Attempt finished = new Attempt(null);

  /** The current attempt; {@link #waiting} between attempts, {@link #finished} at the end. */
  private final AtomicReference<Attempt> current = new AtomicReference<>(waiting);

  /** Whether an earlier attempt may be in a log. Never reset. */
  private volatile boolean mayBeAppended;

  // Only changed between attempts, which are made one after the other.
  private volatile RequestId requestId;
  private volatile byte[] bytes;
  private volatile long attemptedTerm;
  private final Backoff backoff = Retries.backoff();

  /**
   * Encodes the command.
   *
   * @throws StoreException if the command cannot be encoded
   */
  LocalProposal(
      RaftProposer proposer,
      Command command,
      RequestId requestId,
      boolean isCallersId,
      Duration timeout) {
    super(proposer, timeout);
    this.command = command;
    this.isCallersId = isCallersId;
    this.requestId = requestId;
    this.bytes = CommandCodec.encode(new CommandCodec.Proposed(command, requestId));
  }

  @Override
  int length() {
    return bytes.length;
  }

  @Override
  void begin() {
    attempt();
  }

  private void attempt() {
    if (current.get() == finished) {
      return;
    }
    WriteObstacle obstacle = mayBeAppended ? null : proposer.obstacleTo(command).orElse(null);
    delayedBy = obstacle == null ? null : obstacle.rejection();
    if (obstacle != null && !obstacle.isTemporary()) {
      end(null, obstacle.rejection());
      return;
    } else if (obstacle != null) {
      retry();
      return;
    }
    LeaderTracker leadership = proposer.leadership();
    LeaderTracker.View view = leadership.view();
    MemberId leader = view.leader();
    if (leader == null || (!view.isLeading() && !leadership.isFollowing())) {
      proposer.retries().when(leadership.changeFrom(view), this::attempt);
      return;
    }
    if (view.term() != attemptedTerm) {
      attemptedTerm = view.term();
      backoff.reset(); // A new leader rejects writes only until its first commit.
    }
    Attempt next = new Attempt(leader);
    if (!current.compareAndSet(waiting, next)) {
      return;
    }
    if (view.isLeading()) {
      proposer.log().add(bytes, view.term(), next);
    } else {
      // Send alone after an unknown outcome, which may mean that the response did not fit in a
      // batch.
      proposer
          .forwards()
          .add(
              new ForwardQueue.Forwarded(leader, requestId, mayEndEarly(), bytes, deadline(), next),
              mayBeAppended);
    }
    // The leader may have changed between reading the view and setting this attempt.
    onLeadership(leadership.view());
  }

  /**
   * A leader whose apply lags renews leases from its heap, so it must have applied a revocation.
   */
  private boolean mayEndEarly() {
    return !(command.unconditional() instanceof Command.LeaseRevoke);
  }

  /**
   * Abandons an attempt at a former leader, which may be paused or partitioned and never respond.
   */
  @Override
  void onLeadership(LeaderTracker.View view) {
    Attempt attempt = current.get();
    if (attempt != null && attempt.wasSentToOtherThan(view.leader())) {
      attempt.onUnknown("the leader changed");
    }
  }

  private void retry() {
    StoreException rejected = proposer.rejection();
    if (rejected != null) {
      abandon(rejected, RaftProposer.stopped(rejected));
      return;
    }
    LeaderTracker leadership = proposer.leadership();
    proposer
        .retries()
        .after(backoff.next(), leadership.changeFrom(leadership.view()), this::attempt);
  }

  @Override
  void abandon(StoreException cause, IndeterminateException unknown) {
    Attempt was = current.getAndSet(finished);
    if (was == finished) {
      return;
    }
    boolean isInNoLog = was == waiting && !mayBeAppended;
    finish(null, isInNoLog ? cause : unknown);
  }

  @Override
  Exception notProposed(StoreException cause) {
    return cause;
  }

  private void end(@Nullable Outcome outcome, @Nullable Exception failure) {
    if (current.getAndSet(finished) != finished) {
      finish(outcome, failure);
    }
  }

  /** Completes with an outcome from a remote leader, once this member has applied the write. */
  private void endWhenReadable(Outcome.Done outcome) {
    if (current.getAndSet(finished) != finished) {
      Duration left = deadline().left();
      var _ = proposer.readYourWrites().outcome(outcome, left).whenComplete(this::finish);
    }
  }

  /** One attempt to append the command to the log of a leader. */
  private final class Attempt implements LogQueue.Listener, ForwardQueue.Listener {
    /** The member that the attempt was sent to; null for {@link #waiting} and {@link #finished}. */
    private final @Nullable MemberId leader;

    Attempt(@Nullable MemberId leader) {
      this.leader = leader;
    }

    boolean wasSentToOtherThan(@Nullable MemberId leaderNow) {
      return leader != null && leaderNow != null && !leader.equals(leaderNow);
    }

    /** Completes when the caller has the outcome, or when this attempt has failed. */
    @Override
    public CompletableFuture<?> onResponse(
        RpcCodec.@Nullable Response response, @Nullable Throwable error) {
      if (error != null) {
        if (Futures.cause(error) instanceof PeerCalls.NotSentException) {
          onNotProposed(null);
        } else {
          onUnknown("the leader did not respond");
        }
      } else {
        switch (response) {
          case RpcCodec.Response.Done done -> onOutcome(done.payload().bytes());
          case RpcCodec.Response.Failed(IndeterminateException _) ->
              onUnknown("the leader does not know the outcome");
          // The wire format has no message, and the default message is about the quota.
          case RpcCodec.Response.Failed(NoSpaceException full) ->
              onNotProposed(
                  new NoSpaceException(
                      "the disk is full on a voter, so the leader has rejected the write without effect; enlarge the volume, or delete keys and compact",
                      full.usedBytes(),
                      full.quotaBytes()));
          case RpcCodec.Response.Failed(var reason) -> onNotProposed(reason);
          case RpcCodec.Response.NotLeader _ -> onNotProposed(null);
          case null -> onNotProposed(null);
        }
      }
      return current.get() == finished ? future() : CompletableFuture.completedFuture(null);
    }

    private void onOutcome(byte[] encoded) {
      Outcome outcome;
      try {
        outcome = OutcomeCodec.decode(encoded);
      } catch (MalformedMessageException e) {
        // Do not retry, because the next response could not be decoded either.
        end(
            null,
            new IndeterminateException(
                "cannot decode the leader's response; the write may have been applied", e));
        return;
      }
      if (outcome instanceof Outcome.Done done) {
        endWhenReadable(done);
      } else {
        onApplied(outcome);
      }
    }

    @Override
    public boolean setsDeadlines() {
      return KeyTtls.setsDeadlines(command);
    }

    @Override
    public boolean isForCaller() {
      return true;
    }

    @Override
    public boolean isQuick(Outcome outcome) {
      return true;
    }

    @Override
    public void onApplied(Outcome outcome) {
      switch (outcome) {
        case Outcome.Done _, Outcome.Rejected _ -> end(outcome, null);
        case Outcome.ResponseLost lost -> end(null, lost.failure());
        case Outcome.Forgotten(long index) -> onForgotten(index);
      }
    }

    private void onForgotten(long index) {
      if (mayBeAppended) {
        end(
            null,
            new IndeterminateException(
                "the outcome is no longer in the deduplication history; the write may have been applied"));
      } else if (isCallersId) {
        end(new Outcome.Forgotten(index), null);
      } else if (current.compareAndSet(this, waiting)) {
        // This attempt was the only copy, and was rejected because this member lags too far behind.
        // The retry gets a newer index in its request ID, and so will be accepted.
        requestId = new RequestId(requestId.session(), requestId.sequence(), index);
        bytes = CommandCodec.encode(new CommandCodec.Proposed(command, requestId));
        retry();
      }
    }

    @Override
    public void onNotProposed(@Nullable StoreException failure) {
      if (failure == null || mayBeAppended) {
        if (current.compareAndSet(this, waiting)) {
          retry();
        }
      } else if (current.compareAndSet(this, finished)) {
        finish(null, failure);
      }
    }

    @Override
    public void onUnknown(String reason) {
      mayBeAppended = true;
      if (current.compareAndSet(this, waiting)) {
        retry();
      }
    }
  }
}
