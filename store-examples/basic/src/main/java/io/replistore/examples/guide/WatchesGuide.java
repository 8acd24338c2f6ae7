package io.replistore.examples.guide;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.kv.RangeResult;
import io.replistore.api.view.LiveView;
import io.replistore.api.watch.Event;
import io.replistore.api.watch.WatchListener;
import io.replistore.api.watch.Watcher;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;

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

  static void view(ReplicatedStore store) {
    try (LiveView config = store.watch().view(KeyRange.prefix("/config/"))) {
      Revision written = store.kv().put("/config/rate", "200").revision();
      config.await(written).join(); // only needed to read your own write
      System.out.println(config.get("/config/rate").orElseThrow().valueUtf8()); // 200
    }
  }
}
