package io.replistore.gateway.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.core.InMemoryStore;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class KeyTreeTest {
  private static final List<KeyRange> ALL = List.of(KeyRange.all());

  private static List<String> below(ReplicatedStore store, String prefix) {
    return below(store, prefix, ALL);
  }

  private static List<String> below(ReplicatedStore store, String prefix, List<KeyRange> readable) {
    KeyRange range = prefix.isEmpty() ? KeyRange.all() : KeyRange.prefix(prefix);
    List<String> names = new ArrayList<>();
    while (true) {
      KeyTree.Page page = KeyTree.read(store.kv(), Bytes.utf8(prefix), range, readable);
      page.nodes().forEach(node -> names.add(node.utf8()));
      if (page.next() == null) {
        return names;
      }
      range =
          range.endExclusive() == null
              ? KeyRange.atLeast(page.next())
              : KeyRange.closedOpen(page.next(), range.endExclusive());
    }
  }

  @Test
  void names_areBetweenSlashes_eachWithAtLeastOneByte() {
    try (ReplicatedStore store = InMemoryStore.create()) {
      List.of("/a/b", "/a/c/d", "/a/c/e", "/a/", "//x", "a", "a/", "a//b", "b")
          .forEach(key -> store.kv().put(key, ""));
      assertThat(below(store, "")).containsExactly("//", "/a/", "a", "a/", "b");
      assertThat(below(store, "/a/")).containsExactly("/a/", "/a/b", "/a/c/");
      assertThat(below(store, "a/")).containsExactly("a/", "a//b");
      assertThat(below(store, "nothing/")).isEmpty();
    }
  }

  @Test
  void unreadableKeys_areOmitted_andMakeNoFolder() {
    try (ReplicatedStore store = InMemoryStore.create()) {
      List<String> keys = IntStream.range(0, 400).mapToObj("k/%03d"::formatted).toList();
      keys.forEach(key -> store.kv().put(key, ""));
      List.of("a", "ab", "hidden/x", "z/x").forEach(key -> store.kv().put(key, ""));
      List<KeyRange> readable =
          List.of(
              KeyRange.single("a"),
              KeyRange.closedOpen("k/010", "k/070"),
              KeyRange.atLeast("k/200"));
      assertThat(below(store, "", readable)).containsExactly("a", "k/", "z/");
      assertThat(below(store, "hidden/", readable)).isEmpty();
      List<String> expected = new ArrayList<>(keys.subList(10, 70));
      expected.addAll(keys.subList(200, 400));
      assertThat(below(store, "k/", readable)).isEqualTo(expected);
    }
  }

  @Test
  void manyKeysAndFolders_inPages_eachOnce() {
    try (ReplicatedStore store = InMemoryStore.create()) {
      List<String> folders = IntStream.range(0, 250).mapToObj("f%03d/"::formatted).toList();
      for (String folder : folders) {
        IntStream.range(0, 3).forEach(i -> store.kv().put(folder + i, ""));
      }
      List<String> keys = IntStream.range(0, 1000).mapToObj("f007/k%04d"::formatted).toList();
      keys.forEach(key -> store.kv().put(key, ""));
      assertThat(below(store, "")).isEqualTo(folders);
      assertThat(below(store, "f007/")).hasSize(1003).endsWith(keys.toArray(String[]::new));
      assertThat(KeyTree.read(store.kv(), Bytes.empty(), KeyRange.all(), ALL).nodes())
          .hasSizeBetween(100, 200);
    }
  }
}
