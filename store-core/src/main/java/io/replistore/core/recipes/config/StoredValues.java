package io.replistore.core.recipes.config;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.kv.RangeResult;
import io.replistore.api.view.LiveView;
import io.replistore.api.view.ViewSnapshot;
import io.replistore.core.recipes.request.BlockingWaits;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The result of a linearizable read of a configuration.
 *
 * @param entries by key
 */
record StoredValues(Revision revision, ConfigContent content, Map<Bytes, KeyValue> entries) {
  /** The wait is bounded because the caller may occupy a thread that the view needs. */
  private static final long VIEW_WAIT_MILLIS = 200;

  /** Uses the snapshot of {@code view} once it is current, and reads all keys if it lags. */
  static StoredValues read(ReplicatedStore store, Bytes prefix, LiveView view) {
    Revision newest = store.kv().get(prefix).revision();
    try {
      ViewSnapshot now = view.await(newest).get(VIEW_WAIT_MILLIS, TimeUnit.MILLISECONDS);
      return new StoredValues(now.revision(), ConfigContent.of(prefix, now), now.asMap());
    } catch (ExecutionException | TimeoutException endedOrLagging) {
      return readAll(store, prefix);
    } catch (InterruptedException e) {
      throw BlockingWaits.interrupted(e);
    }
  }

  private static StoredValues readAll(ReplicatedStore store, Bytes prefix) {
    RangeResult all = store.kv().range(KeyRange.prefix(prefix));
    Map<Bytes, KeyValue> entries = new HashMap<>();
    all.keyValues().forEach(entry -> entries.put(entry.key(), entry));
    return new StoredValues(all.revision(), ConfigContent.of(prefix, all.keyValues()), entries);
  }

  /** Zero if {@code key} does not exist. */
  Revision modRevision(Bytes key) {
    KeyValue entry = entries.get(key);
    return entry == null ? Revision.ZERO : entry.modRevision();
  }
}
