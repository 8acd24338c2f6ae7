package io.replistore.core.internal.recipes.view;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.core.internal.common.util.AvlTree;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The entries of a view in the order of their keys. Two versions of such a tree can be compared by
 * looking only at the parts that they do not share.
 */
final class EntryTree extends AvlTree<Bytes, EntryTree> {
  final KeyValue entry;

  private final int size;
  private final long bytes;

  private EntryTree(KeyValue entry, @Nullable EntryTree left, @Nullable EntryTree right) {
    super(left, right);
    this.entry = entry;
    this.size = 1 + size(left) + size(right);
    this.bytes = bytes(entry) + bytes(left) + bytes(right);
  }

  static int size(@Nullable EntryTree tree) {
    return tree == null ? 0 : tree.size;
  }

  /** The number of keys below {@code key}. */
  static int rank(@Nullable EntryTree tree, Bytes key) {
    if (tree == null) {
      return 0;
    }
    return tree.compare(key) <= 0
        ? rank(tree.left, key)
        : size(tree.left) + 1 + rank(tree.right, key);
  }

  /** The total size of all keys and values. */
  static long bytes(@Nullable EntryTree tree) {
    return tree == null ? 0 : tree.bytes;
  }

  static long bytes(KeyValue entry) {
    return (long) entry.key().length() + entry.value().length();
  }

  /** The tree of entries in ascending order of their keys. */
  static @Nullable EntryTree of(List<KeyValue> ascending) {
    int middle = ascending.size() / 2;
    return ascending.isEmpty()
        ? null
        : new EntryTree(
            ascending.get(middle),
            of(ascending.subList(0, middle)),
            of(ascending.subList(middle + 1, ascending.size())));
  }

  static @Nullable KeyValue get(@Nullable EntryTree tree, Bytes key) {
    EntryTree found = find(tree, key);
    return found == null ? null : found.entry;
  }

  /** The tree in which the key of {@code entry} has that entry. */
  static EntryTree put(@Nullable EntryTree tree, KeyValue entry) {
    return put(tree, new EntryTree(entry, null, null));
  }

  @Override
  protected Bytes key() {
    return entry.key();
  }

  @Override
  protected int compare(Bytes key) {
    return key.compareTo(entry.key());
  }

  @Override
  protected EntryTree with(@Nullable EntryTree newLeft, @Nullable EntryTree newRight) {
    return new EntryTree(entry, newLeft, newRight);
  }
}
