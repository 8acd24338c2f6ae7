package io.replistore.simulation;

import io.replistore.core.internal.store.apply.LogEntry;
import io.replistore.core.internal.store.command.Command;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * A log entry.
 *
 * @param command the command; null for the first entry of a term
 * @param timeNanos the replicated clock; empty if the leader had not started it
 */
record Slot(long index, long term, @Nullable Command command, OptionalLong timeNanos) {
  boolean isCommand() {
    return command != null;
  }

  LogEntry entry(boolean awaited) {
    return new LogEntry(index, term, command, null, awaited, timeNanos);
  }
}
