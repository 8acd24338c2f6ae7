package io.replistore.core.recipes.config;

import io.replistore.api.Bytes;
import io.replistore.api.config.ConfigValues;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Finds the values that a reader ignores. Thread-safe, because a reader may keep and share it. */
public final class TrackedValues implements ConfigValues {
  private final ConfigContent content;
  private final Set<String> found = ConcurrentHashMap.newKeySet();
  private volatile boolean hasLookups;
  private volatile boolean isListed;
  private volatile Set<String> reported = Set.of();

  TrackedValues(ConfigContent content) {
    this.content = content;
  }

  /** Lets a reader that lists all names, as those of the starter do, report which it ignores. */
  public static void reportUnread(ConfigValues values, Set<String> names) {
    if (values instanceof TrackedValues tracked) {
      tracked.reported = Set.copyOf(names);
    }
  }

  @Override
  public Set<String> names() {
    isListed = true;
    return content.names();
  }

  @Override
  public Optional<Bytes> find(String name) {
    hasLookups = true;
    Optional<Bytes> value = content.find(name);
    if (value.isPresent()) {
      found.add(name);
    }
    return value;
  }

  /** Call when the reader has returned. One without lookups has kept the values to read later. */
  Supplier<Set<String>> unread() {
    boolean isTracked = hasLookups && !isListed;
    return () -> {
      Set<String> unread = new HashSet<>(isTracked ? content.names() : reported);
      if (isTracked) {
        unread.removeAll(found);
      }
      if (content.hasUnnamedValue()) {
        unread.add("");
      }
      return unread;
    };
  }

  /** A reader may return its argument, and listeners are only notified of unequal results. */
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof TrackedValues that && content.equals(that.content);
  }

  @Override
  public int hashCode() {
    return content.hashCode();
  }

  @Override
  public String toString() {
    return content.toString();
  }
}
