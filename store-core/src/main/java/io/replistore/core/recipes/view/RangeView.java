package io.replistore.core.recipes.view;

import io.replistore.api.KeyRange;
import io.replistore.api.Revision;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.error.CompactedException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.view.LiveView;
import io.replistore.api.view.ViewListener;
import io.replistore.api.view.ViewOptions;
import io.replistore.api.view.ViewSnapshot;
import io.replistore.api.watch.Watcher;
import io.replistore.core.recipes.request.RequestFailures;
import io.replistore.core.time.Backoff;
import io.replistore.core.time.Ticker;
import io.replistore.core.util.Futures;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A live view: lists its range, watches it, and lists it again if it missed events.
 *
 * <pre>
 *   list ---> follow ---> compacted
 *    ^  ^_ not now _|        |
 *    |_______________________|
 * </pre>
 *
 * <p>Only one of these steps is active at a time, so only one thread at a time changes the
 * contents. The exception is ending the view, which does not change the snapshot. No lock is held
 * while other objects are called.
 */
public final class RangeView implements LiveView {
  private static final Logger log = LoggerFactory.getLogger(RangeView.class);

  private final ViewContext context;
  private final KeyRange range;
  private final ViewOptions options;
  private final Consumer<RangeView> onEnd;
  private final RangeLister listing;
  private final List<ViewNotifier> listeners = new CopyOnWriteArrayList<>();
  private final CompletableFuture<ViewSnapshot> ready = new CompletableFuture<>();

  private final ReentrantLock lock = new ReentrantLock();
  // Guarded by lock, down to "retry"; the contents are read without it.
  private volatile ViewState contents = ViewState.NONE;
  private final RevisionWaiters waiters;
  private @Nullable Watcher watcher;
  private Ticker.@Nullable Timer retry;

  /** The delays between attempts to read the range. */
  private final Backoff retryDelay = new Backoff();

  /** A view that does nothing before {@link #start}; {@code onEnd} is called when it has ended. */
  public RangeView(
      ViewContext context, KeyRange range, ViewOptions options, Consumer<RangeView> onEnd) {
    this.context = context;
    this.range = range;
    this.options = options;
    this.onEnd = onEnd;
    this.listing = new RangeLister(context, range, options, this::snapshot);
    this.waiters = new RevisionWaiters(context.callbacks());
  }

  /** Starts the view. Called once; does not block. */
  public void start() {
    list();
  }

  private void list() {
    CompletableFuture<?> unused =
        listing
            .read()
            .whenComplete(
                (listed, failure) -> {
                  if (failure == null) {
                    follow(listed);
                  } else {
                    listLater(asStoreException(failure));
                  }
                });
  }

  private void follow(TreeSnapshot listed) {
    retryDelay.reset();
    change(now -> now.listed(listed));
    ready.complete(listed);
    long number = contents.listings();
    try {
      Revision from = listed.revision().next();
      ViewUpdater follower = new ViewUpdater(this, options);
      adopt(context.watches().watch(range, o -> o.from(from), follower), number);
    } catch (RuntimeException e) {
      listLater(asStoreException(e));
    }
  }

  /**
   * Stores the watcher that follows listing {@code number}, or closes it if it is no longer needed.
   */
  private void adopt(Watcher started, long number) {
    boolean kept;
    boolean awaited;
    lock.lock();
    try {
      kept = contents.state() == State.LIVE && contents.listings() == number;
      watcher = kept ? started : watcher;
      awaited = !waiters.isEmpty();
    } finally {
      lock.unlock();
    }
    if (!kept) {
      started.close();
    } else if (awaited) {
      started.requestProgress();
    }
  }

  /** Advances the view to {@code next}. Called by the watcher. */
  void moveTo(TreeSnapshot next) {
    change(now -> now.moved(next));
  }

  /** Relists after the watcher has missed events and ended. */
  void listAgain() {
    change(now -> now.listing(null));
    list();
  }

