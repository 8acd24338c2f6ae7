package io.replistore.jackson;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.codec.Codec;
import io.replistore.api.keyspace.Entries;
import io.replistore.api.keyspace.Entry;
import io.replistore.api.keyspace.KeySpace;
import io.replistore.api.keyspace.KeySpaceView;
import io.replistore.core.InMemoryStore;
import java.util.List;
import java.util.NavigableMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/** Runs the snippets of docs/guide/typed-keys.md. */
class TypedKeysGuideTest {
  @AutoClose private final ReplicatedStore store = InMemoryStore.create();

  record Order(String customer, String state) {}

  @Test
  void orders_areUpdatedPagedAndViewed() {
    JsonCodecs json = new JacksonCodecs(JsonMapper.builder().build());
    KeySpace<String, Order> orders =
        store.coordination().keySpace("/orders/", Codec.utf8(), json.of(Order.class));

    orders.put("7", new Order("ann", "new"));
    Order paid = orders.update("7", order -> new Order(order.orElseThrow().customer(), "paid"));

    assertThat(store.kv().get("/orders/7").utf8()).contains("\"state\":\"paid\"");

    List.of("2", "3", "8").forEach(id -> orders.put(id, paid));
    Entries<String, Order> page = orders.entries(q -> q.from("3").limit(2));
    String last = page.entries().getLast().key();
    Entries<String, Order> next = orders.entriesAfter(last, q -> q.limit(2));

    assertThat(page.entries()).extracting(Entry::key).containsExactly("3", "7");
    assertThat(page.more()).isTrue();
    assertThat(next.entries()).extracting(Entry::key).containsExactly("8");

    KeySpaceView<String, Order> view = orders.view();
    NavigableMap<String, Order> all = view.snapshot().map();

    assertThat(all).containsOnlyKeys("2", "3", "7", "8");
  }
}
