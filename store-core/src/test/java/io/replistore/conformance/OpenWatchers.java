package io.replistore.conformance;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.replistore.api.KeyRange;
import io.replistore.api.Revision;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.Watcher;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The watchers of one sequence, by label. A store may deliver events after it responds, so every
 * check first waits for delivery.
 */
final class OpenWatchers {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final StoreUnderTest store;
  private final Map<Long, Open> byLabel = new TreeMap<>();

  private record Open(Watcher watcher, WatchOptions options, WatchLog log) {}

  OpenWatchers(StoreUnderTest store) {
    this.store = store;
  }

  /** The store that the watchers are open on. */
  StoreUnderTest store() {
    return store;
  }

  /** Opens a watcher and waits until it has seen everything up to {@code revision}. */
  void open(long label, KeyRange range, WatchOptions options, long revision) {
    WatchLog log = new WatchLog(options);
    Open open = new Open(store.watch(range, options, log), options, log);
    byLabel.put(label, open);
    awaitCovered(open, revision);
  }

  /** Closes a watcher once it has seen everything up to {@code revision}. */
  void cancel(long label, long revision) {
    Open open = byLabel.get(label);
    awaitCovered(open, revision);
    open.watcher().close();
    require(open.log().awaitEnd(TIMEOUT), "no last signal after the watcher was closed", open);
  }

  /**
   * Reopens the active watchers, on the same store or on its reopened successor. Each resumes at
   * its predecessor's position, and the predecessor's signals are read.
   */
  OpenWatchers resume(StoreUnderTest reopened, long revision) {
    OpenWatchers resumed = new OpenWatchers(reopened);
    byLabel.forEach((label, open) -> {
      Revision reported = open.log().resumeFrom();
      Revision from =
          open.options().start().filter(s -> s.compareTo(reported) > 0).orElse(reported);
      resumed.open(label, open.watcher().range(), open.options().from(from), revision);
    });
    return resumed;
  }

  void close() {
    byLabel.values().forEach(open -> open.watcher().close());
  }

  /** The labels of the watchers that have not ended. */
  List<Long> labels() {
    return List.copyOf(byLabel.keySet());
  }

  /** The signals received since the last call, once the store has reached {@code revision}. */
  ArrayNode read(long revision) {
    ArrayNode records = JsonNodeFactory.instance.arrayNode();
    byLabel.forEach((label, open) -> {
      awaitCovered(open, revision);
      open.log().read(label).ifPresent(records::add);
    });
    byLabel.values().removeIf(open -> open.log().isEnded());
    return records;
  }

  /** A watcher with a future start revision may receive nothing until then, not even progress. */
  private static void awaitCovered(Open open, long revision) {
    if (open.options().start().filter(start -> start.value() > revision).isEmpty()) {
      open.watcher().requestProgress();
      require(open.log().awaitCovered(revision, TIMEOUT), "no progress to " + revision, open);
    }
    requireContract(open);
  }

  /** Waits for the last signals after the store was closed. */
  void awaitClosed() {
    for (Open open : byLabel.values()) {
      require(open.log().awaitEnd(TIMEOUT), "no last signal after the store was closed", open);
      require(open.log().isClosedGracefully(), "the last signal reports an error", open);
      require(open.watcher().isEnded(), "not ended after the last signal", open);
      requireContract(open);
    }
  }

  private static void requireContract(Open open) {
    var broken = open.log().contractViolations();
    require(broken.isEmpty(), "violated listener contract: " + broken, open);
  }

  private static void require(boolean condition, String what, Open open) {
    if (!condition) {
      throw new AssertionError("watcher of " + open.watcher().range() + ": " + what);
    }
  }
}
