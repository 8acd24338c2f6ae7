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
 * The watchers of one sequence, by label. A store may deliver later than it answers, so whatever is
 * looked at is first awaited.
 */
final class OpenWatchers {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final StoreUnderTest store;
  private final Map<Long, Open> byLabel = new TreeMap<>();

  private record Open(Watcher watcher, WatchOptions options, WatchLog log) {}

  OpenWatchers(StoreUnderTest store) {
    this.store = store;
  }

  /** Where they are open. */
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
   * Opens the watchers that have not ended once more, on the same store or on another that goes on
   * where it was closed. They go on where the old ones had come to, and what those were told is
   * read.
   */
  OpenWatchers resume(StoreUnderTest reopened, long revision) {
    OpenWatchers resumed = new OpenWatchers(reopened);
    byLabel.forEach(
        (label, open) -> {
          Revision reported = open.log().resumeFrom();
          Revision from =
              open.options().start().filter(s -> s.compareTo(reported) > 0).orElse(reported);
          resumed.open(label, open.watcher().range(), open.options().from(from), revision);
        });
    return resumed;
  }

  /** Closes them all. */
  void close() {
    byLabel.values().forEach(open -> open.watcher().close());
  }

  /** The labels of the watchers that have not ended. */
  List<Long> labels() {
    return List.copyOf(byLabel.keySet());
  }

  /** What the watchers were told since the last call, now that the store is at {@code revision}. */
  ArrayNode read(long revision) {
    ArrayNode records = JsonNodeFactory.instance.arrayNode();
    byLabel.forEach(
        (label, open) -> {
          awaitCovered(open, revision);
          open.log().read(label).ifPresent(records::add);
        });
    byLabel.values().removeIf(open -> open.log().isEnded());
    return records;
  }

  /**
   * A watcher whose start is still to come gets nothing until then, and may not tell of progress.
   */
  private static void awaitCovered(Open open, long revision) {
    if (open.options().start().filter(start -> start.value() > revision).isEmpty()) {
      open.watcher().requestProgress();
      require(open.log().awaitCovered(revision, TIMEOUT), "no progress to " + revision, open);
    }
    requirePromises(open);
  }

  /** Waits for the last signals after the store was closed. */
  void awaitClosed() {
    for (Open open : byLabel.values()) {
      require(open.log().awaitEnd(TIMEOUT), "no last signal after the store was closed", open);
      require(open.log().isClosedOrderly(), "the last signal tells of a fault", open);
      require(open.watcher().isEnded(), "not ended after the last signal", open);
      requirePromises(open);
    }
  }

  private static void requirePromises(Open open) {
    var broken = open.log().brokenPromises();
    require(broken.isEmpty(), "the listener was promised that " + broken, open);
  }

  private static void require(boolean condition, String what, Open open) {
    if (!condition) {
      throw new AssertionError("watcher of " + open.watcher().range() + ": " + what);
    }
  }
}
