package io.replistore.core.internal.store.watch;

import io.replistore.api.watch.Event;
import io.replistore.api.watch.WatchListener;
import io.replistore.api.watch.WatchSignal;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Records one watcher's signals, and can run an action on each. */
final class WatchRecorder implements WatchListener {
  private final List<WatchSignal> signals = new CopyOnWriteArrayList<>();
  private final WatchListener also;

  WatchRecorder() {
    this(signal -> {});
  }

  /** Calls {@code also} after recording the signal. */
  WatchRecorder(WatchListener also) {
    this.also = also;
  }

  @Override
  public void onSignal(WatchSignal signal) {
    signals.add(signal);
    also.onSignal(signal);
  }

  List<WatchSignal> signals() {
    return signals;
  }

  List<Event> events() {
    return signals.stream().flatMap(signal -> signal.events().stream()).toList();
  }

  /** The events as {@code revision:key=value}, or {@code revision:key} for a delete. */
  List<String> texts() {
    return events().stream().map(WatchRecorder::text).toList();
  }

  private static String text(Event event) {
    String text = event.revision() + ":" + event.key().utf8();
    return event.type() == Event.Type.DELETE ? text : text + "=" + event.keyValue().valueUtf8();
  }

  List<Long> progress() {
    return signals.stream()
        .filter(WatchSignal.Progress.class::isInstance)
        .map(signal -> ((WatchSignal.Progress) signal).revision().value())
        .toList();
  }

  WatchSignal last() {
    return signals.get(signals.size() - 1);
  }
}
