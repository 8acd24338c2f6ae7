package io.replistore.core.internal.recipes.view;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.KeyRange;
import io.replistore.api.Revision;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.error.CompactedException;
import io.replistore.api.error.LimitExceededException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.Log;
import io.replistore.api.internal.MessageText;
import io.replistore.api.view.LiveView;
import io.replistore.api.view.ViewListener;
import io.replistore.api.view.ViewOptions;
import io.replistore.api.view.ViewSnapshot;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.common.util.Futures;
import io.replistore.core.internal.recipes.runtime.BlockedRecipes;
import io.replistore.core.internal.recipes.runtime.FirstLoad;
import io.replistore.core.internal.recipes.runtime.ListWatch;
import io.replistore.core.internal.recipes.runtime.RequestFailures;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A live view: lists its range, watches it, and lists it again if it missed events.
 *
 * <p>Only one step of its {@link ListWatch} is active at a time, so only one thread at a time
 * changes the contents. The exception is ending the view, which does not change the snapshot. No
 * lock is held while other objects are called.
 */
public final class RangeView implements LiveView {
  private static final Log log = Slf4jLog.of(RangeView.class);

  private final ViewContext context;
  private final KeyRange range;
  private final boolean isOwn;
  private final Consumer<RangeView> onEnd;
  private final ListWatch listWatch;
  private final List<ViewNotifier> listeners = new CopyOnWriteArrayList<>();
  private final BlockedRecipes.Status status;
  private final Object lock = new Object();

  /** Reads wait until this deadline at most, and only until the load has an outcome. */
  private final Deadline loadDeadline;

  private final CompletableFuture<Void> loadOutcome = new CompletableFuture<>();

  /** Replaced, with the lock held, when a denied listing fails it. */
  private volatile CompletableFuture<ViewSnapshot> ready = new CompletableFuture<>();

  /** Written with the lock held. */
  private volatile ViewState contents = ViewState.NONE;

  @GuardedBy("lock")
  private long listedEpoch;

  @GuardedBy("lock")
  private final RevisionWaiters waiters;

  /**
   * A view that does nothing before {@link #start}.
   *
   * @param isOwn see {@link io.replistore.api.internal.OwnView}
   * @param onEnd called when it has ended
   */
  public RangeView(
      ViewContext context,
      KeyRange range,
      ViewOptions options,
      boolean isOwn,
      Consumer<RangeView> onEnd) {
    this.isOwn = isOwn;
    this.loadDeadline = context.firstLoad().after(context.firstLoad().timeout());
    this.context = context;
    this.range = range;
    this.onEnd = onEnd;
    this.status = context.blocked().add("the live view of", range);
    this.listedEpoch = context.epoch().getAsLong();
    RangeLister lister = new RangeLister(context, range, options, this::held);
    ViewUpdater updater = new ViewUpdater(this, lister, options, context.memory());
    this.listWatch = new ListWatch(context::watches, range, context.ticker(), updater);
    this.waiters = new RevisionWaiters(context.callbacks());
  }

  /** Starts the view. Called once; does not block. */
  public void start() {
    listWatch.start();
  }

  boolean isOwn() {
    return isOwn;
  }

  /** The last content, whether or not the application may read it. */
  TreeSnapshot held() {
    return contents.snapshot();
  }

  boolean needsFirstLoad() {
    ViewState now = contents;
    return !isOwn && now.listings() == 0 && !now.isReadable();
  }

  void onLocalData(TreeSnapshot local) {
    change(now -> now.loadedLocally(local));
  }

  @SuppressWarnings("GuardedBy") // change runs the function with the lock held
  void onListed(TreeSnapshot listed) {
    change(now -> {
      listedEpoch = context.epoch().getAsLong();
      return now.listed(listed);
    });
    ready.complete(listed);
  }

  void onWatching() {
    status.onWorking();
  }

  /** The listing or the watch has failed, and will be repeated. */
  void onRetrying(StoreException failure) {
    change(now -> now.listing(failure));
    if (!(failure instanceof CompactedException)) {
      status.onFailure(failure);
    }
    if (failure instanceof NotPermittedException || failure instanceof LimitExceededException) {
      failWaiting(failure);
    }
  }

  /** Callers do not wait for an operator to grant a permission, or to delete keys. */
  private void failWaiting(StoreException denial) {
    CompletableFuture<ViewSnapshot> denied = ready;
    Runnable notifyWaiters;
    synchronized (lock) {
      if (contents.isClosed()) {
        return;
      }
      ready = denied.isDone() ? denied : new CompletableFuture<>();
      notifyWaiters = waiters.failed(denial);
    }
    loadOutcome.complete(null);
    denied.completeExceptionally(denial);
    notifyWaiters.run();
  }

  void restart() {
    listWatch.restart();
  }

  void relist() {
    listWatch.relist();
  }

