package io.replistore.api.keyspace;

import io.replistore.api.StoredList;
import io.replistore.api.watch.WatchSignal;
import java.util.List;
import java.util.Objects;

/**
 * A signal that was {@linkplain KeySpace#pull pulled} from a key space.
 *
 * @param signal the signal of the watch, which has the revision to resume from, or reports the end
 * @param changes its decoded events; empty unless it is {@link WatchSignal.Events}
 * @param <K> the type of the keys
 * @param <V> the type of the values
 */
public record KeySpaceSignal<K, V>(WatchSignal signal, List<KeyChange<K, V>> changes) {
  /** Stores an unmodifiable copy of {@code changes}, unless it is a {@link StoredList}. */
  public KeySpaceSignal {
    Objects.requireNonNull(signal, "signal");
    changes = changes instanceof StoredList ? changes : List.copyOf(changes);
  }
}
