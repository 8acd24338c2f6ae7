package io.replistore.examples.guide;

import static io.replistore.examples.guide.ErrorsGuide.retry;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.kv.RangeResult;
import io.replistore.api.watch.Event;
import io.replistore.api.watch.WatchHandler;
import io.replistore.api.watch.WatchSignal;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** A cache of one prefix that resumes from a checkpoint and reloads after a compaction. */
public final class ConfigCache implements WatchHandler {
  private static final KeyRange CONFIG = KeyRange.prefix("/config/");

  private final ReplicatedStore store;
  private volatile Map<String, String> values;
  private volatile Revision next;

  private ConfigCache(ReplicatedStore store, Map<String, String> values, Revision next) {
    this.store = store;
    this.values = new ConcurrentHashMap<>(values);
    this.next = next;
  }

  /** Follows the store until it closes. Without a checkpoint, pass no values and revision zero. */
  public static ConfigCache resume(
      ReplicatedStore store, Map<String, String> values, Revision next) {
    ConfigCache cache = new ConfigCache(store, values, next);
    cache.watch();
    return cache;
  }

  private void watch() {
    store.watch().watch(CONFIG, o -> o.from(next), this);
  }

  @Override
  public void onEvents(WatchSignal.Events signal) {
    for (Event event : signal.events()) {
      if (event.type() == Event.Type.PUT) {
        values.put(event.key().utf8(), event.keyValue().valueUtf8());
      } else {
        values.remove(event.key().utf8());
      }
    }
    next = signal.resumeFrom(); // to survive a restart, save this together with the values
  }

  @Override
  public void onCompacted(WatchSignal.Compacted signal) {
    try {
      // Events were lost, possibly deletes, so replace the whole cache.
      RangeResult snapshot = retry(5, () -> store.kv().range(CONFIG, o -> o.serializable()));
      Map<String, String> reloaded = new ConcurrentHashMap<>();
      snapshot.keyValues().forEach(entry -> reloaded.put(entry.keyUtf8(), entry.valueUtf8()));
      values = reloaded;
      next = snapshot.revision().next();
      watch();
    } catch (InterruptedException e) {
      throw new IllegalStateException("interrupted while reloading", e); // raises an alarm
    }
  }

  /** A copy of the cached values. */
  public Map<String, String> values() {
    return Map.copyOf(values);
  }
}
