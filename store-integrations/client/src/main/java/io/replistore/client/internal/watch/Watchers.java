package io.replistore.client.internal.watch;

import io.replistore.api.KeyRange;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.error.InvalidRangeException;
import io.replistore.api.error.OverloadedException;
import io.replistore.api.error.ResponseTooLargeException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.internal.Log;
import io.replistore.api.watch.WatchListener;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.WatchSignal;
import io.replistore.api.watch.Watcher;
import io.replistore.client.internal.route.Login;
import io.replistore.client.internal.route.Position;
import io.replistore.client.internal.route.Router;
import io.replistore.client.internal.transport.Connection;
import io.replistore.client.internal.transport.Loop;
import io.replistore.client.internal.transport.Rejection;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.memory.MemoryBudget;
import io.replistore.core.internal.common.threads.Tasks;
import io.replistore.core.internal.common.time.Backoff;
import io.replistore.gateway.shaded.etcd.WatchPb.WatchResponse;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * All watchers of a client. Each is created from its next revision on every new stream, so an
 * outage causes no gap and no duplicate, and ends none. The public methods may be called by any
 * thread.
 */
public final class Watchers implements WatchStream.Observer {
  private static final Log log = Slf4jLog.of(Watchers.class);
  private static final int SHORT_STREAMS_LOGGED = 6;

  /** How often quiet watchers are advanced, so that they do not resume at a compacted revision. */
  private static final Duration ADVANCE_INTERVAL = Duration.ofSeconds(1);

  private static final Duration OVERLOAD_PAUSE = Duration.ofSeconds(1);

  private final Loop loop;
  private final Router router;
  private final Login login;
  private final Position position;
  private final StoreLimits limits;
  private final Mailbox.Limits backlog;
  private final Set<RemoteWatcher> all = ConcurrentHashMap.newKeySet();
  private volatile boolean isClosed;

  // Only used on the loop.
  private final ProgressRequests progress;
  private final Backoff backoff = new Backoff(Duration.ofMillis(50), Duration.ofSeconds(2));
  private @Nullable WatchStream stream;
  private boolean isPausing;
  private long openedNanos;
  private int shortStreams;

  public Watchers(
      Loop loop,
      Router router,
      Login login,
      Position position,
      StoreLimits limits,
      MemoryBudget memory) {
    this.loop = loop;
    this.router = router;
    this.login = login;
    this.position = position;
    this.limits = limits;
    this.backlog =
        new Mailbox.Limits(
            limits.watcherBacklogEventsMax(),
            memory.bytes(MemoryBudget.Row.WATCH_EVENTS),
            new AtomicLong());
    this.progress = new ProgressRequests(loop, position, () -> stream);
    router.addListener(this::connect);
    position.onReset(this::onReset);
    loop.schedule(ADVANCE_INTERVAL, this::advanceAll);
  }

  public int count() {
    return all.size();
  }

  /** Opens a watcher, whose listener is called on {@code threads}. */
  public Watcher open(
      KeyRange range, WatchOptions options, WatchListener listener, Executor threads) {
    if (range.isEmpty()) {
      throw new InvalidRangeException(range.start(), range.start());
    }
    Objects.requireNonNull(listener, "listener");
    if (all.size() >= limits.watchersMax()) {
      throw new OverloadedException("watchersMax", limits.watchersMax());
    }
    // Without a start revision, etcd would let a write that follows overtake the watch.
    long known = position.revision();
    long start =
        options.start().map(from -> Math.max(1, from.value())).orElse(known == 0 ? 0 : known + 1);
    RemoteWatcher watcher =
        new RemoteWatcher(
            this,
            range,
            options,
            start,
            own -> new Mailbox(listener, threads, backlog, () -> update(own), () -> forget(own)));
    all.add(watcher);
    if (isClosed) {
      all.remove(watcher);
      throw new StoreClosedException();
    }
    update(watcher);
    options.progressInterval().ifPresent(interval -> onLoop(() -> reportIfIdle(watcher, interval)));
    return watcher;
  }

  private void onLoop(Runnable task) {
    boolean _ = Tasks.isTaken(loop, task); // If not, the watchers have ended.
  }

  private void forget(RemoteWatcher watcher) {
    all.remove(watcher);
    update(watcher);
  }

  /** Creates or cancels the server's watch, as the watcher's state requires. */
  void update(RemoteWatcher watcher) {
    onLoop(() -> {
      connect();
      place(watcher);
    });
  }

  void requestProgress(RemoteWatcher watcher) {
    onLoop(() -> {
      if (!watcher.mailbox().isEnding()) {
        progress.add(watcher, true);
      }
    });
  }

  private void reportIfIdle(RemoteWatcher watcher, Duration interval) {
    long signals = watcher.signals();
    if (!watcher.mailbox().isEnding()) {
      Duration delay = Collections.max(List.of(interval, WatchOptions.PROGRESS_INTERVAL_MIN));
      watcher.setIdleTimer(
          loop.schedule(
              delay,
              () -> {
                if (watcher.signals() == signals && !watcher.mailbox().isFull()) {
                  progress.add(watcher, true);
                }
                reportIfIdle(watcher, interval);
              }));
    }
  }

