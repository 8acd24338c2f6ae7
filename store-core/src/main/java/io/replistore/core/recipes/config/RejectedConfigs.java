package io.replistore.core.recipes.config;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.config.ConfigRejection;
import io.replistore.core.recipes.request.ReserveAccess;
import io.replistore.core.recipes.session.SessionSource;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** Tracks the open configuration views of one member, to report those that reject their content. */
public final class RejectedConfigs {
  /** The namespace of each view. */
  private final Map<StoreConfig<?>, ReplicatedStore> open = new ConcurrentHashMap<>();

  static RejectedConfigs of(SessionSource sessions) {
    return sessions.registry().common(RejectedConfigs.class, RejectedConfigs::new);
  }

  void add(StoreConfig<?> view, ReplicatedStore part) {
    open.put(view, namespaceOf(part));
  }

  void remove(StoreConfig<?> view) {
    open.remove(view);
  }

  /** The open views in the namespace of {@code part}. */
  List<StoreConfig<?>> viewsIn(ReplicatedStore part) {
    ReplicatedStore namespace = namespaceOf(part);
    return open.keySet().stream().filter(view -> namespace.equals(open.get(view))).toList();
  }

  private static ReplicatedStore namespaceOf(ReplicatedStore part) {
    return ReserveAccess.of(part.readOnly()); // equal for all variants of a store
  }

  /** The current rejections, ordered by prefix. */
  public Map<Bytes, ConfigRejection> byPrefix() {
    SortedMap<Bytes, ConfigRejection> rejections = new TreeMap<>();
    open.keySet()
        .forEach(view -> view.rejected().ifPresent(why -> rejections.put(view.prefix(), why)));
    return Collections.unmodifiableMap(rejections);
  }
}