  /** Changes the contents, unless the view has ended, and notifies listeners and waiters. */
  void change(UnaryOperator<ViewState> change) {
    Runnable notifyWaiters;
    synchronized (lock) {
      if (contents.isClosed()) {
        return;
      }
      contents = change.apply(contents);
      notifyWaiters = isConfirmed() ? waiters.reached(contents.snapshot()) : () -> {};
    }
    if (contents.isReadable()) {
      loadOutcome.complete(null);
    }
    notifyWaiters.run();
    listeners.forEach(ViewNotifier::signal);
  }

  /** Whether the snapshot follows from a listing, of data that no repair has discarded since. */
  @GuardedBy("lock")
  private boolean isConfirmed() {
    return contents.listings() > 0
        && contents.isReadable()
        && listedEpoch == context.epoch().getAsLong();
  }

  /** Ends the view, because of {@code failure} if that is not null. Any thread. */
  public void end(@Nullable StoreException failure) {
    StoreException reason = failure == null ? new StoreClosedException() : failure;
    Runnable notifyWaiters;
    synchronized (lock) {
      if (contents.isClosed()) {
        return;
      }
      contents = contents.closed(failure);
      notifyWaiters = waiters.failed(reason);
    }
    loadOutcome.complete(null);
    listWatch.close();
    status.close();
    if (failure != null && !RequestFailures.isFinal(failure)) {
      // Code that only reads the snapshot would not notice.
      log.warn(
          "a live view has ended and no longer receives changes range={} reason={}",
          MessageText.line(range.toString()),
          MessageText.line(StoreException.describe(failure)));
    }
    onEnd.accept(this);
    ready.completeExceptionally(reason);
    notifyWaiters.run();
    listeners.forEach(ViewNotifier::signal);
  }

  static StoreException asStoreException(Throwable failure) {
    return StoreException.unexpected("a live view failed", Futures.cause(failure));
  }

  @Override
  public KeyRange range() {
    return range;
  }

  @Override
  public TreeSnapshot snapshot() {
    ViewState now = contents;
    return now.isReadable() || isOwn ? now.snapshot() : awaitLoad();
  }

  /** The load runs on threads that call no application code, so a listener may wait for it. */
  private TreeSnapshot awaitLoad() {
    FirstLoad.await(loadOutcome, loadDeadline);
    ViewState now = contents;
    if (now.isReadable()) {
      return now.snapshot();
    }
    StoreException failure = now.failure();
    if (now.isClosed() || now.isOutgrown() || failure instanceof NotPermittedException) {
      throw failure == null ? new StoreClosedException() : failure;
    }
    throw context.firstLoad().notLoaded("the view", failure);
  }

  @Override
  public State state() {
    return contents.state();
  }

  @Override
  public Optional<StoreException> failure() {
    return Optional.ofNullable(contents.failure());
  }

  @Override
  public CompletableFuture<ViewSnapshot> ready() {
    // Each waiter is completed in its own task, and gets its own copy of a failure.
    CompletableFuture<ViewSnapshot> first = ready;
    ViewState now = contents;
    if (!first.isDone() && now.isOutgrown()) {
      return CompletableFuture.failedFuture(Objects.requireNonNull(now.failure()));
    }
    CompletableFuture<ViewSnapshot> reported =
        first.isDone()
            ? first
            : first.whenCompleteAsync((listed, failure) -> {}, context.callbacks());
    return reported.exceptionally(failure -> {
      throw asStoreException(failure).copy();
    });
  }

  @Override
  public CompletableFuture<ViewSnapshot> await(Revision revision) {
    CompletableFuture<ViewSnapshot> waiter = new CompletableFuture<>();
    synchronized (lock) {
      if (!contents.snapshot().revision().isBefore(revision) && isConfirmed()) {
        return CompletableFuture.completedFuture(contents.snapshot());
      }
      if (contents.isClosed() || contents.isOutgrown()) {
        StoreException failure = contents.failure();
        return CompletableFuture.failedFuture(
            failure == null ? new StoreClosedException() : failure);
      }
      waiters.add(revision, waiter);
    }
    var _ =
        context
            .fresh()
            .get(range.start(), o -> o.serializable().notOlderThan(revision))
            .whenComplete((reached, failure) -> catchUp(revision, waiter, failure));
    return waiter;
  }

  /** This member has reached {@code revision}, or has failed to do so. */
  private void catchUp(
      Revision revision, CompletableFuture<ViewSnapshot> waiter, @Nullable Throwable failure) {
    if (failure == null) {
      listWatch.requestProgress();
      return;
    }
    synchronized (lock) {
      waiters.remove(revision, waiter);
    }
    context.callbacks().execute(() -> waiter.completeExceptionally(asStoreException(failure)));
  }

  @Override
  public Subscription addListener(ViewListener listener) {
    Objects.requireNonNull(listener, "listener");
    ViewNotifier turn =
        new ViewNotifier(listener, () -> contents, context.listeners(), listeners::remove);
    listeners.add(turn);
    turn.signal();
    return turn;
  }

  @Override
  public void close() {
    end(null);
  }
}
