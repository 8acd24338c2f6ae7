package io.replistore.core.internal.recipes.partition;

import io.replistore.api.Bytes;
import io.replistore.api.Revision;
import io.replistore.api.coordination.HeldPartition;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.coordination.Participation;
import io.replistore.api.coordination.PartitionListener;
import io.replistore.api.coordination.PartitionOptions;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.internal.OwnView;
import io.replistore.api.view.LiveView;
import io.replistore.api.view.ViewListener;
import io.replistore.api.view.ViewSnapshot;
import io.replistore.api.view.ViewUpdate;
import io.replistore.core.internal.common.threads.Tasks;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.common.util.Futures;
import io.replistore.core.internal.recipes.runtime.BlockedRecipes;
import io.replistore.core.internal.recipes.runtime.OpenWork;
import io.replistore.core.internal.recipes.runtime.RecipeStore;
import io.replistore.core.internal.recipes.runtime.RequestFailures;
import io.replistore.core.internal.recipes.session.BoundSession;
import io.replistore.core.internal.recipes.session.RecipeLoop;
import io.replistore.core.internal.recipes.session.RecoveryListener;
import io.replistore.core.internal.recipes.session.SessionLease;
import io.replistore.core.internal.recipes.session.SessionSource;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * A participant of a group. After each change of its view it lets its {@link Seat} take a step: one
 * transaction at a time, and the next only once the view has reached its revision. It takes a new
 * seat whenever it loses the last.
 *
 * <p>All state is confined to {@link #loop}.
 */
final class Participant
    implements Participation, RecipeLoop.Recipe, SessionLease.Dependent, OpenWork.Work {
  /** The key of the listener calls that concern no partition. */
  private static final int NO_PARTITION = -1;

  private final SessionSource sessions;
  private final Ownership.Context context;
  private final Bytes value;
  private final Identity identity;
  private final RecipeLoop loop;
  private final CompletableFuture<Void> left = new CompletableFuture<>();

  /** Precedes the release, which an outage delays, and which the end of the session includes. */
  private final CompletableFuture<Void> stopped = new CompletableFuture<>();

  private volatile boolean isWithdrawing;
  private volatile @Nullable Seat seat;
  private LiveView view;
  private GroupState group;

  /** Null unless the last step has found nothing to do. */
  private volatile @Nullable Settled settled;

  /** What a step has seen of the view. */
  private record Settled(LiveView view, LiveView.State state, Revision revision) {
    boolean isCurrent() {
      return view.state() == state
          && view.failure().isEmpty()
          && view.snapshot().revision().equals(revision);
    }
  }

  Participant(
      SessionSource sessions,
      PartitionKeys keys,
      Bytes value,
      PartitionListener listener,
      PartitionOptions options) {
    this.sessions = sessions;
    this.value = value;
    identity = new Identity(keys.name(), options.identity());
    BlockedRecipes.Status status =
        sessions.registry().blocked().add("a participant of group", keys.name());
    loop = new RecipeLoop(sessions.context(), status, this);
    context =
        new Ownership.Context(
            keys,
            new ListenerCalls(keys.name(), listener, sessions.registry()),
            options.handOverTimeout(),
            loop::signal);
    group = new GroupState(keys);
    view = sessions.store().watch().view(keys.all(), OwnView.OPTIONS);
  }

  void start() {
    // A rejected listing reaches no listener.
    var _ = view.ready().whenComplete((listed, failure) -> loop.signal());
    view.addListener(
        new ViewListener() {
          @Override
          public void onChanged(ViewUpdate update) {
            loop.signal();
          }

          @Override
          public void onReady(ViewSnapshot snapshot) {
            loop.signal();
          }

          @Override
          public void onRelisted(ViewSnapshot snapshot) {
            loop.signal();
          }

          @Override
          public void onClosed(@Nullable StoreException failure) {
            loop.signal();
          }
        });
  }

  @Override
  public void step() {
    settled = null;
    LiveView.State state = view.state();
    if (state == LiveView.State.CLOSED) {
      onViewEnded(view.failure().orElseGet(StoreClosedException::new));
      return;
    }
    Optional<StoreException> denial = view.failure().filter(e -> !RequestFailures.isRetryable(e));
    // Read first: only then has the seat revoked its partitions, or will take no further one.
    boolean isLeaving = isWithdrawing;
    Seat current = follow();
    if (isLeaving && current != null && current.hasEndedAll()) {
      stopped.complete(null);
    }
    if (current == null && isWithdrawing) {
      end();
    } else if (denial.isPresent() && isWithdrawing) {
      onStopped(denial.get());
    } else if (denial.isPresent()) {
      loop.report(denial.get());
    } else if (!loop.isWaiting() && state != LiveView.State.STARTING) {
      advance(current);
      if (current != null && !current.isJoining() && !loop.isWaiting() && current.hasStartedAll()) {
        settled = new Settled(view, state, group.revision());
      }
    }
  }

  /** Unless the store was closed, the view has exceeded its share of the memory budget. */
  private void onViewEnded(StoreException failure) {
    if (isWithdrawing || RequestFailures.isFinal(failure)) {
      onStopped(failure);
      return;
    }
    closeSeat(LossReason.CLOSED, true);
    if (!loop.isWaiting()) {
      loop.retry(failure, this::reopenView);
    }
  }

  private void reopenView() {
    try {
      view = sessions.store().watch().view(context.keys().all(), OwnView.OPTIONS);
      group = new GroupState(context.keys());
      start();
    } catch (StoreException e) {
      loop.retry(e, this::reopenView);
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
      loop.resume();
    }
    current.follow(group);
    if (!loop.isWaiting() && current.hasLeft(group)) {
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

  private void advance(@Nullable Seat current) {
    if (current == null) {
      loop.awaitSession(sessions, this::takeSeat);
      return;
    }
    Optional<StoreException> obstacle = current.isJoining() ? group.obstacle() : Optional.empty();
    if (obstacle.isPresent()) {
      loop.report(obstacle.get());
    } else {
      current
          .next(group)
          // A loss during this turn may have ended partitions, which must not be released.
          .filter(request -> !current.session().sessionLease().retainsKeys())
          .ifPresentOrElse(request -> send(current, request), loop::onWorking);
    }
  }

  private void takeSeat(BoundSession session) {
    seat = new Seat(context, session, value, identity);
    session.sessionLease().add(this);
  }

  private void send(Seat sender, Seat.Request request) {
    // Without the reserve, a rebalance in a full store would stop the work that frees space.
    boolean isRebalance = request.kind() == Seat.Kind.CLAIM || request.kind() == Seat.Kind.LIMIT;
    RecipeStore store = isRebalance ? sessions.store().withReserve() : sessions.store();
    loop.await(
        Futures.of(() -> store.async().txn(request.txn())),
        result -> {
          loop.onProgress();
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
            retry(failure, () -> {});
          }
        });
  }

  /** The view must not show the state from before a request, or a join would look undone. */
  private void awaitView(Seat sender, Revision revision) {
    if (sender == seat) {
      loop.await(
          view.await(revision),
          reached -> {},
          failure -> {
            // The next step deals with a view that has ended.
            if (view.state() != LiveView.State.CLOSED) {
              retry(failure, () -> awaitView(sender, revision));
            }
          });
    }
  }

  /** A withdrawal does not wait for an operator to remove the cause of a rejection. */
  private void retry(StoreException failure, Runnable then) {
    if (isWithdrawing && !RequestFailures.isRetryable(failure)) {
      onStopped(failure);
    } else {
      loop.retry(failure, then);
    }
  }

  @Override
  public void onRejected(StoreException cause) {
    context.calls().add(NO_PARTITION, listener -> listener.onJoinRejected(cause));
  }

  @Override
  public void onRecovered() {
    context
        .calls()
        .add(
            NO_PARTITION,
            listener -> {
              if (listener instanceof RecoveryListener interested) {
                interested.onRecovered();
              }
            });
  }

  @Override
  public void onStopped(StoreException cause) {
    boolean isStoreGone = RequestFailures.isFinal(cause);
    closeSeat(isStoreGone ? LossReason.STORE_CLOSED : LossReason.CLOSED, !isStoreGone);
    end();
  }

  private void end() {
    loop.end();
    context.calls().close();
    view.close();
    var _ =
        Deadline.after(context.handOverTimeout(), sessions.context().ticker())
            .limit(context.calls().returned())
            .thenRun(() -> {
              stopped.complete(null);
              left.complete(null);
            });
  }

  /** Completes when it has withdrawn, and the listener works on no partition. */
  CompletableFuture<Void> stopped() {
    return stopped;
  }

  @Override
  public Collection<Thread> threads() {
    return context.calls().threads();
  }

  @Override
  public void onLeaseEnd(LossReason reason) {
    loop.signal();
  }

  /** The view notifies on a listener thread, and the application may have blocked all of them. */
  @Override
  public boolean awaitsRenewal() {
    Settled last = settled;
    return last == null || !last.isCurrent();
  }

  @Override
  public void onLeaseRenewed() {
    loop.signal();
  }

  @Override
  public List<HeldPartition> partitions() {
    Seat current = seat;
    return current == null ? List.of() : current.partitions();
  }

  @Override
  public CompletableFuture<Void> withdraw() {
    stop();
    return left.thenRunAsync(
        () -> {}, task -> Tasks.executeOrRun(sessions.context().listeners(), task));
  }

  @Override
  public void stop() {
    isWithdrawing = true;
    loop.signal();
  }

  @Override
  public void close() {
    stop();
    if (!context.calls().isInsideListener()) {
      sessions.context().async().dispatcher().beforeWait(left);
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
