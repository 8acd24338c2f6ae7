package io.replistore.core.internal.recipes.config;

import io.replistore.api.Bytes;
import io.replistore.api.config.ConfigRejection;
import io.replistore.core.internal.recipes.config.stored.ConfigContent;
import io.replistore.core.internal.recipes.runtime.RecipeStore;
import io.replistore.core.internal.recipes.session.SessionSource;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** Tracks the open configuration views of one member, to report those that reject their content. */
public final class OpenConfigViews {
  /** The namespace of each view. */
  private final Map<StoreConfig<?>, Bytes> open = new ConcurrentHashMap<>();

  /** Implemented by the store's own {@code Coordination}. */
  public interface Provider {
    OpenConfigViews configViews();
  }

  public static OpenConfigViews of(SessionSource sessions) {
    return sessions.registry().common(OpenConfigViews.class, OpenConfigViews::new);
  }

  void add(StoreConfig<?> view, RecipeStore store) {
    open.put(view, store.prefix());
  }

  void remove(StoreConfig<?> view) {
    open.remove(view);
  }

  /** The open views in the namespace of {@code store}. */
  List<StoreConfig<?>> viewsIn(RecipeStore store) {
    Bytes namespace = store.prefix();
    return open.entrySet().stream()
        .filter(view -> view.getValue().equals(namespace))
        .<StoreConfig<?>>map(Map.Entry::getKey)
        .toList();
  }

  /** The namespaces inside {@code store} that have open views, relative to {@code store}. */
  public List<Bytes> namespacesIn(RecipeStore store) {
    Bytes outer = store.prefix();
    return open.values().stream()
        .filter(inner -> inner.startsWith(outer) && !inner.equals(outer))
        .map(inner -> ConfigContent.name(outer, inner))
        .toList();
  }

  /** Why a view of {@code prefix} rejects its values, without these values. */
  public Optional<String> maskedReason(Bytes prefix) {
    return open.keySet().stream()
        .filter(view -> view.prefix().equals(prefix))
        .flatMap(view -> view.status().reason().stream())
        .findFirst();
  }

  /** The current rejections, ordered by prefix. */
  public Map<Bytes, ConfigRejection> byPrefix() {
    SortedMap<Bytes, ConfigRejection> rejections = new TreeMap<>();
    open.keySet()
        .forEach(view ->
            view.status().rejections().stream()
                .findFirst()
                .ifPresent(why -> rejections.put(view.prefix(), why)));
    return Collections.unmodifiableMap(rejections);
  }
}
