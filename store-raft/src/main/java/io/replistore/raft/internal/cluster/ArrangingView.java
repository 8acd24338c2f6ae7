package io.replistore.raft.internal.cluster;

import io.replistore.api.cluster.Arrangement;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.UnavailableException;
import io.replistore.raft.internal.context.Deadlines;
import io.replistore.raft.internal.context.MemberContext;
import io.replistore.raft.internal.context.NotLeaderSignal;
import io.replistore.raft.internal.wire.ArrangingCodec;
import io.replistore.raft.internal.wire.RpcCodec;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** What an application can ask of a cluster that arranges itself. Calls block. */
public final class ArrangingView {
  private static final Duration LOOK_EVERY = Duration.ofMillis(50);

  private final MemberContext context;
  private final ArrangingLeader leader;
  private final Announcer announcer;

  public ArrangingView(MemberContext context, ArrangingLeader leader, Announcer announcer) {
    this.context = context;
    this.leader = leader;
    this.announcer = announcer;
  }

  /** What the leader sees and does. */
  Arrangement arrangement() {
    long deadline = context.timing().deadlines().after(context.config().requestTimeout());
    Optional<Arrangement> told = untilAnswered(this::ask, deadline, () -> false);
    return told.orElseThrow(
        () ->
            context.leadership().view().leader() == null
                ? context.leadership().noLeader()
                : new UnavailableException("the leader did not answer in time"));
  }

  /** The same as one attempt, which does not block. */
  public CompletableFuture<Arrangement> ask() {
    MemberId other = context.leadership().view().leader();
    Optional<Arrangement> own = leader.arrangement();
    if (own.isPresent()) {
      return CompletableFuture.completedFuture(own.get());
    }
    return other == null || !context.leadership().isFollowing()
        ? CompletableFuture.failedFuture(new NotLeaderSignal())
        : context
            .calls()
            .call(other, RpcCodec.Kind.ARRANGEMENT, new byte[0], context.config().electionTimeout())
            .thenCompose(ArrangingView::read);
  }

  private static CompletableFuture<Arrangement> read(RpcCodec.Answer answer) {
    return answer instanceof RpcCodec.Answer.Done done
        ? CompletableFuture.completedFuture(
            ArrangingCodec.decodeArrangement(done.payload().bytes()))
        : CompletableFuture.failedFuture(new NotLeaderSignal());
  }

  /**
   * Tells the leader that this member leaves, until it is none any more; returns whether that is
   * so.
   *
   * @param isOver whether there is no sense in waiting any longer
   * @throws IndeterminateException if the thread is interrupted: it stays, unless it is gone
   *     already
   */
  boolean leave(Duration timeout, BooleanSupplier isOver) {
    announcer.setLeaving(true);
    long deadline = context.timing().deadlines().after(timeout);
    try {
      return untilAnswered(this::beGone, deadline, isOver).isPresent();
    } catch (UnavailableException e) {
      stay();
      throw new IndeterminateException("interrupted while leaving", e);
    }
  }

  /** Completes if this member is none any more when the leader has heard of it, and else fails. */
  private CompletableFuture<Boolean> beGone() {
    return tell()
        .thenCompose(
            isMember ->
                isMember
                    ? CompletableFuture.failedFuture(new NotLeaderSignal())
                    : CompletableFuture.completedFuture(true));
  }

  private CompletableFuture<Boolean> tell() {
    return context.leadership().view().isLeading()
        ? leader.onWishes(announcer.own())
        : announcer.tell();
  }

  /** It stays after all, which the leader has to hear before it acts. */
  void stay() {
    announcer.setLeaving(false);
    CompletableFuture<?> unused = tell();
  }

  private <T> Optional<T> untilAnswered(
      Supplier<CompletableFuture<T>> question, long deadlineNanos, BooleanSupplier isOver) {
    while (true) {
      try {
        long left = context.timing().deadlines().left(deadlineNanos).toMillis();
        return Optional.of(question.get().get(left + 1, TimeUnit.MILLISECONDS));
      } catch (ExecutionException | TimeoutException e) {
        if (context.timing().deadlines().left(deadlineNanos).isZero() || isOver.getAsBoolean()) {
          return Optional.empty();
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new UnavailableException("interrupted while waiting", e);
      }
      Deadlines.pause(LOOK_EVERY);
    }
  }
}
