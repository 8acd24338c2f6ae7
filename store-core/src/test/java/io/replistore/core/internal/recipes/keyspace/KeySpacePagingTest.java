package io.replistore.core.internal.recipes.keyspace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.codec.Codec;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.keyspace.Entries;
import io.replistore.api.keyspace.Entry;
import io.replistore.api.keyspace.KeyQuery;
import io.replistore.api.keyspace.KeySpace;
import io.replistore.api.kv.Sort;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class KeySpacePagingTest {
  @AutoClose
  private final ReplicatedStore store = InMemoryStore.create(o -> o.ticker(new ManualTicker()));

  private final KeySpace<Long, String> numbers =
      store.coordination().keySpace("/n/", Codec.int64(), Codec.utf8());

  @BeforeEach
  void fill() {
    LongStream.rangeClosed(-3, 3).forEach(key -> numbers.put(key, ""));
    store.kv().put("/m", "below");
    store.kv().put("/o", "above");
  }

  @Test
  void entriesAfter_ascending_continuesWithinTheBounds() {
    UnaryOperator<KeyQuery<Long>> query = q -> q.from(-2L).before(3L).limit(2);

    Entries<Long, String> page = numbers.entriesAfter(-1L, query);

    assertThat(page.entries()).extracting(Entry::key).containsExactly(0L, 1L);
    assertThat(page.more()).isTrue();
    assertThat(numbers.entriesAfter(1L, query).entries())
        .extracting(Entry::key)
        .containsExactly(2L);
    assertThat(numbers.entriesAfter(9L, query).entries()).isEmpty();
  }

  @Test
  void page_thatWouldEndWithAnUndecodableKey_continuesToOneThatCanBeFollowed() {
    store.kv().put(numbers.keyOf(-3L).concat(Bytes.utf8("a")), Bytes.empty());
    store.kv().put(numbers.keyOf(-3L).concat(Bytes.utf8("b")), Bytes.empty());

    Entries<Long, String> page = numbers.entries(q -> q.limit(2));

    assertThat(page.entries())
        .extracting(entry -> entry.failure().isPresent())
        .containsExactly(false, true, true, false);
    assertThat(page.entries().getLast().key()).isEqualTo(-2);
    assertThat(page.more()).isTrue();
    assertThat(numbers.entries(q -> q.before(-2L).limit(2)).more()).isFalse();
  }

  @Test
  void entriesAfter_descending_continuesDownwards() {
    UnaryOperator<KeyQuery<Long>> query =
        q -> q.reading(o -> o.sort(Sort.descending(Sort.Target.KEY)));

    assertThat(numbers.entriesAfter(-1L, query).entries())
        .extracting(Entry::key)
        .containsExactly(-2L, -3L);
    assertThat(numbers.entriesAfter(-3L, query).entries()).isEmpty();
  }

  @Test
  void entriesAfter_emptyKey_readsTheFirstPage() {
    KeySpace<String, String> names =
        store.coordination().keySpace("/names/", Codec.utf8(), Codec.utf8());
    names.put("\0", "lowest");

    assertThat(names.entriesAfter("", q -> q).entries()).hasSize(1);
  }

  @Test
  void entriesAfter_sortedByValue_isRejected() {
    Sort byValue = Sort.ascending(Sort.Target.VALUE);

    assertThatThrownBy(() -> numbers.entriesAfter(0L, q -> q.reading(o -> o.sort(byValue))))
        .isInstanceOf(InvalidArgumentException.class)
        .hasMessageContaining("must be by key");
  }
}
