package io.replistore.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.watch.WatchHandler;
import io.replistore.api.watch.WatchListener;
import io.replistore.api.watch.WatchSignal;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CompactionWarningTest {
  private final CompactionWarnings warnings = new CompactionWarnings();
  private final ManualTicker ticker = new ManualTicker();
  private final ReplicatedStore store = InMemoryStore.create(o -> o.ticker(ticker));
  private final List<WatchSignal> signals = new ArrayList<>();

  @BeforeEach
  void compact() {
    store.kv().put("/a/key", "secret");
    store.kv().compact(store.kv().put("/a/key", "secret").revision());
  }

  @AfterEach
  void close() {
    warnings.close();
    store.close();
  }

  private static void watchTooLate(ReplicatedStore store, String key, WatchListener listener) {
    store.watch().key(key, o -> o.from(Revision.of(2)), listener);
  }

  @Test
  void plainListener_isLoggedWithRangeAndRevisions_andStillGetsTheSignal() {
    watchTooLate(store, "/a/key", signals::add);

    assertThat(signals).containsExactly(new WatchSignal.Compacted(Revision.of(2), Revision.of(3)));
    assertThat(warnings.lines())
        .singleElement()
        .asString()
        .contains("WARN", "LiveView", "range=[/a/key] requested=2 compactRevision=3")
        .doesNotContain("secret");
  }

  @Test
  void plainListenerInANamespace_isLoggedWithTheWholeKey() {
    watchTooLate(store.namespace("/a/"), "key", signals::add);

    assertThat(warnings.lines()).singleElement().asString().contains("range=[/a/key]");
  }

  @Test
  void manyWatchesEnd_oneWarningPerMinute() {
    for (int i = 0; i < 1_000; i++) {
      watchTooLate(store, "/a/" + i, signals::add);
    }
    assertThat(signals).hasSize(1_000);
    assertThat(warnings.lines()).hasSize(1);

    ticker.advance(Duration.ofMinutes(1));
    watchTooLate(store, "/a/key", signals::add);
    assertThat(warnings.lines()).hasSize(2);
  }

  @Test
  void handler_isNotLogged_alsoInANamespace() {
    WatchHandler handler =
        new WatchHandler() {
          @Override
          public void onEvents(WatchSignal.Events events) {}

          @Override
          public void onCompacted(WatchSignal.Compacted compacted) {
            signals.add(compacted);
          }
        };

    watchTooLate(store, "/a/key", handler);
    watchTooLate(store.namespace("/a/").namespace("k"), "ey", handler);

    assertThat(signals).hasSize(2);
    assertThat(warnings.lines()).isEmpty();
  }
}
