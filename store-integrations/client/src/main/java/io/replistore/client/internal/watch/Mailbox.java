package io.replistore.client.internal.watch;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.internal.Log;
import io.replistore.api.watch.WatchListener;
import io.replistore.api.watch.WatchSignal;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.threads.CoalescingTask;
import io.replistore.core.internal.common.threads.StartsSuspended;
import io.replistore.core.internal.common.util.FailedAssertions;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** The signals that wait for one listener, which is called on one thread at a time. Thread-safe. */
final class Mailbox {
  private static final Log log = Slf4jLog.of(Mailbox.class);

  /** How many signals are delivered before other watchers get the thread. */
  private static final int SIGNALS_PER_TURN = 64;

  /** After so many calls of {@link #tick}, a suspension is a stall. */
  private static final int STALLED_TICKS = 2;

  private final WatchListener listener;
  private final Limits limits;
  private final Runnable onDrained;
  private final Runnable onEnded;
  private final CoalescingTask turn;

  @GuardedBy("this")
  private final ArrayDeque<Queued> queue = new ArrayDeque<>();

  @GuardedBy("this")
  private int events;

  @GuardedBy("this")
  private boolean isSuspended;

  @GuardedBy("this")
  private int suspendedTicks;

  @GuardedBy("this")
  private boolean wasFull;

  @GuardedBy("this")
  private @Nullable WatchSignal last;

  private volatile boolean isEnded;

  /**
   * What may wait.
   *
   * @param eventsMax for each mailbox
   * @param bytesMax for all of them, which have {@code bytes} now
   */
  record Limits(int eventsMax, long bytesMax, AtomicLong bytes) {}

  private record Queued(WatchSignal signal, long bytes) {}

  /**
   * Calls {@code listener} on {@code threads}, unless it {@link StartsSuspended}.
   *
   * @param onDrained called when it is empty again after {@link #isFull} returned true
   * @param onEnded called after the last signal
   */
  Mailbox(
      WatchListener listener,
      Executor threads,
      Limits limits,
      Runnable onDrained,
      Runnable onEnded) {
    this.listener = listener;
    this.limits = limits;
    this.onDrained = onDrained;
    this.onEnded = onEnded;
    this.isSuspended = listener instanceof StartsSuspended;
    this.turn = new CoalescingTask(isSuspended ? Runnable::run : threads, this::deliver);
  }

  void add(WatchSignal signal, long bytes) {
    synchronized (this) {
      if (last != null) {
        return;
      }
      if (!queue.isEmpty()
          && queue.getLast().signal() instanceof WatchSignal.Progress
          && signal instanceof WatchSignal.Progress) {
        queue.removeLast();
      }
      queue.add(new Queued(signal, bytes));
      events += signal.events().size();
      limits.bytes().addAndGet(bytes);
    }
    turn.signal();
  }

  /**
   * Whether the watch is to be paused until {@code onDrained} is called. A suspension counts only
   * after {@link #shed} has dropped events: a pause costs a new server watch, and the position of a
   * paused watcher ages until it is compacted, even if its range is quiet.
   */
  synchronized boolean isFull() {
    wasFull |=
        events >= limits.eventsMax() || (events > 0 && limits.bytes().get() > limits.bytesMax());
    return wasFull;
  }

  /** Called at a fixed interval. Returns whether the watcher has just stalled. */
  synchronized boolean tick() {
    return isSuspended && suspendedTicks < STALLED_TICKS && ++suspendedTicks == STALLED_TICKS;
  }

  /**
   * Removes the signals that a suspended watcher may not keep, and returns them, newest first. It
   * keeps none once it has stalled, and leaves half of the budget to the listeners that run.
   */
  synchronized List<WatchSignal> shed() {
    List<WatchSignal> dropped = new ArrayList<>();
    while (isSuspended
        && last == null
        && events > 0
        && (suspendedTicks == STALLED_TICKS || limits.bytes().get() > limits.bytesMax() / 2)) {
      dropped.add(release(queue.removeLast()));
      wasFull = true;
    }
    return dropped;
  }

  synchronized void suspend() {
    isSuspended = true;
  }

  void resume() {
    synchronized (this) {
      isSuspended = false;
      suspendedTicks = 0;
    }
    turn.signal();
  }

  /** Makes {@code signal} the last one, after those that wait. */
  void endAfterQueued(WatchSignal signal) {
    synchronized (this) {
      last = last == null ? signal : last;
    }
    turn.signal();
  }

  /** Drops the signals that wait, and makes {@code signal} the last one unless there is one. */
  void end(WatchSignal signal) {
    synchronized (this) {
      // A last signal that waits behind dropped events would misstate the position.
      last = last == null || !queue.isEmpty() ? signal : last;
      queue.forEach(this::release);
      queue.clear();
    }
    turn.signal();
  }

  /** The revision of the first event that waits, or {@code otherwise}. */
  synchronized long firstRevision(long otherwise) {
    return queue.stream()
        .flatMap(queued -> queued.signal().events().stream())
        .findFirst()
        .map(event -> event.revision().value())
        .orElse(otherwise);
  }

  synchronized boolean isEnding() {
    return last != null;
  }

  boolean isEnded() {
    return isEnded;
  }

  private void deliver() {
    for (int count = 0; count < SIGNALS_PER_TURN; count++) {
      WatchSignal signal = isEnded ? null : take();
      if (signal == null) {
        if (takeDrained()) {
          onDrained.run();
        }
        return;
      }
      try {
        listener.onSignal(signal);
      } catch (Throwable e) { // errors too, or a failed assertion would end no watcher
        log.warn("a watch listener threw an exception; closing its watcher", e);
        end(new WatchSignal.Closed(e));
        // A test's listener that expects only events also receives the signal of the final close.
        if (!(signal instanceof WatchSignal.Closed)) {
          FailedAssertions.current().add(e);
        }
      }
      switch (signal) {
        case WatchSignal.Closed _, WatchSignal.Compacted _ -> {
          onEnded.run();
          isEnded = true;
        }
        case WatchSignal.Events _, WatchSignal.Progress _ -> {}
      }
    }
    turn.signal();
  }

  private synchronized @Nullable WatchSignal take() {
    if (queue.isEmpty()) {
      return last;
    }
    return isSuspended ? null : release(queue.remove());
  }

  private synchronized WatchSignal release(Queued removed) {
    events -= removed.signal().events().size();
    limits.bytes().addAndGet(-removed.bytes());
    return removed.signal();
  }

  private synchronized boolean takeDrained() {
    boolean isDrained = wasFull && !isSuspended && queue.isEmpty();
    wasFull &= !isDrained;
    return isDrained;
  }
}
