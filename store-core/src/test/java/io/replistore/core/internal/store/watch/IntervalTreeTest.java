package io.replistore.core.internal.store.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class IntervalTreeTest {
  private final IntervalTree<String> tree = new IntervalTree<>();

  @Test
  void find_emptyTree_nothing() {
    assertThat(at("a")).isEmpty();
    assertThat(tree.size()).isZero();
  }

  @Test
  void find_keyAtBounds_includesStartAndExcludesEnd() {
    add(range("b", "d"));

    assertThat(at("a")).isEmpty();
    assertThat(at("b")).containsExactly("[b, d)");
    assertThat(at("c")).containsExactly("[b, d)");
    assertThat(at("d")).isEmpty();
  }

  @Test
  void find_unboundedRange_everythingFromItsStart() {
    add(KeyRange.atLeast(Bytes.utf8("m")));
    add(KeyRange.prefix(Bytes.of((byte) 0xff)));

    assertThat(at("l")).isEmpty();
    assertThat(at("m")).hasSize(1);
    assertThat(at(Bytes.of((byte) 0xff, (byte) 0xff))).hasSize(2);
  }

  @Test
  void find_longRangeFarLeft_isNotHiddenByShortOnes() {
    add(range("a", "z"));
    for (char c = 'b'; c < 'y'; c++) {
      add(range("" + c, c + "1"));
    }

    assertThat(at("m5")).containsExactly("[a, z)");
    assertThat(at("m0")).containsExactlyInAnyOrder("[a, z)", "[m, m1)");
  }

  @Test
  void computeIfAbsent_sameRangeTwice_oneValue() {
    String first = tree.computeIfAbsent(range("a", "b"), () -> "first");
    String second = tree.computeIfAbsent(range("a", "b"), () -> "second");

    assertThat(first).isEqualTo("first");
    assertThat(second).isEqualTo("first");
    assertThat(tree.size()).isEqualTo(1);
    assertThat(tree.get(range("a", "b"))).isEqualTo("first");
    assertThat(tree.get(range("a", "c"))).isNull();
  }

  @Test
  void remove_oneOfSameStart_othersStay() {
    add(range("a", "b"));
    add(range("a", "c"));
    add(KeyRange.atLeast(Bytes.utf8("a")));

    tree.remove(range("a", "c"));
    tree.remove(range("a", "c"));

    assertThat(tree.size()).isEqualTo(2);
    assertThat(at("a")).containsExactlyInAnyOrder("[a, b)", "[a, ...)");
    assertThat(at("b")).containsExactly("[a, ...)");
  }

  @Test
  void insert_ascendingRanges_searchDoesNotOverflowTheStack() {
    for (int i = 0; i < 20_000; i++) {
      String start = String.format("%07d", i);
      tree.computeIfAbsent(range(start, start + "x"), () -> start);
    }

    assertThat(at("0012345")).containsExactly("0012345");
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void randomChanges_everySearch_matchesANaiveScan(long seed) {
    Random random = new Random(seed);
    Map<KeyRange, String> model = new HashMap<>();
    for (int step = 0; step < 2_000; step++) {
      KeyRange range = randomRange(random);
      if (random.nextInt(5) < 3) {
        model.put(range, add(range));
      } else {
        model.remove(range);
        tree.remove(range);
      }
      if (step % 4 != 0) {
        continue;
      }
      Bytes key = randomKey(random);
      List<String> found = at(key).stream().sorted().toList();
      if (!found.equals(scan(model, key)) || tree.size() != model.size()) {
        fail("seed %d step %d key %s: %s is not %s", seed, step, key, found, scan(model, key));
      }
    }
  }

  private static List<String> scan(Map<KeyRange, String> model, Bytes key) {
    return model.entrySet().stream()
        .filter(entry -> entry.getKey().contains(key))
        .map(Map.Entry::getValue)
        .sorted()
        .toList();
  }

  private static KeyRange randomRange(Random random) {
    Bytes a = randomKey(random);
    Bytes b = randomKey(random);
    int order = a.compareTo(b);
    if (order == 0) {
      return random.nextBoolean() ? KeyRange.atLeast(a) : KeyRange.prefix(a);
    }
    return order < 0 ? KeyRange.closedOpen(a, b) : KeyRange.closedOpen(b, a);
  }

  private static Bytes randomKey(Random random) {
    byte[] key = new byte[1 + random.nextInt(2)];
    for (int i = 0; i < key.length; i++) {
      key[i] = (byte) (random.nextInt(12) * 23);
    }
    return Bytes.of(key);
  }

  private String add(KeyRange range) {
    return tree.computeIfAbsent(range, range::toString);
  }

  private List<String> at(String key) {
    return at(Bytes.utf8(key));
  }

  private List<String> at(Bytes key) {
    List<String> found = new ArrayList<>();
    tree.forEachContaining(key, found::add);
    return found;
  }

  private static KeyRange range(String from, String to) {
    return KeyRange.closedOpen(Bytes.utf8(from), Bytes.utf8(to));
  }
}
