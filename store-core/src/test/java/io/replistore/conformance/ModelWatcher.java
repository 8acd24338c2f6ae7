package io.replistore.conformance;

import io.replistore.api.KeyRange;
import io.replistore.api.Revision;
import io.replistore.api.error.CompactedException;
import io.replistore.api.watch.Event;
import io.replistore.api.watch.WatchListener;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.WatchSignal;
import io.replistore.api.watch.Watcher;
import java.util.List;

/**
 * A watcher of a {@link ModelStore}. Everything is delivered before the call that caused it
 * returns.
 */
final class ModelWatcher implements Watcher {
  private final ModelStore store;
  private final KeyRange range;
  private final WatchOptions options;
  private final WatchListener listener;
  private boolean isEnded;

  ModelWatcher(ModelStore store, KeyRange range, WatchOptions options, WatchListener listener) {
    this.store = store;
    this.range = range;
    this.options = options;
    this.listener = listener;
  }

  /** Delivers the matching {@code events} once the store has reached {@code revision}. */
  void take(List<Event> events, Revision revision) {
    List<Event> wanted = events.stream().filter(this::isWanted).map(this::shown).toList();
    if (!wanted.isEmpty()) {
      listener.onSignal(new WatchSignal.Events(wanted, revision));
    }
  }

  private boolean isWanted(Event event) {
    boolean typeWanted = event.type() == Event.Type.PUT ? options.puts() : options.deletes();
    boolean isEarly = options.start().filter(s -> event.revision().compareTo(s) < 0).isPresent();
    return typeWanted && !isEarly && range.contains(event.key());
  }

  private Event shown(Event event) {
    Event.Previous previous = event.previous();
    if (!options.previous()) {
      previous = Event.Previous.NOT_REQUESTED;
    } else if (event.previousKeyValue() != null && store.isPreviousCompacted(event.revision())) {
      previous = Event.Previous.COMPACTED;
    }
    return previous == Event.Previous.PRESENT
        ? event
        : new Event(event.type(), event.keyValue(), previous, null);
  }

  @Override
  public KeyRange range() {
    return range;
  }

  @Override
  public void requestProgress() {
    if (!isEnded) {
      listener.onSignal(new WatchSignal.Progress(store.revision()));
    }
  }

  @Override
  public void suspend() {
    throw new UnsupportedOperationException();
  }

  @Override
  public void resume() {
    throw new UnsupportedOperationException();
  }

  @Override
  public boolean isEnded() {
    return isEnded;
  }

  void end(CompactedException cause) {
    end(new WatchSignal.Compacted(cause.requested(), cause.compactRevision()));
  }

  @Override
  public void close() {
    if (!isEnded) {
      end(new WatchSignal.Closed(null));
    }
  }

  private void end(WatchSignal last) {
    isEnded = true;
    store.remove(this);
    listener.onSignal(last);
  }
}
