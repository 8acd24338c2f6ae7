package io.replistore.core.recipes.queue;

import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The threads of one consumer that are waiting for items. One of them holds a place in the line of
 * waiting consumers on behalf of all. Guarded by the monitor's lock.
 */
final class ConsumerThreads {
  private final Set<QueueWaiter> turns = new LinkedHashSet<>();
  private @Nullable QueueWaiter inLine;
  private boolean closed;

  void checkOpen() {
    if (closed) {
      throw new IllegalStateException("the consumer is closed");
    }
  }

  void begin(QueueWaiter turn) {
    turns.add(turn);
  }

  /** If {@code turn} held the place in the line, another thread takes one. */
  void end(QueueWaiter turn) {
    turns.remove(turn);
    if (turn.equals(inLine)) {
      inLine = null;
      turns.stream().findFirst().ifPresent(QueueWaiter::wake);
    }
  }

  /** Whether {@code turn} represents the consumer in the line. It does if no thread did so far. */
  boolean isInLine(QueueWaiter turn) {
    if (inLine == null) {
      inLine = turn;
    }
    return turn.equals(inLine);
  }

  /** Wakes all threads. Returns false if already closed. */
  boolean close() {
    boolean isFirst = !closed;
    closed = true;
    turns.forEach(QueueWaiter::wake);
    return isFirst;
  }
}
