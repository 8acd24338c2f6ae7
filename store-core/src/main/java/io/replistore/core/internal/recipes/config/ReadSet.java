package io.replistore.core.internal.recipes.config;

import io.replistore.api.Bytes;
import io.replistore.api.config.ConfigValues;
import io.replistore.core.internal.recipes.config.stored.ConfigContent;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;

/**
 * The names that a computation depends on. Thread-safe, because applications may keep and share the
 * values that they are given.
 */
final class ReadSet {
  private final int namesMax;
  private final Set<Bytes> names = new ConcurrentSkipListSet<>();
  private volatile boolean isAll;

  /** An empty set. With more than {@code namesMax} names it becomes the whole configuration. */
  ReadSet(int namesMax) {
    this.namesMax = namesMax;
  }

  /** Whether it is the whole configuration, in which case {@link #names} is incomplete. */
  boolean isAll() {
    return isAll;
  }

  Set<Bytes> names() {
    return names;
  }

  void add(Bytes name) {
    if (!isAll && names.add(name) && names.size() > namesMax) {
      isAll = true;
    }
  }

  void addAll(ReadSet other) {
    other.names.forEach(this::add);
    if (other.isAll) {
      isAll = true;
    }
  }

  /**
   * {@code content} after {@code edits}, without copying it. What is read is added to this set.
   *
   * @param edits an empty edit removes the value
   */
  ConfigValues recording(ConfigContent content, Map<Bytes, Optional<Bytes>> edits) {
    return new ConfigValues() {
      @Override
      public Set<String> names() {
        isAll = true;
        return content.with(edits).names();
      }

      @Override
      public Optional<Bytes> find(String name) {
        if (name.isEmpty()) {
          return Optional.empty();
        }
        Bytes encoded = Bytes.utf8(name);
        add(encoded);
        return edits.getOrDefault(encoded, content.find(name));
      }
    };
  }
}
