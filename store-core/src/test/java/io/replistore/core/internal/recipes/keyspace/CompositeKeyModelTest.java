package io.replistore.core.internal.recipes.keyspace;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.codec.Codec;
import io.replistore.api.keyspace.Entries;
import io.replistore.api.keyspace.Entry;
import io.replistore.api.keyspace.KeyQuery;
import io.replistore.api.keyspace.KeySpace;
import io.replistore.api.kv.Sort;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Random composite keys and queries, compared with a sorted set. */
class CompositeKeyModelTest {
  private static final List<String> PIECES =
      List.of("a", "b", "\0", " ", "\"", "#", "$", "%", "%23", "&", "/", "\\", "\uffff", "😀");
  private static final List<Long> NUMBERS =
      List.of(Long.MIN_VALUE, -10L, -9L, -1L, 0L, 9L, 10L, Long.MAX_VALUE);
  private static final Comparator<String> BY_CODE_POINT =
      Comparator.comparing(text -> text.codePoints().toArray(), Arrays::compare);
  private static final Comparator<Key> ORDER =
      Comparator.comparing(Key::first, BY_CODE_POINT)
          .thenComparingLong(Key::second)
          .thenComparing(Key::third, BY_CODE_POINT);

  private record Key(String first, long second, String third) {
    List<Object> leading(int count) {
      return List.<Object>of(first, second, third).subList(0, count);
    }
  }

  @AutoClose
  private final ReplicatedStore store = InMemoryStore.create(o -> o.ticker(new ManualTicker()));

  private final KeySpace<Key, String> space =
      store.coordination().keySpace("/k/", Codec.composite(Key.class), Codec.utf8());
  private final Random random = new Random(Long.getLong("replistore.seed", 1));

  @Test
  void randomQueries_returnTheKeysOfTheModel_S3_21() {
    List<Key> keys = Stream.generate(this::key).limit(400).toList();
    keys.forEach(key -> space.put(key, ""));
    NavigableSet<Key> model = new TreeSet<>(ORDER);
    model.addAll(keys);
    assertThat(space.stream().map(Entry::key).toList()).isEqualTo(List.copyOf(model));

    for (int i = 0; i < 300; i++) {
      List<Object> leading = pick(keys).leading(random.nextInt(4));
      Key bound = random.nextBoolean() ? pick(keys) : key();
      KeyQuery<Key> query = KeyQuery.<Key>all().startingWith(leading.toArray()).limit(7);
      NavigableSet<Key> expected = model;
      if (i % 3 == 1) {
        query = query.from(bound);
        expected = model.tailSet(bound, true);
      } else if (i % 3 == 2) {
        query = query.before(bound);
        expected = model.headSet(bound, false);
      }
      if (random.nextBoolean()) {
        query = query.reading(o -> o.sort(Sort.descending(Sort.Target.KEY)));
        expected = expected.reversed();
      }
      assertThat(allPages(query))
          .as("%s", query)
          .isEqualTo(
              expected.stream()
                  .filter(key -> key.leading(leading.size()).equals(leading))
                  .toList());
    }
  }

  private List<Key> allPages(KeyQuery<Key> query) {
    List<Key> keys = new ArrayList<>();
    Entries<Key, String> page;
    do {
      page =
          keys.isEmpty()
              ? space.entries(_ -> query)
              : space.entriesAfter(keys.getLast(), _ -> query);
      assertThat(page.entries()).hasSizeLessThanOrEqualTo(7);
      page.entries().forEach(entry -> keys.add(entry.key()));
    } while (page.more());
    return keys;
  }

  private Key key() {
    return new Key(text(), random.nextInt(8) == 0 ? random.nextLong() : pick(NUMBERS), text());
  }

  private String text() {
    return String.join("", Stream.generate(() -> pick(PIECES)).limit(random.nextInt(3)).toList());
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