  private void place(RemoteWatcher watcher) {
    assert loop.isCurrent();
    boolean isEnding = watcher.mailbox().isEnding();
    if (isEnding) {
      progress.remove(watcher);
      watcher.setIdleTimer(() -> {});
    }
    shed(watcher);
    if (stream == null) {
      return;
    }
    if (isEnding || watcher.mailbox().isFull()) {
      stream.remove(watcher);
    } else if (!stream.contains(watcher)) {
      watcher.startAfter(position.revision());
      stream.add(watcher);
    }
  }

  /** Has the signals that the mailbox cannot keep sent again, by a new watch on the server. */
  private void shed(RemoteWatcher watcher) {
    List<WatchSignal> dropped = watcher.mailbox().shed();
    for (WatchSignal signal : dropped) {
      if (signal instanceof WatchSignal.Events events) {
        watcher.rewindTo(events);
      }
    }
    if (stream != null && !dropped.isEmpty()) {
      stream.remove(watcher);
    }
    if (dropped.stream().anyMatch(WatchSignal.Progress.class::isInstance)) {
      progress.add(watcher, true);
    }
  }

  /** Moves the watchers to the current endpoint, unless they are there. */
  private void connect() {
    Connection connection = router.connection();
    if (connection == null
        || isClosed
        || all.isEmpty()
        || (stream != null && stream.isOn(connection))) {
      return;
    }
    closeStream();
    all.forEach(watcher -> watcher.startAfter(position.revision()));
    if (isPausing) {
      return;
    }
    if (login.isNeeded()) {
      isPausing = true;
      var _ = login.run(connection).whenComplete((done, failure) -> pause());
      return;
    }
    stream = new WatchStream(connection, login.token(), this);
    openedNanos = loop.nanos();
    all.forEach(this::place);
    progress.sendSoon();
  }

  private void closeStream() {
    if (stream != null) {
      stream.close();
      stream = null;
    }
  }

  private void pause() {
    isPausing = true;
    loop.schedule(
        backoff.next(),
        () -> {
          isPausing = false;
          connect();
        });
  }

  @Override
  public void onEnd(Rejection reason, String text) {
    if (reason.needsLogin() && stream != null) {
      login.invalidate(stream.token(), reason);
    }
    if (loop.nanos() - openedNanos > OVERLOAD_PAUSE.toNanos()) {
      backoff.reset();
      shortStreams = 0;
    } else if (++shortStreams == SHORT_STREAMS_LOGGED) {
      log.warn("watchers receive no events, because their stream keeps failing reason={}", text);
    }
    closeStream();
    pause();
  }

  @Override
  public void onAdvanced(RemoteWatcher watcher) {
    if (watcher.partialBytes() > limits.responseBytesMax()) {
      watcher
          .mailbox()
          .endAfterQueued(
              new WatchSignal.Closed(
                  new ResponseTooLargeException(
                      limits.responseBytesMax(), watcher.partialBytes())));
    }
    position.advance(watcher.newestSeen());
    progress.check(watcher);
    place(watcher);
  }

  @Override
  public void onProgressUnproven() {
    progress.sendSoon();
  }

  @Override
  public void onCancelled(RemoteWatcher watcher, WatchResponse response, boolean hadStartedEarly) {
    long compacted = response.getCompactRevision();
    String text = response.getCancelReason();
    Rejection reason = Rejection.of(text);
    if (compacted != 0 && hadStartedEarly && compacted <= watcher.next()) {
      place(watcher);
    } else if (compacted != 0) {
      end(watcher, new WatchSignal.Compacted(Revision.of(watcher.next()), Revision.of(compacted)));
    } else if (reason.needsLogin() || reason == Rejection.NO_LEADER) {
      onEnd(reason, text);
    } else if (reason == Rejection.OVERLOADED) {
      loop.schedule(Backoff.jittered(OVERLOAD_PAUSE), () -> place(watcher));
    } else {
      end(
          watcher,
          new WatchSignal.Closed(
              reason == Rejection.DENIED
                  ? login.denied("watching " + watcher.range())
                  : new UnavailableException("the server has cancelled the watch: " + text)));
    }
  }

  private void end(RemoteWatcher watcher, WatchSignal last) {
    watcher.mailbox().endAfterQueued(last);
    place(watcher);
  }

  private void advanceAll() {
    for (RemoteWatcher watcher : all) {
      if (watcher.mailbox().tick()) {
        place(watcher);
      }
      if (stream != null && stream.contains(watcher) && watcher.next() <= position.revision()) {
        progress.add(watcher, false);
      }
    }
    loop.schedule(ADVANCE_INTERVAL, this::advanceAll);
  }

  /** The new history may be shorter, and listeners resume at the compact revision. */
  private void onReset() {
    closeStream();
    for (RemoteWatcher watcher : all) {
      long needed = watcher.mailbox().firstRevision(watcher.next());
      watcher
          .mailbox()
          .end(
              new WatchSignal.Compacted(
                  Revision.of(needed), Revision.of(Math.min(needed, position.revision() + 1))));
    }
  }

  /** Ends all watchers, and rejects new ones. */
  public void close() {
    isClosed = true;
    all.forEach(RemoteWatcher::close);
  }
}
