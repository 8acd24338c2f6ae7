package io.replistore.api.view;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/** Converts between the entries of a snapshot and those of a {@link SnapshotMap}. */
record Mapping<K, V>(
    Function<? super K, Bytes> toBytes,
    Function<? super Bytes, ? extends K> toKey,
    Function<? super KeyValue, ? extends V> toValue) {
  Mapping {
    Objects.requireNonNull(toBytes, "toBytes");
    Objects.requireNonNull(toKey, "toKey");
    Objects.requireNonNull(toValue, "toValue");
  }

  Map.Entry<K, V> entry(KeyValue entry) {
    return Map.entry(toKey.apply(entry.key()), toValue.apply(entry));
  }
}
