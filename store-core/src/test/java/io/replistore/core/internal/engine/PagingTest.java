package io.replistore.core.internal.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.StoreLimits;
import io.replistore.api.error.LimitExceededException;
import io.replistore.api.kv.RangeResult;
import io.replistore.api.kv.Sort;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Reads ranges in pages of one key. */
class PagingTest {
  private static final String LONGEST = "b".repeat(8);
  private static final Sort DESCENDING = Sort.descending(Sort.Target.KEY);

  @AutoClose
  private final ReplicatedStore store =
      InMemoryStore.create(o ->
          o.ticker(new ManualTicker())
              .limits(StoreLimits.builder().keyBytesMax(("/n/" + LONGEST).length()).build()));

  private final ReplicatedStore namespace = store.namespace("/n/");

  @BeforeEach
  void fill() {
    Stream.of("a", "a\0", LONGEST, "c").forEach(key -> namespace.kv().put(key, ""));
    store.kv().put("outside", "");
  }

  private List<String> pages(KeyRange range, Sort sort) {
    List<String> keys = new ArrayList<>();
    KeyRange rest = range;
    while (true) {
      RangeResult page = namespace.kv().range(rest, o -> o.sort(sort).limit(1));
      KeyValue last = page.first();
      if (last == null) {
        return keys;
      }
      keys.add(last.keyUtf8());
      rest = sort.descending() ? range.before(last.key()) : range.after(last.key());
    }
  }

  @Test
  void pages_rangeWithoutAnEnd_haveEachKeyOnce() {
    assertThat(pages(KeyRange.all(), Sort.BY_KEY)).containsExactly("a", "a\0", LONGEST, "c");
    assertThat(pages(KeyRange.all(), DESCENDING)).containsExactly("c", LONGEST, "a\0", "a");
  }

  @Test
  void pages_singleKey_endAfterIt() {
    assertThat(pages(KeyRange.single(LONGEST), Sort.BY_KEY)).containsExactly(LONGEST);
    assertThat(pages(KeyRange.single(LONGEST), DESCENDING)).containsExactly(LONGEST);
  }

  @Test
  void range_startAboveTheKeyLimit_isAcceptedOnlyRightAfterAValidKey() {
    assertThat(namespace.kv().range(KeyRange.atLeast(LONGEST + "\0")).count()).isEqualTo(1);
    for (String excess : List.of("b", "\0\0")) {
      assertThatThrownBy(() -> namespace.kv().range(KeyRange.atLeast(LONGEST + excess)))
          .isInstanceOf(LimitExceededException.class);
    }
  }
}
