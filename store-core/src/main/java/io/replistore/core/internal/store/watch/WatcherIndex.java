package io.replistore.core.internal.store.watch;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The synced watchers by what they watch: single keys in a hash map, other ranges in interval
 * trees. Guarded by the hub's lock.
 */
final class WatcherIndex {
  private final Map<Bytes, WatcherGroup> keys = new HashMap<>();
  private final RangeIndex ranges = new RangeIndex();

  void add(HubWatcher watcher) {
    if (watcher.range().isSingle()) {
      Bytes key = watcher.range().start();
      keys.computeIfAbsent(key, absent -> new WatcherGroup()).watchers().add(watcher);
    } else {
      ranges.add(watcher);
    }
  }

  /** Removes {@code watcher}; does nothing if it is not there. */
  void remove(HubWatcher watcher) {
    if (!watcher.range().isSingle()) {
      ranges.remove(watcher);
      return;
    }
    Bytes key = watcher.range().start();
    WatcherGroup group = keys.get(key);
    if (group != null && group.watchers().remove(watcher) && group.watchers().isEmpty()) {
      keys.remove(key);
    }
  }

  boolean isEmpty() {
    return keys.isEmpty() && ranges.isEmpty();
  }

  /**
   * Calls {@code action} for each group whose range contains {@code key}. The action must not
   * modify the index.
   */
  void forEachMatch(Bytes key, Consumer<? super WatcherGroup> action) {
    WatcherGroup exact = keys.get(key);
    if (exact != null) {
      action.accept(exact);
    }
    forEachRange(key, action);
  }

  /** The single-key watchers of {@code key}, or null if there are none. */
  @Nullable WatcherGroup ofKey(Bytes key) {
    return keys.get(key);
  }

  /** The same as {@link #forEachMatch} without the group of {@link #ofKey}. */
  void forEachRange(Bytes key, Consumer<? super WatcherGroup> action) {
    ranges.forEachMatch(key, action);
  }

  /**
   * Finds the watcher groups whose range contains a key. All keys of a range begin with the common
   * prefix of its two bounds, which is called its stem. So there is a small interval tree for each
   * stem, in one hash map for each length of stems:
   *
   * <pre>
   *   prefix "/a/1/" = ["/a/1/", "/a/10")   stem "/a/1", in the map of length 4
   *   ["/a/1", "/a/3")                      stem "/a/",  in the map of length 3
   *   ["b", "c"), or without an end         no stem, in the tree for all that has no other place
   *
   *   key "/a/1/x": the trees of "/a/1" and "/a/", and the one without stem
   * </pre>
   *
   * <p>With a single tree of a hundred thousand ranges, a search would take longer than the whole
   * put, because its nodes are spread over the memory. Guarded by the hub's lock.
   */
  private static final class RangeIndex {
    /** The maximum number of hash maps. Ranges with further stem lengths share one tree. */
    private static final int LENGTHS_MAX = 16;

    private final IntervalTree<WatcherGroup> withoutStem = new IntervalTree<>();
    private final List<OneLength> lengths = new ArrayList<>();

    private record OneLength(int length, Map<Bytes, IntervalTree<WatcherGroup>> trees) {}

    void add(HubWatcher watcher) {
      KeyRange range = watcher.range();
      treeFor(range).computeIfAbsent(range, WatcherGroup::new).watchers().add(watcher);
    }

    private IntervalTree<WatcherGroup> treeFor(KeyRange range) {
      int length = stemLength(range);
      OneLength same = find(length);
      if (length == 0 || (same == null && lengths.size() == LENGTHS_MAX)) {
        return withoutStem;
      }
      if (same == null) {
        same = new OneLength(length, new HashMap<>());
        lengths.add(same);
      }
      return same.trees.computeIfAbsent(range.start().slice(0, length), s -> new IntervalTree<>());
    }

    /** Removes {@code watcher}; does nothing if it is not there. */
    void remove(HubWatcher watcher) {
      // The watcher may be in either place, because there may have been too many lengths at its
      // registration.
      remove(withoutStem, watcher);
      KeyRange range = watcher.range();
      OneLength same = find(stemLength(range));
      Bytes stem = range.start().slice(0, stemLength(range));
      IntervalTree<WatcherGroup> tree = same == null ? null : same.trees.get(stem);
      if (same != null && tree != null) {
        remove(tree, watcher);
        if (tree.size() == 0) {
          same.trees.remove(stem);
        }
        if (same.trees.isEmpty()) {
          lengths.remove(same);
        }
      }
    }

    private static void remove(IntervalTree<WatcherGroup> tree, HubWatcher watcher) {
      WatcherGroup group = tree.get(watcher.range());
      if (group != null && group.watchers().remove(watcher) && group.watchers().isEmpty()) {
        tree.remove(watcher.range());
      }
    }

    boolean isEmpty() {
      return lengths.isEmpty() && withoutStem.size() == 0;
    }

    /** Calls {@code action} for each group whose range contains {@code key}. */
    void forEachMatch(Bytes key, Consumer<? super WatcherGroup> action) {
      withoutStem.forEachContaining(key, action);
      for (OneLength one : lengths) {
        if (one.length <= key.length()) {
          IntervalTree<WatcherGroup> tree = one.trees.get(key.slice(0, one.length));
          if (tree != null) {
            tree.forEachContaining(key, action);
          }
        }
      }
    }

    private @Nullable OneLength find(int length) {
      for (OneLength one : lengths) {
        if (one.length == length) {
          return one;
        }
      }
      return null;
    }

    /** The length of the bounds' common prefix; zero if there is no upper bound. */
    private static int stemLength(KeyRange range) {
      Bytes start = range.start();
      Bytes end = range.endExclusive();
      if (end == null) {
        return 0;
      }
      int length = 0;
      int lengthMax = Math.min(start.length(), end.length());
      while (length < lengthMax && start.at(length) == end.at(length)) {
        length++;
      }
      return length;
    }
  }
}
