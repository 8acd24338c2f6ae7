package io.replistore.core.internal.common.util;

import org.jspecify.annotations.Nullable;

/**
 * An entry of an immutable AVL tree, and the subtree under it; null is the empty tree. A change
 * copies the path from the root to the entry and shares the rest:
 *
 * <pre>{@code
 * put(d)     b            b'
 *           / \    ->    / \
 *          a   c        a   c'      a is shared, b and c stay for those who hold the old root
 *                            \
 *                             d
 * }</pre>
 *
 * <p>A subclass adds the entry's payload and any subtree aggregates.
 *
 * @param <K> the keys, which are ordered
 * @param <T> the subclass
 */
public abstract class AvlTree<K, T extends AvlTree<K, T>> {
  public final @Nullable T left;
  public final @Nullable T right;

  private final int height;

  protected AvlTree(@Nullable T left, @Nullable T right) {
    this.left = left;
    this.right = right;
    this.height = 1 + Math.max(height(left), height(right));
  }

  protected abstract K key();

  /** Negative if {@code key} comes before that of this entry, zero if it is the same. */
  protected abstract int compare(K key);

  /** A copy of this entry with different subtrees. */
  protected abstract T with(@Nullable T newLeft, @Nullable T newRight);

  public static int height(@Nullable AvlTree<?, ?> tree) {
    return tree == null ? 0 : tree.height;
  }

  /** The entry with {@code key}, or null. */
  public static <K, T extends AvlTree<K, T>> @Nullable T find(@Nullable T tree, K key) {
    T node = tree;
    while (node != null) {
      int order = node.compare(key);
      if (order == 0) {
        return node;
      }
      node = order < 0 ? node.left : node.right;
    }
    return null;
  }

  /** The tree with {@code entry}, which has no subtrees, in place of any that has the same key. */
  public static <K, T extends AvlTree<K, T>> T put(@Nullable T tree, T entry) {
    if (tree == null) {
      return entry;
    }
    int order = tree.compare(entry.key());
    if (order < 0) {
      return balanced(tree, put(tree.left, entry), tree.right);
    }
    if (order > 0) {
      return balanced(tree, tree.left, put(tree.right, entry));
    }
    return entry.with(tree.left, tree.right);
  }

  /** The tree without {@code key}; the same instance if the key is absent. */
  @SuppressWarnings("ReferenceEquality")
  public static <K, T extends AvlTree<K, T>> @Nullable T remove(@Nullable T tree, K key) {
    if (tree == null) {
      return null;
    }
    int order = tree.compare(key);
    if (order < 0) {
      T left = remove(tree.left, key);
      return left == tree.left ? tree : balanced(tree, left, tree.right);
    }
    if (order > 0) {
      T right = remove(tree.right, key);
      return right == tree.right ? tree : balanced(tree, tree.left, right);
    }
    return joined(tree.left, tree.right);
  }

  /** Joins the two subtrees of a removed entry. */
  private static <K, T extends AvlTree<K, T>> @Nullable T joined(
      @Nullable T left, @Nullable T right) {
    if (left == null) {
      return right;
    }
    if (right == null) {
      return left;
    }
    return balanced(first(right), left, withoutFirst(right));
  }

  private static <K, T extends AvlTree<K, T>> T first(T tree) {
    T node = tree;
    while (node.left != null) {
      node = node.left;
    }
    return node;
  }

  private static <K, T extends AvlTree<K, T>> @Nullable T withoutFirst(T tree) {
    return tree.left == null ? tree.right : balanced(tree, withoutFirst(tree.left), tree.right);
  }

  /**
   * Builds a balanced tree from {@code entry} and two subtrees whose heights differ by at most two,
   * the largest imbalance that one change can cause.
   */
  private static <K, T extends AvlTree<K, T>> T balanced(
      T entry, @Nullable T left, @Nullable T right) {
    if (left != null && height(left) > height(right) + 1) {
      return rotatedRight(entry, left, right);
    }
    if (right != null && height(right) > height(left) + 1) {
      return rotatedLeft(entry, left, right);
    }
    return entry.with(left, right);
  }

  private static <K, T extends AvlTree<K, T>> T rotatedRight(T entry, T left, @Nullable T right) {
    T middle = left.right;
    if (middle == null || height(left.left) >= height(middle)) {
      return left.with(left.left, entry.with(middle, right));
    }
    return middle.with(left.with(left.left, middle.left), entry.with(middle.right, right));
  }

  private static <K, T extends AvlTree<K, T>> T rotatedLeft(T entry, @Nullable T left, T right) {
    T middle = right.left;
    if (middle == null || height(right.right) >= height(middle)) {
      return right.with(entry.with(left, middle), right.right);
    }
    return middle.with(entry.with(left, middle.left), right.with(middle.right, right.right));
  }
}
