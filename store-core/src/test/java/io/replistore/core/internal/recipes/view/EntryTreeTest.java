package io.replistore.core.internal.recipes.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.view.ViewChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Compares the tree with a JDK map, and tests the difference between two trees. */
class EntryTreeTest {
  private static final long SEED = 20_261;

  private final Random random = new Random(SEED);

  private static Bytes key(int number) {
    return Bytes.utf8(String.format("k%04d", number));
  }

  private static KeyValue entry(int number, long revision) {
    Revision at = Revision.of(revision);
    return new KeyValue(key(number), Bytes.utf8("v" + revision), at, at, 1, LeaseId.NONE);
  }

  @Test
  void randomChanges_matchAJdkMap() {
    TreeMap<Bytes, KeyValue> expected = new TreeMap<>();
    EntryTree tree = null;
    for (int step = 1; step <= 20_000; step++) {
      int number = random.nextInt(500);
      if (random.nextInt(3) > 0) {
        KeyValue entry = entry(number, step);
        tree = EntryTree.put(tree, entry);
        expected.put(entry.key(), entry);
      } else {
        tree = EntryTree.remove(tree, key(number));
        expected.remove(key(number));
      }
      if (step % 97 == 0) {
        check(tree, expected);
      }
    }
  }

  private void check(@Nullable EntryTree tree, TreeMap<Bytes, KeyValue> expected) {
    TreeSnapshot snapshot = new TreeSnapshot(tree, Revision.of(1));
    assertThat(snapshot).containsExactlyElementsOf(expected.values());
    assertThat(snapshot.stream().count()).isEqualTo(expected.size());
    assertThat(snapshot.size()).isEqualTo(expected.size());
    assertThat(EntryTree.bytes(tree))
        .isEqualTo(expected.values().stream().mapToLong(EntryTree::bytes).sum());
    assertThat(1 << (EntryTree.height(tree) * 2 / 3)).isLessThanOrEqualTo(expected.size() + 2);
    Bytes key = key(random.nextInt(500));
    assertThat(snapshot.get(key)).isEqualTo(Optional.ofNullable(expected.get(key)));
    assertThat(snapshot.lower(key)).isEqualTo(value(expected.lowerEntry(key)));
    assertThat(snapshot.floor(key)).isEqualTo(value(expected.floorEntry(key)));
    assertThat(snapshot.ceiling(key)).isEqualTo(value(expected.ceilingEntry(key)));
    assertThat(snapshot.higher(key)).isEqualTo(value(expected.higherEntry(key)));
    assertThat(snapshot.first()).isEqualTo(value(expected.firstEntry()));
    assertThat(snapshot.last()).isEqualTo(value(expected.lastEntry()));
    Bytes to = key(random.nextInt(500));
    KeyRange range = key.compareTo(to) < 0 ? KeyRange.closedOpen(key, to) : KeyRange.atLeast(key);
    List<KeyValue> part = expected.values().stream().filter(e -> range.contains(e.key())).toList();
    assertThat(snapshot.stream(range)).containsExactlyElementsOf(part);
    // With a known size, counting takes no step.
    assertThat(snapshot.stream(range).spliterator().getExactSizeIfKnown()).isEqualTo(part.size());
    assertThat(snapshot.stream(KeyRange.none())).isEmpty();
  }

  private static Optional<KeyValue> value(Map.@Nullable Entry<Bytes, KeyValue> entry) {
    return Optional.ofNullable(entry).map(Map.Entry::getValue);
  }

  @Test
  void of_sortedEntries_isBalancedAndComplete() {
    for (int size : List.of(0, 1, 2, 3, 7, 8, 1000)) {
      List<KeyValue> entries = new ArrayList<>();
      for (int i = 0; i < size; i++) {
        entries.add(entry(i, 1));
      }
      EntryTree tree = EntryTree.of(entries);
      assertThat(new TreeSnapshot(tree, Revision.of(1))).containsExactlyElementsOf(entries);
      assertThat(EntryTree.height(tree)).isEqualTo(32 - Integer.numberOfLeadingZeros(size));
    }
  }

  @Test
  void difference_ofTreesWithACommonAncestor_transformsTheFirstIntoTheSecond() {
    EntryTree before = null;
    for (int round = 1; round <= 2_000; round++) {
      EntryTree after = before;
      for (int i = random.nextInt(30); i > 0; i--) {
        int number = random.nextInt(200);
        after =
            random.nextBoolean()
                ? EntryTree.put(after, entry(number, round))
                : EntryTree.remove(after, key(number));
      }
      checkDifference(before, after);
      before = after;
    }
  }

  @Test
  void difference_ofIndependentTrees_isThatOfTheirEntries() {
    for (int round = 0; round < 500; round++) {
      checkDifference(randomTree(), randomTree());
    }
  }

  private @Nullable EntryTree randomTree() {
    EntryTree tree = null;
    for (int i = random.nextInt(40); i > 0; i--) {
      tree = EntryTree.put(tree, entry(random.nextInt(40), random.nextInt(2) + 1));
    }
    return tree;
  }

  private static void checkDifference(@Nullable EntryTree before, @Nullable EntryTree after) {
    List<ViewChange> expected = new ArrayList<>();
    TreeMap<Bytes, KeyValue> old = map(before);
    TreeMap<Bytes, KeyValue> now = map(after);
    TreeMap<Bytes, KeyValue> both = new TreeMap<>(old);
    both.putAll(now);
    for (Bytes key : both.keySet()) {
      KeyValue was = old.get(key);
      KeyValue is = now.get(key);
      if (was == null) {
        expected.add(new ViewChange.Added(now.get(key)));
      } else if (is == null) {
        expected.add(new ViewChange.Removed(was));
      } else if (!was.equals(is)) {
        expected.add(new ViewChange.Changed(was, is));
      }
    }
    assertThat(TreeDifference.between(before, after)).isEqualTo(expected);
  }

  private static TreeMap<Bytes, KeyValue> map(@Nullable EntryTree tree) {
    TreeMap<Bytes, KeyValue> map = new TreeMap<>();
    new TreeSnapshot(tree, Revision.of(1)).forEach(entry -> map.put(entry.key(), entry));
    return map;
  }
}
