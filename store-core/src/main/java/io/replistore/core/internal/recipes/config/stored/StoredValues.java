package io.replistore.core.internal.recipes.config.stored;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.KeyValueStore;
import io.replistore.api.kv.RangeResult;
import io.replistore.api.view.LiveView;
import io.replistore.api.view.ViewSnapshot;
import io.replistore.core.internal.recipes.runtime.BlockingWaits;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * A configuration as it was stored at one revision.
 *
 * @param entries by key
 * @param snapshot the source of the entries, if they come from a view
 */
public record StoredValues(
    Bytes prefix,
    Revision revision,
    ConfigContent content,
    Map<Bytes, KeyValue> entries,
    @Nullable ViewSnapshot snapshot) {
  public static final StoredValues NONE =
      new StoredValues(Bytes.empty(), Revision.ZERO, ConfigContent.EMPTY, Map.of(), null);

  /** The wait is bounded because the caller may occupy a thread that the view needs. */
  private static final long VIEW_WAIT_MILLIS = 200;

  /**
   * A linearizable read. Uses the snapshot of {@code view} once it is current, and reads all keys
   * if it lags.
   */
  public static StoredValues read(ReplicatedStore store, Bytes prefix, LiveView view) {
    Revision newest = store.kv().get(prefix).revision();
    try {
      ViewSnapshot now = view.await(newest).get(VIEW_WAIT_MILLIS, TimeUnit.MILLISECONDS);
      return of(prefix, now);
    } catch (ExecutionException | TimeoutException endedOrLagging) {
      return readAll(store.kv(), prefix);
    } catch (InterruptedException e) {
      throw BlockingWaits.interrupted(e);
    }
  }

  public static StoredValues readAll(KeyValueStore kv, Bytes prefix) {
    RangeResult all = kv.range(KeyRange.prefix(prefix));
    return of(prefix, all.revision(), all.keyValues());
  }

  public static StoredValues of(Bytes prefix, ViewSnapshot snapshot) {
    return new StoredValues(
        prefix,
        snapshot.revision(),
        ConfigContent.of(prefix, snapshot),
        snapshot.asMap(),
        snapshot);
  }

  public static StoredValues of(Bytes prefix, Revision revision, List<KeyValue> all) {
    Map<Bytes, KeyValue> entries = new HashMap<>();
    all.forEach(entry -> entries.put(entry.key(), entry));
    return new StoredValues(prefix, revision, ConfigContent.of(prefix, all), entries, null);
  }

  /** Zero if there are no keys. */
  public Revision newestPut() {
    return entries.values().stream()
        .map(KeyValue::modRevision)
        .max(Comparator.naturalOrder())
        .orElse(Revision.ZERO);
  }

  /** The puts between {@code known} and the newest put, as far as the keys still show them. */
  public List<Revision> intermediatePuts(Revision known) {
    Revision newest = newestPut();
    return entries.values().stream()
        .map(KeyValue::modRevision)
        .filter(put -> put.isAfter(known) && put.isBefore(newest))
        .toList();
  }

  /** Zero if {@code key} does not exist. */
  public Revision modRevision(Bytes key) {
    KeyValue entry = entries.get(key);
    return entry == null ? Revision.ZERO : entry.modRevision();
  }

  /** Holds until the next put of a value. Validated changes also put a key when they delete one. */
  public Compare noPutSince() {
    return Compare.modRevision(KeyRange.prefix(prefix)).isLessThan(revision.next());
  }

  public boolean isSameAs(StoredValues other) {
    return revision().equals(other.revision()) && content().equals(other.content());
  }
}
