package io.replistore.core.recipes.config;

import io.replistore.api.Bytes;
import io.replistore.api.config.ConfigRejection;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** Tracks the open configuration views of one member, to report those that reject their content. */
public final class RejectedConfigs {
  private final Set<StoreConfig<?>> open = ConcurrentHashMap.newKeySet();

  void add(StoreConfig<?> view) {
    open.add(view);
  }

  void remove(StoreConfig<?> view) {
    open.remove(view);
  }

  /** The current rejections, ordered by prefix. */
  public Map<Bytes, ConfigRejection> byPrefix() {
    SortedMap<Bytes, ConfigRejection> rejections = new TreeMap<>();
    open.forEach(view -> view.rejected().ifPresent(why -> rejections.put(view.prefix(), why)));
    return Collections.unmodifiableMap(rejections);
  }
}
