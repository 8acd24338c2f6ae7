package io.replistore.core.mvcc.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EmptyRangesTest {
  private static final KeyRange QUEUE = KeyRange.prefix("queue/");
  private static final Bytes SEVENTH = Bytes.utf8("queue/7");

  private final EmptyRanges emptyRanges = new EmptyRanges();
  private long revision;

  private void delete(String key) {
    emptyRanges.onChange(List.of(), List.of(), List.of(Bytes.utf8(key)), ++revision);
  }

  private void create(String key) {
    emptyRanges.onChange(List.of(), List.of(Bytes.utf8(key)), List.of(), ++revision);
  }

  @Test
  void skip_afterAScanOverDeletedKeys_startsAtTheFirstExistingKey() {
    delete("queue/1");
    delete("queue/2");
    assertThat(emptyRanges.skip(QUEUE, revision)).isEqualTo(QUEUE);

    emptyRanges.found(QUEUE.start(), SEVENTH, revision);

    assertThat(emptyRanges.skip(QUEUE, revision).start()).isEqualTo(SEVENTH);

    create("queue/5");

    assertThat(emptyRanges.skip(QUEUE, revision).start()).isEqualTo(Bytes.utf8("queue/5"));
  }

  @Test
  void skip_ofALockThatIsFreeAgain_leavesNothing() {
    delete("queue/1");
    emptyRanges.found(QUEUE.start(), QUEUE.endExclusive(), revision);
    for (int i = 0; i < 3; i++) {
      create("queue/1");
      assertThat(emptyRanges.skip(QUEUE, revision).contains(Bytes.utf8("queue/1"))).isTrue();

      delete("queue/1");

      assertThat(emptyRanges.skip(QUEUE, revision).isEmpty()).isTrue();
    }
  }

  @Test
  void create_manyKeysInADeletedRange_doesNotKeepAGapForEach() {
    emptyRanges.onChange(List.of(QUEUE), List.of(), List.of(), ++revision);

    for (int i = 0; i < 2_000; i++) {
      create("queue/" + i);
    }

    assertThat(emptyRanges.isEmpty()).isTrue();
  }

  @Test
  void skip_atARevisionBeforeTheDelete_skipsNothing() {
    delete("queue/1");

    emptyRanges.found(QUEUE.start(), SEVENTH, revision);

    assertThat(emptyRanges.skip(QUEUE, revision - 1)).isEqualTo(QUEUE);
  }

  @Test
  void found_scanWithoutDeletedKeys_isNotRemembered() {
    delete("other");

    emptyRanges.found(QUEUE.start(), SEVENTH, revision);

    assertThat(emptyRanges.skip(QUEUE, revision)).isEqualTo(QUEUE);
  }

  /** No key is skipped, for any sequence of batches and a scan at any recent revision. */
  @ParameterizedTest
  @ValueSource(ints = {10, 60, 4000})
  void skip_afterRandomChanges_skipsNoExistingKey(int keysMax) {
    Random random = new Random(keysMax);
    List<NavigableSet<Bytes>> states = new ArrayList<>(List.of(new TreeSet<>()));
    int skipped = 0;
    for (int step = 0; step < 20_000; step++) {
      NavigableSet<Bytes> next = new TreeSet<>(states.get(states.size() - 1));
      change(random, keysMax, next);
      states.add(next);
      if (states.size() > 5) {
        states.remove(0);
      }
      for (int i = 0; i < 3; i++) {
        int state = random.nextInt(states.size());
        long at = revision - (states.size() - 1 - state);
        KeyRange range = range(random, keysMax);
        KeyRange rest = emptyRanges.skip(range, at);
        Bytes expected = first(states.get(state), range);
        assertThat(first(states.get(state), rest)).as("%s at %s", range, at).isEqualTo(expected);
        skipped += rest.equals(range) ? 0 : 1;
        if (!rest.isEmpty()) {
          emptyRanges.found(rest.start(), expected == null ? rest.endExclusive() : expected, at);
        }
      }
    }
    assertThat(skipped).isGreaterThan(1000);
  }

  private void change(Random random, int keysMax, NavigableSet<Bytes> keys) {
    List<KeyRange> ranges = new ArrayList<>();
    if (random.nextInt(50) == 0) {
      KeyRange range = range(random, keysMax);
      ranges.add(range);
      keys.removeIf(range::contains);
    }
    List<Bytes> created = new ArrayList<>();
    List<Bytes> deleted = new ArrayList<>();
    for (int i = random.nextInt(4); i > 0; i--) {
      Bytes key = key(random.nextInt(keysMax));
      if (created.contains(key) || deleted.contains(key)) {
        continue;
      }
      if (random.nextInt(3) > 0) {
        deleted.add(key);
        keys.remove(key);
      } else if (keys.add(key)) {
        created.add(key);
      }
    }
    emptyRanges.onChange(ranges, created, deleted, ++revision);
  }

  private static Bytes first(NavigableSet<Bytes> keys, KeyRange range) {
    Bytes first = keys.ceiling(range.start());
    return first != null && range.contains(first) ? first : null;
  }

  private static Bytes key(int number) {
    return Bytes.utf8("%04d".formatted(number));
  }

  private static KeyRange range(Random random, int keysMax) {
    int from = random.nextInt(keysMax);
    int to = from + 1 + random.nextInt(keysMax / 2);
    return to > keysMax ? KeyRange.atLeast(key(from)) : KeyRange.closedOpen(key(from), key(to));
  }
}
