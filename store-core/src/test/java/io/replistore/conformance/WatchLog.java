package io.replistore.conformance;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.replistore.api.Revision;
import io.replistore.api.watch.Event;
import io.replistore.api.watch.WatchListener;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.WatchSignal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Records one watcher's signals and detects violations of the listener contract. Supports both
 * synchronous and asynchronous delivery.
 */
final class WatchLog implements WatchListener {
  private final WatchOptions options;
  private final List<Event> unread = new ArrayList<>();
  private final List<String> broken = new ArrayList<>();
  private long covered = -1;
  private @Nullable WatchSignal end;
  private boolean isEndRead;

  WatchLog(WatchOptions options) {
    this.options = options;
  }

  @Override
  public synchronized void onSignal(WatchSignal signal) {
    require(end == null, "nothing comes after the last signal", signal);
    if (signal instanceof WatchSignal.Events events) {
      take(events);
    } else if (signal instanceof WatchSignal.Progress progress) {
      covered = Math.max(covered, progress.revision().value());
    } else {
      checkEnd(signal);
      end = signal;
    }
    notifyAll();
  }

  private void take(WatchSignal.Events signal) {
    require(!signal.events().isEmpty(), "an events signal is not empty", signal);
    long last = covered + 1;
    for (Event event : signal.events()) {
      require(event.revision().value() >= last, "revisions are in order and whole", signal);
      require(isWanted(event), "only matching events are delivered", event);
      require(isPreviousConsistent(event), "an event has a consistent previous entry", event);
      last = event.revision().value();
    }
    require(signal.revision().value() >= last, "a signal covers its events", signal);
    covered = signal.revision().value();
    unread.addAll(signal.events());
  }

  private boolean isWanted(Event event) {
    boolean typeWanted = event.type() == Event.Type.PUT ? options.puts() : options.deletes();
    return typeWanted && options.start().map(event.revision()::compareTo).orElse(0) >= 0;
  }

  private boolean isPreviousConsistent(Event event) {
    boolean present = event.previousKeyValue() != null;
    return switch (event.previous()) {
      case NOT_REQUESTED -> !options.previous() && !present;
      case ABSENT -> options.previous() && !present && event.isCreate();
      case PRESENT -> options.previous() && present && !event.isCreate();
      case COMPACTED -> options.previous() && !present && !event.isCreate();
    };
  }

  private void checkEnd(WatchSignal signal) {
    if (signal instanceof WatchSignal.Compacted compacted) {
      Revision requested = compacted.requested();
      require(requested.compareTo(compacted.compactRevision()) < 0, "it was compacted", signal);
      require(
          options.start().map(requested::compareTo).orElse(0) >= 0, "it had come this far", signal);
    }
  }

  private void require(boolean condition, String promise, Object evidence) {
    if (!condition) {
      broken.add(promise + ": " + evidence);
    }
  }

  /** The contract violations so far. */
  synchronized List<String> contractViolations() {
    return List.copyOf(broken);
  }

  /** Whether the final signal has arrived. */
  synchronized boolean isEnded() {
    return end != null;
  }

  /** Whether the final signal was a close without an error. */
  synchronized boolean isClosedGracefully() {
    return end instanceof WatchSignal.Closed closed && closed.isOrderly();
  }

  /** The revision from which a new watcher would resume. */
  synchronized Revision resumeFrom() {
    return Revision.of(covered + 1);
  }

  /** Waits until {@code revision} is covered or the watcher ends; returns false on timeout. */
  boolean awaitCovered(long revision, Duration timeout) {
    return await(() -> covered >= revision || end != null, timeout);
  }

  /** Waits for the final signal; returns false on timeout. */
  boolean awaitEnd(Duration timeout) {
    return await(() -> end != null, timeout);
  }

  private synchronized boolean await(BooleanSupplier condition, Duration timeout) {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (!condition.getAsBoolean()) {
      long left = (deadline - System.nanoTime()) / 1_000_000;
      if (left <= 0) {
        return false;
      }
      try {
        wait(left);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return false;
      }
    }
    return true;
  }

  /** The signals since the last call, in transcript format; empty if there were none. */
  synchronized Optional<ObjectNode> read(long label) {
    ObjectNode node = JsonNodeFactory.instance.objectNode().put("w", label);
    if (!unread.isEmpty()) {
      node.set("batches", batches());
      unread.clear();
    }
    if (end != null && !isEndRead) {
      node.set("canceled", canceled(end));
      isEndRead = true;
    }
    return node.size() > 1 ? Optional.of(node) : Optional.empty();
  }

  private ArrayNode batches() {
    Map<Revision, ArrayNode> byRevision = new TreeMap<>();
    for (Event event : unread) {
      byRevision
          .computeIfAbsent(event.revision(), r -> JsonNodeFactory.instance.arrayNode())
          .add(ResponseWriter.event(event));
    }
    ArrayNode batches = JsonNodeFactory.instance.arrayNode();
    byRevision.forEach(
        (rev, events) -> batches.addObject().put("rev", rev.value()).set("events", events));
    return batches;
  }

  private static ObjectNode canceled(WatchSignal end) {
    ObjectNode node = JsonNodeFactory.instance.objectNode();
    if (end instanceof WatchSignal.Compacted compacted) {
      return node.put("compactRevision", compacted.compactRevision().value());
    }
    Throwable cause = ((WatchSignal.Closed) end).cause();
    return cause == null ? node.put("byRequest", true) : node.put("cause", cause.toString());
  }
}
