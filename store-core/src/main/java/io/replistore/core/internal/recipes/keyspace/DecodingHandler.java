package io.replistore.core.internal.recipes.keyspace;

import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.StoredList;
import io.replistore.api.error.UndecodableException;
import io.replistore.api.keyspace.KeyChange;
import io.replistore.api.keyspace.KeyChanges;
import io.replistore.api.keyspace.KeySpaceWatcher;
import io.replistore.api.watch.Event;
import io.replistore.api.watch.WatchHandler;
import io.replistore.api.watch.WatchSignal;
import java.util.List;
import java.util.Objects;

/** Decodes the signals of a watch into the key and value types of a key space. */
final class DecodingHandler<K, V> implements WatchHandler {
  private final EntryCodec<K, V> coding;
  private final KeySpaceWatcher<K, V> watcher;

  DecodingHandler(EntryCodec<K, V> coding, KeySpaceWatcher<K, V> watcher) {
    this.coding = coding;
    this.watcher = Objects.requireNonNull(watcher, "watcher");
  }

  @Override
  public void onEvents(WatchSignal.Events signal) {
    watcher.onChanges(new KeyChanges<>(changes(coding, signal), signal.revision()));
  }

  static <K, V> List<KeyChange<K, V>> changes(EntryCodec<K, V> coding, WatchSignal signal) {
    return signal.events() instanceof StoredList<Event> stored
        ? stored.mapped(event -> change(coding, event))
        : signal.events().stream().map(event -> change(coding, event)).toList();
  }

  private static <K, V> KeyChange<K, V> change(EntryCodec<K, V> coding, Event event) {
    return event.type() == Event.Type.PUT
        ? put(coding, event.keyValue())
        : deleted(coding, event.keyValue(), event.revision());
  }

  static <K, V> KeyChange<K, V> put(EntryCodec<K, V> coding, KeyValue now) {
    try {
      return new KeyChange.Put<>(coding.decode(now));
    } catch (UndecodableException e) {
      return new KeyChange.Undecodable<>(e, now.modRevision());
    }
  }

  static <K, V> KeyChange<K, V> deleted(EntryCodec<K, V> coding, KeyValue gone, Revision revision) {
    try {
      return new KeyChange.Deleted<>(coding.decodeKey(gone.key()), revision);
    } catch (UndecodableException e) {
      return new KeyChange.Undecodable<>(e, revision);
    }
  }

  @Override
  public void onCompacted(WatchSignal.Compacted signal) {
    watcher.onCompacted(signal);
  }

  @Override
  public void onProgress(WatchSignal.Progress signal) {
    watcher.onProgress(signal);
  }

  @Override
  public void onClosed(WatchSignal.Closed signal) {
    watcher.onClosed(signal);
  }
}
