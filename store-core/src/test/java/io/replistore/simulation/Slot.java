package io.replistore.simulation;

import io.replistore.core.apply.LogEntry;
import io.replistore.core.command.Command;
import org.jspecify.annotations.Nullable;

/**
 * A log entry.
 *
 * @param command the command; null for the first entry of a term
 */
record Slot(long index, long term, @Nullable Command command) {
  boolean isCommand() {
    return command != null;
  }

  LogEntry entry(boolean awaited) {
    return new LogEntry(index, term, command, awaited);
  }
}
