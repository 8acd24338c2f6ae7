package io.replistore.client.internal.watch;

import io.replistore.api.KeyRange;
import io.replistore.api.Revision;
import io.replistore.api.watch.Event;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.WatchSignal;
import io.replistore.api.watch.Watcher;
import io.replistore.client.internal.wire.Responses;
import io.replistore.core.internal.common.memory.MemoryBudget;
import io.replistore.core.time.Ticker;
import io.replistore.gateway.shaded.etcd.MvccPb;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * One watcher and its position, which outlasts the watches that it has on servers. The methods of
 * {@link Watcher} may be called by any thread, and all others only on the loop.
 */
final class RemoteWatcher implements Watcher {
  private final Watchers owner;
  private final KeyRange range;
  private final WatchOptions options;
  private final Mailbox mailbox;

  /** All events below this revision are in the mailbox or delivered; 0 before the first probe. */
  private long next;

  /** The events of a revision whose last fragment has yet to arrive. */
  private final List<MvccPb.Event> partial = new ArrayList<>();

  private long partialBytes;
  private long signals;
  private long newestSeen;
  private Ticker.Timer idleTimer = () -> {};

  RemoteWatcher(
      Watchers owner,
      KeyRange range,
      WatchOptions options,
      long next,
      Function<RemoteWatcher, Mailbox> mailbox) {
    this.owner = owner;
    this.range = range;
    this.options = options;
    this.next = next;
    this.mailbox = mailbox.apply(this);
  }

  WatchOptions options() {
    return options;
  }

  Mailbox mailbox() {
    return mailbox;
  }

  long next() {
    return next;
  }

  /** How many signals it has got. */
  long signals() {
    return signals;
  }

  /** The newest revision that a server has reported to it. */
  long newestSeen() {
    return newestSeen;
  }

  /** Replaces the timer of its progress interval. */
  void setIdleTimer(Ticker.Timer timer) {
    idleTimer.cancel();
    idleTimer = timer;
  }

  /** Sets the start of a watcher that was opened before any revision was known. */
  void startAfter(long revision) {
    next = next == 0 ? revision + 1 : next;
  }

  /** The mailbox has dropped {@code events}, and all later ones. */
  void rewindTo(WatchSignal.Events events) {
    next = events.events().getFirst().revision().value();
  }

  /** Its watch on the server is gone. */
  void dropPartial() {
    partial.clear();
    partialBytes = 0;
  }

  /** The size of the revision that is incomplete. */
  long partialBytes() {
    return partialBytes;
  }

  /** Queues the complete revisions. Events below {@link #next} were queued before. */
  void onEvents(List<MvccPb.Event> received, boolean isFragment) {
    for (MvccPb.Event event : received) {
      if (revisionOf(event) >= next) {
        partial.add(event);
        partialBytes += event.getSerializedSize();
      }
    }
    int complete = partial.size();
    while (isFragment
        && complete > 0
        && revisionOf(partial.get(complete - 1)) == revisionOf(partial.getLast())) {
      complete--;
    }
    if (complete == 0) {
      return;
    }
    List<MvccPb.Event> whole = partial.subList(0, complete);
    List<Event> events = new ArrayList<>(complete);
    long bytes = 0;
    for (MvccPb.Event event : whole) {
      events.add(Responses.event(event, options.previous()));
      bytes += event.getSerializedSize();
    }
    next = revisionOf(whole.get(complete - 1)) + 1;
    newestSeen = next - 1;
    whole.clear();
    partialBytes -= bytes;
    signals++;
    mailbox.add(
        new WatchSignal.Events(events, Revision.of(next - 1)),
        bytes + (long) complete * MemoryBudget.ENTRY_OVERHEAD_BYTES);
  }

  private static long revisionOf(MvccPb.Event event) {
    return event.getKv().getModRevision();
  }

  /** The server has sent all events up to {@code revision}. */
  void onProgress(long revision) {
    newestSeen = revision;
    if (partial.isEmpty()) {
      next = Math.max(next, revision + 1);
    }
  }

  void reportProgress() {
    signals++;
    mailbox.add(new WatchSignal.Progress(Revision.of(next - 1)), 0);
  }

  @Override
  public KeyRange range() {
    return range;
  }

  @Override
  public void requestProgress() {
    owner.requestProgress(this);
  }

  @Override
  public void suspend() {
    mailbox.suspend();
  }

  @Override
  public void resume() {
    mailbox.resume();
  }

  @Override
  public boolean isEnded() {
    return mailbox.isEnded();
  }

  @Override
  public void close() {
    mailbox.end(new WatchSignal.Closed(null));
    owner.update(this);
  }
}
