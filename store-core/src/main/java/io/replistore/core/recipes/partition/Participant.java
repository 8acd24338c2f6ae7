package io.replistore.core.recipes.partition;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.coordination.HeldPartition;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.coordination.Participation;
import io.replistore.api.coordination.PartitionListener;
import io.replistore.api.coordination.PartitionOptions;
import io.replistore.api.error.HoldLostException;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.view.LiveView;
import io.replistore.api.view.ViewListener;
import io.replistore.api.view.ViewSnapshot;
import io.replistore.api.view.ViewUpdate;
import io.replistore.core.recipes.request.RequestFailures;
import io.replistore.core.recipes.request.ReserveAccess;
import io.replistore.core.recipes.session.BoundSession;
import io.replistore.core.recipes.session.SessionLease;
import io.replistore.core.recipes.session.SessionSource;
import io.replistore.core.threads.CoalescingTask;
import io.replistore.core.threads.Tasks;
import io.replistore.core.time.Backoff;
import io.replistore.core.time.Ticker;
import io.replistore.core.util.Futures;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A participant of a group. After each change of its view it lets its {@link Seat} take a step: one
 * transaction at a time, and the next only once the view has reached its revision. It takes a new
 * seat whenever it loses the last.
 *
 * <p>All state is confined to {@link #turn}, which never blocks.
 */
final class Participant implements Participation, SessionLease.Dependent {
  private static final Logger log = LoggerFactory.getLogger(Participant.class);

  /** The key of the listener calls that concern no partition. */
  private static final int NO_PARTITION = -1;

  private final SessionSource sessions;
  private final Ownership.Context context;
  private final Bytes value;
  private final LiveView view;
  private final GroupState group;
  private final CoalescingTask turn;
  private final Queue<Runnable> events = new ConcurrentLinkedQueue<>();
  private final Backoff backoff = new Backoff();
  private final CompletableFuture<Void> left = new CompletableFuture<>();
  private volatile boolean isWithdrawing;
  private volatile @Nullable Seat seat;

  /** Whether a request, the view's progress after it, or a backoff is outstanding. */
  private boolean isWaiting;

  /** The last backoff, which a withdrawal cuts short. */
  private CompletableFuture<Boolean> paused = CompletableFuture.completedFuture(true);

  private boolean isEnded;

  /** The type of the last rejection that was reported, so that retries do not repeat it. */
  private @Nullable Class<?> rejection;

  Participant(
      SessionSource sessions,
      PartitionKeys keys,
      Bytes value,
      PartitionListener listener,
      PartitionOptions options) {
    this.sessions = sessions;
    this.value = value;
    turn = new CoalescingTask(sessions.context().own(), this::takeTurn);
    context =
        new Ownership.Context(
            keys,
            new ListenerCalls(keys.name(), listener, sessions.context().listeners()),
            options.handOverTimeout(),
            turn::signal);
    group = new GroupState(keys);
    view = sessions.part().watch().view(keys.all());
  }

  void start() {
    view.addListener(
        new ViewListener() {
          @Override
          public void onChanged(ViewUpdate update) {
            turn.signal();
          }

          @Override
          public void onReady(ViewSnapshot snapshot) {
            turn.signal();
          }

          @Override
          public void onClosed(@Nullable StoreException failure) {
            turn.signal();
          }
        });
  }

  private void takeTurn() {
    for (Runnable event = events.poll(); event != null; event = events.poll()) {
      event.run();
    }
    if (isEnded) {
      return;
    }
    LiveView.State state = view.state();
    if (state == LiveView.State.CLOSED) {
      fail(view.failure().orElseGet(StoreClosedException::new));
      return;
    }
    Seat current = follow();
    if (current == null && isWithdrawing) {
      end();
    } else if (!isWaiting && state != LiveView.State.STARTING) {
      step(current);
    }
  }

  /** Returns the seat, unless it is over. */
  private @Nullable Seat follow() {
    group.update(view.snapshot());
    Seat current = seat;
    if (current == null) {
      return null;
    }
    Optional<LossReason> lost = current.session().lossReason();
    if (lost.isPresent()) {
      closeSeat(lost.get(), false);
      return null;
    }
    if (isWithdrawing && current.leave()) {
      paused.complete(true);
    }
    current.follow(group);
    if (!isWaiting && current.hasLeft(group)) {
      closeSeat(LossReason.CLOSED, false);
    }
    return seat;
  }

  private void closeSeat(LossReason reason, boolean mayHaveKeys) {
    Seat last = seat;
    seat = null;
    if (last != null) {
      last.session().sessionLease().remove(this);
      last.close(reason, mayHaveKeys);
    }
  }

  private void step(@Nullable Seat current) {
    if (current == null) {
      await(Futures.of(sessions::next), this::takeSeat, this::onFailure);
      return;
    }
    Optional<StoreException> obstacle = current.isJoining() ? group.obstacle() : Optional.empty();
    if (obstacle.isPresent()) {
      report(obstacle.get(), true);
    } else {
      current
          .next(group)
          // A loss during this turn may have ended partitions, which must not be released.
          .filter(request -> !current.session().sessionLease().retainsKeys())
          .ifPresentOrElse(request -> send(current, request), () -> rejection = null);
    }
  }

  private void takeSeat(BoundSession session) {
    seat = new Seat(context, session, value);
    session.sessionLease().add(this);
  }

  private void send(Seat sender, Seat.Request request) {
    // Without the reserve, a rebalance in a full store would stop the work that frees space.
    ReplicatedStore store =
        request.kind() == Seat.Kind.CLAIM ? ReserveAccess.of(sessions.part()) : sessions.part();
    await(
        Futures.of(() -> store.async().txn(request.txn())),
        result -> {
          backoff.reset();
          sender.onResponse(request, result);
          awaitView(sender, result.revision());
        },
        failure -> {
          if (failure instanceof LeaseNotFoundException) {
            sender.session().sessionLease().end(LossReason.EXPIRED);
          } else {
            if (!(failure instanceof UnavailableException)) {
              sender.onUnknownOutcome(request);
            }
            onFailure(failure);
          }
        });
  }

  /** The view must not show the state from before a request, or a join would look undone. */
  private void awaitView(Seat sender, Revision revision) {
    if (sender == seat) {
      await(
          view.await(revision), reached -> {}, failure -> pause(() -> awaitView(sender, revision)));
    }
  }

  private <T> void await(
      CompletableFuture<T> future, Consumer<T> onResult, Consumer<StoreException> onFailure) {
    isWaiting = true;
    CompletableFuture<?> unused =
        future.whenComplete(
            (result, failure) -> {
              events.add(
                  () -> {
                    isWaiting = false;
                    if (isEnded) {
                      return;
                    }
                    if (failure == null) {
                      onResult.accept(result);
                    } else {
                      onFailure.accept(RequestFailures.asStoreException(failure));
                    }
                  });
              turn.signal();
            });
  }

  private void pause(Runnable then) {
    CompletableFuture<Boolean> over = new CompletableFuture<>();
    Ticker.Timer timer =
        sessions.context().ticker().schedule(backoff.next(), () -> over.complete(true));
    CompletableFuture<?> unused = over.thenRun(timer::cancel);
    paused = over;
    await(over, done -> then.run(), failure -> {});
  }

  private void onFailure(StoreException failure) {
    boolean isSessionGone = failure instanceof HoldLostException && !sessions.isReplaced();
    if (isSessionGone || !RequestFailures.isRetryable(failure)) {
      fail(failure);
      return;
    }
    if (!RequestFailures.isUnreached(failure)) {
      report(failure, true);
    }
    pause(() -> {});
  }

  private void fail(StoreException failure) {
    boolean isStoreGone = RequestFailures.isFinal(failure);
    if (!isStoreGone && !(failure instanceof HoldLostException)) {
      report(failure, false);
    }
    closeSeat(isStoreGone ? LossReason.STORE_CLOSED : LossReason.CLOSED, !isStoreGone);
    end();
  }

  private void report(StoreException failure, boolean isRetried) {
    if (!failure.getClass().equals(rejection)) {
      rejection = failure.getClass();
      log.warn(
          "a participant cannot take its share of partitions group={} retrying={} reason={}",
          context.keys().name(),
          isRetried,
          StoreException.describe(failure));
      context.calls().add(NO_PARTITION, listener -> listener.onJoinRejected(failure));
    }
  }

  private void end() {
    isEnded = true;
    paused.complete(true);
    view.close();
    CompletableFuture<Void> returned = context.calls().returned();
    Ticker.Timer timeout =
        sessions.context().ticker().schedule(context.handOverTimeout(), () -> left.complete(null));
    CompletableFuture<?> unused =
        returned.thenRun(
            () -> {
              timeout.cancel();
              left.complete(null);
            });
  }

  @Override
  public void onLeaseEnd(LossReason reason) {
    turn.signal();
  }

  /** The view notifies on a listener thread, and the application may have blocked all of them. */
  @Override
  public void onLeaseRenewed() {
    turn.signal();
  }

  @Override
  public List<HeldPartition> partitions() {
    Seat current = seat;
    return current == null ? List.of() : current.partitions();
  }

  @Override
  public CompletableFuture<Void> withdraw() {
    isWithdrawing = true;
    turn.signal();
    return left.thenRunAsync(
        () -> {}, task -> Tasks.executeOrRun(sessions.context().listeners(), task));
  }

  @Override
  public void close() {
    isWithdrawing = true;
    turn.signal();
    if (!context.calls().isInsideListener()) {
      try {
        left.get();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      } catch (ExecutionException e) {
        throw new AssertionError("leaving never fails", e);
      }
    }
  }
}