  private void listLater(StoreException failure) {
    boolean isOver =
        !(failure instanceof UnavailableException) && !(failure instanceof CompactedException);
    if (isOver) {
      end(failure);
      return;
    }
    change(now -> now.listing(failure));
    Ticker.Timer timer = context.ticker().schedule(retryDelay.next(), this::listIfOpen);
    lock.lock();
    try {
      retry = timer;
    } finally {
      lock.unlock();
    }
  }

  private void listIfOpen() {
    if (!contents.isClosed()) {
      list();
    }
  }

  /** Changes the contents, unless the view has ended, and notifies listeners and waiters. */
  private void change(UnaryOperator<ViewState> change) {
    Runnable notifyWaiters;
    lock.lock();
    try {
      if (contents.isClosed()) {
        return;
      }
      contents = change.apply(contents);
      notifyWaiters = waiters.reached(contents.snapshot());
    } finally {
      lock.unlock();
    }
    notifyWaiters.run();
    listeners.forEach(ViewNotifier::signal);
  }

  /** Ends the view, because of {@code failure} if that is not null. Any thread. */
  public void end(@Nullable StoreException failure) {
    StoreException reason = failure == null ? new StoreClosedException() : failure;
    Runnable notifyWaiters;
    Watcher lastWatcher;
    Ticker.Timer lastRetry;
    lock.lock();
    try {
      if (contents.isClosed()) {
        return;
      }
      contents = contents.closed(failure);
      notifyWaiters = waiters.failed(reason);
      lastWatcher = watcher;
      lastRetry = retry;
    } finally {
      lock.unlock();
    }
    if (lastWatcher != null) {
      lastWatcher.close();
    }
    if (lastRetry != null) {
      lastRetry.cancel();
    }
    if (failure != null && !RequestFailures.isFinal(failure)) {
      // Code that only reads the snapshot would not notice.
      log.warn(
          "a live view has ended and no longer receives changes range={} reason={}",
          range,
          StoreException.describe(failure));
    }
    onEnd.accept(this);
    ready.completeExceptionally(reason);
    notifyWaiters.run();
    listeners.forEach(ViewNotifier::signal);
  }

  /** Converts any exception to a StoreException for the application. */
  static StoreException asStoreException(Throwable failure) {
    return StoreException.unexpected("a live view failed", Futures.cause(failure));
  }

  @Override
  public KeyRange range() {
    return range;
  }

  @Override
  public TreeSnapshot snapshot() {
    return contents.snapshot();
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
    CompletableFuture<ViewSnapshot> reported =
        ready.isDone()
            ? ready
            : ready.whenCompleteAsync((listed, failure) -> {}, context.callbacks());
    return reported.exceptionally(
        failure -> {
          throw asStoreException(failure).copy();
        });
  }

  @Override
  public CompletableFuture<ViewSnapshot> await(Revision revision) {
    CompletableFuture<ViewSnapshot> waiter = new CompletableFuture<>();
    lock.lock();
    try {
      if (!contents.snapshot().revision().isBefore(revision)) {
        return CompletableFuture.completedFuture(contents.snapshot());
      }
      if (contents.isClosed()) {
        StoreException failure = contents.failure();
        return CompletableFuture.failedFuture(
            failure == null ? new StoreClosedException() : failure);
      }
      waiters.add(revision, waiter);
    } finally {
      lock.unlock();
    }
    CompletableFuture<?> unused =
        context
            .fresh()
            .get(RangeLister.ANY_KEY, o -> o.serializable().notOlderThan(revision))
            .whenComplete((reached, failure) -> catchUp(revision, waiter, failure));
    return waiter;
  }

  /** This member has reached {@code revision}, or has failed to do so. */
  private void catchUp(
      Revision revision, CompletableFuture<ViewSnapshot> waiter, @Nullable Throwable failure) {
    Watcher current;
    lock.lock();
    try {
      if (failure != null) {
        waiters.remove(revision, waiter);
      }
      current = watcher;
    } finally {
      lock.unlock();
    }
    if (failure != null) {
      context.callbacks().execute(() -> waiter.completeExceptionally(asStoreException(failure)));
    } else if (current != null) {
      current.requestProgress();
    }
  }

  @Override
  public Subscription addListener(ViewListener listener) {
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
