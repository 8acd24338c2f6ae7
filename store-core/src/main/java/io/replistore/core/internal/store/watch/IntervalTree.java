package io.replistore.core.internal.store.watch;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Maps key ranges to values, and finds the values of all ranges that contain a key. The cost of a
 * search depends on the number of matches, and on the logarithm of the number of ranges.
 *
 * <p>The tree is a treap, ordered by the start and then the end of the ranges. Each node knows the
 * highest end in its subtree, so that a search can skip every subtree that ends too early:
 *
 * <pre>
 *              [d, k)  highest end: none
 *             /      \
 *   [a, c) highest: f  [g, none) highest: none
 *        \
 *       [b, f)
 *
 *   key "e": [a, c) is tried for the sake of "f", [g, ...) starts too late, [b, f) and [d, k) match
 * </pre>
 *
 * <p>Not thread-safe.
 */
final class IntervalTree<V> {
  private @Nullable Node<V> root;
  private int size;
  // Random priorities keep a treap balanced. The seed is fixed, so that runs are repeatable.
  private long seed = 0x9E3779B97F4A7C15L;

  int size() {
    return size;
  }

  /** The value of {@code range}, made by {@code maker} if there is none yet. */
  V computeIfAbsent(KeyRange range, Supplier<V> maker) {
    Node<V> found = find(range);
    if (found != null) {
      return found.value;
    }
    Node<V> added = new Node<>(range.start(), range.endExclusive(), maker.get(), nextPriority());
    root = insert(root, added);
    size++;
    return added.value;
  }

  /** The value of exactly {@code range}, or null. */
  @Nullable V get(KeyRange range) {
    Node<V> found = find(range);
    return found == null ? null : found.value;
  }

  /** Removes {@code range}; does nothing if the range is absent. */
  void remove(KeyRange range) {
    if (find(range) != null) {
      root = remove(root, range.start(), range.endExclusive());
      size--;
    }
  }

  /**
   * Calls {@code action} with the value of every range that contains {@code key}. The action must
   * not modify the tree.
   */
  void forEachContaining(Bytes key, Consumer<? super V> action) {
    visit(root, key, action);
  }

  private static <V> void visit(@Nullable Node<V> at, Bytes key, Consumer<? super V> action) {
    for (Node<V> node = at; node != null; node = node.right) {
      if (!isAbove(node.highestEnd, key)) {
        return;
      }
      visit(node.left, key, action);
      if (node.start.compareTo(key) > 0) {
        return;
      }
      if (isAbove(node.end, key)) {
        action.accept(node.value);
      }
    }
  }

  private @Nullable Node<V> find(KeyRange range) {
    Node<V> node = root;
    while (node != null) {
      int order = node.compare(range.start(), range.endExclusive());
      if (order == 0) {
        return node;
      }
      node = order > 0 ? node.left : node.right;
    }
    return null;
  }

  private static <V> Node<V> insert(@Nullable Node<V> at, Node<V> added) {
    if (at == null) {
      return added;
    }
    if (at.compare(added.start, added.end) > 0) {
      Node<V> child = insert(at.left, added);
      at.left = child;
      return child.priority > at.priority ? rotateRight(at, child) : at.updated();
    }
    Node<V> child = insert(at.right, added);
    at.right = child;
    return child.priority > at.priority ? rotateLeft(at, child) : at.updated();
  }

  private static <V> Node<V> rotateRight(Node<V> at, Node<V> child) {
    at.left = child.right;
    child.right = at.updated();
    return child.updated();
  }

  private static <V> Node<V> rotateLeft(Node<V> at, Node<V> child) {
    at.right = child.left;
    child.left = at.updated();
    return child.updated();
  }

  private static <V> @Nullable Node<V> remove(
      @Nullable Node<V> at, Bytes start, @Nullable Bytes end) {
    if (at == null) {
      return null;
    }
    int order = at.compare(start, end);
    if (order == 0) {
      return merge(at.left, at.right);
    }
    if (order > 0) {
      at.left = remove(at.left, start, end);
    } else {
      at.right = remove(at.right, start, end);
    }
    return at.updated();
  }

  /** Merges two trees, where all of {@code low} sorts before all of {@code high}. */
  private static <V> @Nullable Node<V> merge(@Nullable Node<V> low, @Nullable Node<V> high) {
    if (low == null) {
      return high;
    }
    if (high == null) {
      return low;
    }
    if (low.priority > high.priority) {
      low.right = merge(low.right, high);
      return low.updated();
    }
    high.left = merge(low, high.left);
    return high.updated();
  }

  private long nextPriority() {
    seed ^= seed << 13;
    seed ^= seed >>> 7;
    seed ^= seed << 17;
    return seed;
  }

  private static boolean isAbove(@Nullable Bytes end, Bytes key) {
    return end == null || end.compareTo(key) > 0;
  }

  /** Compares range ends; null means unbounded and sorts last. */
  private static int compareEnds(@Nullable Bytes a, @Nullable Bytes b) {
    if (a == null) {
      return b == null ? 0 : 1;
    }
    return b == null ? -1 : a.compareTo(b);
  }

  private static final class Node<V> {
    final Bytes start;
    final @Nullable Bytes end;
    final V value;
    final long priority;
    @Nullable Node<V> left;
    @Nullable Node<V> right;
    @Nullable Bytes highestEnd;

    Node(Bytes start, @Nullable Bytes end, V value, long priority) {
      this.start = start;
      this.end = end;
      this.value = value;
      this.priority = priority;
      this.highestEnd = end;
    }

    int compare(Bytes otherStart, @Nullable Bytes otherEnd) {
      int byStart = start.compareTo(otherStart);
      return byStart != 0 ? byStart : compareEnds(end, otherEnd);
    }

    /** Recomputes the highest end after a child has changed. */
    Node<V> updated() {
      highestEnd = higher(higher(end, left), right);
      return this;
    }

    private static <V> @Nullable Bytes higher(@Nullable Bytes end, @Nullable Node<V> child) {
      return child == null || compareEnds(end, child.highestEnd) >= 0 ? end : child.highestEnd;
    }
  }
}
