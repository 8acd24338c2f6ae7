package io.replistore.core.internal.store.mvcc.cache;

import io.replistore.api.Bytes;
import io.replistore.core.internal.common.util.AvlTree;
import org.jspecify.annotations.Nullable;

/** An immutable tree of disjoint spans, by start key. Null is the empty tree. */
final class SpanTree extends AvlTree<Bytes, SpanTree> {
  private final CachedRange span;
  private final long bytes;

  SpanTree(CachedRange span) {
    this(span, null, null);
  }

  private SpanTree(CachedRange span, @Nullable SpanTree left, @Nullable SpanTree right) {
    super(left, right);
    this.span = span;
    this.bytes = span.bytes() + bytes(left) + bytes(right);
  }

  /** The approximate heap size of all spans. */
  static long bytes(@Nullable SpanTree tree) {
    return tree == null ? 0 : tree.bytes;
  }

  /** The span that covers {@code key}, or else the first span above the key. */
  static @Nullable CachedRange firstFrom(@Nullable SpanTree tree, Bytes key) {
    CachedRange found = null;
    for (SpanTree node = tree; node != null; ) {
      if (Bounds.isBelow(key, node.span.end())) {
        found = node.span;
        node = node.left;
      } else {
        node = node.right;
      }
    }
    return found;
  }

  /** The last span that starts below {@code end}. */
  static @Nullable CachedRange lastBelow(@Nullable SpanTree tree, @Nullable Bytes end) {
    CachedRange found = null;
    for (SpanTree node = tree; node != null; ) {
      if (Bounds.isBelow(node.span.start(), end)) {
        found = node.span;
        node = node.right;
      } else {
        node = node.left;
      }
    }
    return found;
  }

  @Override
  protected Bytes key() {
    return span.start();
  }

  @Override
  protected int compare(Bytes other) {
    return other.compareTo(span.start());
  }

  @Override
  protected SpanTree with(@Nullable SpanTree newLeft, @Nullable SpanTree newRight) {
    return new SpanTree(span, newLeft, newRight);
  }
}
