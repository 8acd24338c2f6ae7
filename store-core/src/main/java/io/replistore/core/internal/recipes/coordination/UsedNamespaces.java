package io.replistore.core.internal.recipes.coordination;

import io.replistore.api.Bytes;
import io.replistore.core.internal.recipes.session.SessionSource;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The namespaces in which this instance has most recently created recipes. Thread-safe. */
final class UsedNamespaces {
  static final int CHECKED_MAX = 100;

  private final Set<Bytes> prefixes = new LinkedHashSet<>();

  static UsedNamespaces of(SessionSource sessions) {
    return sessions.registry().common(UsedNamespaces.class, UsedNamespaces::new);
  }

  /** Keeps one more than is checked, so that the check reports its limit. */
  synchronized void add(Bytes prefix) {
    prefixes.remove(prefix);
    prefixes.add(prefix);
    if (prefixes.size() > CHECKED_MAX + 1) {
      prefixes.remove(prefixes.iterator().next());
    }
  }

  /** The namespaces inside {@code outer}, relative to it. */
  synchronized List<Bytes> inside(Bytes outer) {
    return prefixes.stream()
        .filter(inner -> inner.startsWith(outer) && !inner.equals(outer))
        .map(inner -> inner.slice(outer.length(), inner.length()))
        .toList();
  }
}
