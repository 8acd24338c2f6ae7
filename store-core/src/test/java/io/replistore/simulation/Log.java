package io.replistore.simulation;

import io.replistore.core.internal.store.command.Command;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** The committed log. The first entry has index 1. */
final class Log {
  private final List<Slot> slots = new ArrayList<>();
  private long truncated;
  private @Nullable Snapshot snapshot;

  /**
   * The state after an entry.
   *
   * @param last the entry
   */
  record Snapshot(Slot last, Path directory) {}

  Slot append(long term, @Nullable Command command, OptionalLong timeNanos) {
    Slot slot = new Slot(slots.size() + 1, term, command, timeNanos);
    slots.add(slot);
    return slot;
  }

  long size() {
    return slots.size();
  }

  Slot at(long index) {
    return slots.get((int) index - 1);
  }

  /** At most {@code countMax} entries after {@code index}. */
  List<Slot> after(long index, int countMax) {
    return List.copyOf(slots.subList((int) index, (int) Math.min(size(), index + countMax)));
  }

  /** The newest snapshot, if there is any. */
  @Nullable Snapshot snapshot() {
    return snapshot;
  }

  void take(Snapshot taken) {
    if (snapshot == null || taken.last().index() > snapshot.last().index()) {
      snapshot = taken;
    }
  }

  /** Discards the entries that the snapshot covers. */
  void truncate() {
    truncated = snapshot == null ? 0 : snapshot.last().index();
  }

  /** Whether the log still has the entries after {@code index}. */
  boolean reachesBackTo(long index) {
    return index >= truncated;
  }
}
