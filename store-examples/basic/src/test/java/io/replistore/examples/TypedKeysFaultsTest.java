package io.replistore.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.codec.Codec;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.keyspace.Entry;
import io.replistore.api.keyspace.KeySpace;
import io.replistore.api.keyspace.KeySpaceView;
import io.replistore.api.watch.Event;
import io.replistore.api.watch.WatchSignal;
import io.replistore.core.testing.TestStore;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The calls of docs/guide/typed-keys.md under faults, with text instead of JSON. */
class TypedKeysFaultsTest {
  @AutoClose private final TestStore test = TestStore.open();
  private final ReplicatedStore store = test.store();
  private final KeySpace<String, String> orders = ordersOf(store);

  private static KeySpace<String, String> ordersOf(ReplicatedStore store) {
    return store.coordination().keySpace("/orders/", Codec.utf8(), Codec.utf8());
  }

  @Test
  void compareAndSet_repeatedAfterALostResponse_isEmptyAlthoughItWasApplied() {
    Revision seen = orders.put("7", "new");
    test.loseNextResponse(KeyRange.prefix("/orders/"));
    assertThatThrownBy(() -> orders.compareAndSet("7", seen, "paid"))
        .isInstanceOf(IndeterminateException.class);

    assertThat(orders.compareAndSet("7", seen, "paid")).isEmpty();
    assertThat(orders.get("7").orElseThrow().value()).isEqualTo("paid");
  }

  @Test
  void pageAndView_compaction_showTheCurrentEntries() {
    List.of("2", "3", "7").forEach(id -> orders.put(id, "new"));
    KeySpaceView<String, String> view = orders.view();

    test.compactBehindWatchers(other -> ordersOf(other).delete("3"));

    assertThat(orders.entries(q -> q.from("3")).entries())
        .extracting(Entry::key)
        .containsExactly("7");
    assertThat(view.snapshot().map()).containsOnlyKeys("2", "7");
  }

  @Test
  void stm_lostResponse_transfersOnce() {
    store.watch().key("/accounts/bob", this::loseResponseAfterCreation);

    assertThatThrownBy(() -> KeySpaceExample.openAndTransfer(store))
        .isInstanceOf(IndeterminateException.class);

    assertThat(store.coordination().keySpace("/accounts/", Codec.utf8(), Codec.int64()).stream())
        .extracting(Entry::value)
        .containsExactly(70L, 30L);
  }

  private void loseResponseAfterCreation(WatchSignal signal) {
    if (signal.events().stream().anyMatch(Event::isCreate)) {
      test.loseNextResponse(KeyRange.prefix("/accounts/"));
    }
  }
}
