package io.replistore.core.internal.store.storage.memory;

import io.replistore.core.internal.store.storage.Table;
import java.util.EnumMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One state of all tables, immutable. */
final class MemoryState {
  static final MemoryState EMPTY = new MemoryState(new EnumMap<>(Table.class));

  /** The tables that are not empty; never changed after construction. */
  private final Map<Table, MemoryEntry> roots;

  private MemoryState(Map<Table, MemoryEntry> roots) {
    this.roots = roots;
  }

  @Nullable MemoryEntry root(Table table) {
    return roots.get(table);
  }

  long bytes() {
    return roots.values().stream().mapToLong(MemoryEntry::bytes).sum();
  }

  /** A mutable copy. Not thread-safe. */
  Builder toBuilder() {
    Builder builder = new Builder();
    builder.roots.putAll(roots);
    return builder;
  }

  /** Builds the next state. */
  static final class Builder {
    private final EnumMap<Table, MemoryEntry> roots = new EnumMap<>(Table.class);

    private Builder() {}

    void put(Table table, byte[] key, byte[] value) {
      roots.put(table, MemoryEntry.put(roots.get(table), new MemoryEntry(key, value)));
    }

    void delete(Table table, byte[] key) {
      MemoryEntry rest = MemoryEntry.remove(roots.get(table), key);
      if (rest == null) {
        roots.remove(table);
      } else {
        roots.put(table, rest);
      }
    }

    /** The builder must not be used afterwards. */
    MemoryState build() {
      return new MemoryState(roots);
    }
  }
}
