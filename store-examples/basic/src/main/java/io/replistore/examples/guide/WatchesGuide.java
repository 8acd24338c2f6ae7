package io.replistore.examples.guide;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.error.CompactedException;
import io.replistore.api.kv.RangeResult;
import io.replistore.api.view.LiveView;
import io.replistore.api.watch.Event;
import io.replistore.api.watch.WatchListener;
import io.replistore.api.watch.WatchSignal;
import io.replistore.api.watch.Watcher;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;
import java.io.PrintWriter;
import java.time.Duration;

/** The snippets of docs/guide/watches.md, except for {@link ConfigCache}. */
public final class WatchesGuide {
  private WatchesGuide() {}

  /** Runs the snippets with a manual clock, so listeners run before each write returns. */
  public static void main(String[] args) {
    try (ReplicatedStore store = InMemoryStore.create(o -> o.ticker(new ManualTicker()))) {
      watch(store);
      listThenWatch(store);
      view(store);
    }
  }

  static void watch(ReplicatedStore store) {
    WatchListener listener =
        signal -> {
          for (Event event : signal.events()) {
            System.out.println(event.type() + " " + event.key().utf8() + " " + event.revision());
          }
        };
    Watcher watcher = store.watch().prefix("/config/", listener);

    store.kv().put("/config/rate", "100"); // PUT /config/rate 2
    store.kv().delete("/config/rate"); // DELETE /config/rate 3

    watcher.close();
  }

  static void listThenWatch(ReplicatedStore store) {
    store.kv().put("/config/mode", "fast");
    WatchListener listener = signal -> signal.events().forEach(e -> System.out.println(e.key()));

    RangeResult snapshot = store.kv().range(KeyRange.prefix("/config/"));
    snapshot.keyValues().forEach(entry -> System.out.println(entry.keyUtf8()));

    Revision next = snapshot.revision().next();
    Watcher watcher = store.watch().prefix("/config/", o -> o.from(next), listener);

    store.kv().put("/config/limit", "5");
    watcher.close();
  }

  static void streamOrders(ReplicatedStore store, Revision from, PrintWriter out) {
    try (var source = store.watch().pull(KeyRange.prefix("/orders/"), o -> o.from(from))) {
      while (!out.checkError()) { // flushes, and is true once the browser has disconnected
        if (source.next(Duration.ofSeconds(15)).orElse(null) instanceof WatchSignal.Events next) {
          next.events().forEach(e -> out.print("data: " + e.type() + " " + e.key() + "\n"));
          out.print("id: " + next.resumeFrom() + "\n\n");
        } else {
          out.print(": heartbeat\n\n");
        }
      }
    } catch (CompactedException _) {
      out.print("event: reload\ndata: compacted\n\n");
    }
  }

  static void view(ReplicatedStore store) {
    try (LiveView config = store.watch().view(KeyRange.prefix("/config/"))) {
      Revision written = store.kv().put("/config/rate", "200").revision();
      config.await(written).join(); // only needed to read your own write
      System.out.println(config.get("/config/rate").orElseThrow().valueUtf8()); // 200
    }
  }
}
