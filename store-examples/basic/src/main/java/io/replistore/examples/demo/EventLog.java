package io.replistore.examples.demo;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.Revision;
import io.replistore.api.watch.Event;
import io.replistore.api.watch.WatchHandler;
import io.replistore.api.watch.WatchSignal;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** Records the events of a watcher, and lets other threads wait for them. */
final class EventLog implements WatchHandler {
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();

  @GuardedBy("lock")
  private final List<Event> events = new ArrayList<>();

  @GuardedBy("lock")
  private @Nullable String ended;

  @Override
  public void onEvents(WatchSignal.Events signal) {
    lock.lock();
    try {
      events.addAll(signal.events());
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void onCompacted(WatchSignal.Compacted compacted) {
    end("a compaction");
  }

  @Override
  public void onClosed(WatchSignal.Closed closed) {
    end(closed.isOrderly() ? "a close" : String.valueOf(closed.cause()));
  }

  /** Waits for an event at or above {@code revision}, and returns all events so far. */
  List<Event> awaitRevision(Revision revision) {
    lock.lock();
    try {
      long nanos = Waits.TIMEOUT.toNanos();
      while (newest().compareTo(revision) < 0) {
        NotSoException.unless(ended == null, "the watcher was ended by " + ended);
        NotSoException.unless(nanos > 0, "the watcher did not see revision " + revision);
        nanos = changed.awaitNanos(nanos);
      }
      return List.copyOf(events);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new NotSoException("interrupted");
    } finally {
      lock.unlock();
    }
  }

  @GuardedBy("lock")
  private Revision newest() {
    return events.isEmpty() ? Revision.ZERO : events.getLast().revision();
  }

  private void end(String cause) {
    lock.lock();
    try {
      ended = cause;
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }
}
