package io.replistore.core.internal.recipes.view;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.view.ViewChange;
import io.replistore.api.view.ViewSnapshot;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/** A tree and the revision that it shows. */
record TreeSnapshot(@Nullable EntryTree tree, Revision revision) implements DiffableSnapshot {
  static final TreeSnapshot EMPTY = new TreeSnapshot(null, Revision.ZERO);

  @Override
  public List<ViewChange> changesFrom(ViewSnapshot other) {
    return TreeDifference.between(((TreeSnapshot) other).tree, tree);
  }

  @Override
  public int size() {
    return EntryTree.size(tree);
  }

  @Override
  public Optional<KeyValue> get(Bytes key) {
    Objects.requireNonNull(key, "key");
    return Optional.ofNullable(EntryTree.get(tree, key));
  }

  @Override
  public Optional<KeyValue> first() {
    return Optional.ofNullable(above(Bytes.empty(), true));
  }

  @Override
  public Optional<KeyValue> last() {
    EntryTree node = tree;
    while (node != null && node.right != null) {
      node = node.right;
    }
    return node == null ? Optional.empty() : Optional.of(node.entry);
  }

  @Override
  public Optional<KeyValue> lower(Bytes key) {
    return Optional.ofNullable(below(key, false));
  }

  @Override
  public Optional<KeyValue> floor(Bytes key) {
    return Optional.ofNullable(below(key, true));
  }

  @Override
  public Optional<KeyValue> ceiling(Bytes key) {
    return Optional.ofNullable(above(key, true));
  }

  @Override
  public Optional<KeyValue> higher(Bytes key) {
    return Optional.ofNullable(above(key, false));
  }

  private @Nullable KeyValue below(Bytes key, boolean inclusive) {
    Objects.requireNonNull(key, "key");
    KeyValue best = null;
    EntryTree node = tree;
    while (node != null) {
      int order = node.entry.key().compareTo(key);
      boolean fits = order < 0 || (inclusive && order == 0);
      best = fits ? node.entry : best;
      node = fits ? node.right : node.left;
    }
    return best;
  }

  private @Nullable KeyValue above(Bytes key, boolean inclusive) {
    Objects.requireNonNull(key, "key");
    KeyValue best = null;
    EntryTree node = tree;
    while (node != null) {
      int order = node.entry.key().compareTo(key);
      boolean fits = order > 0 || (inclusive && order == 0);
      best = fits ? node.entry : best;
      node = fits ? node.left : node.right;
    }
    return best;
  }

  @Override
  public Iterator<KeyValue> iterator() {
    return new Entries(tree, KeyRange.all());
  }

  @Override
  public Spliterator<KeyValue> spliterator() {
    return Spliterators.spliterator(iterator(), size(), Entries.TRAITS);
  }

  /** The stream knows its size, so that counting it, as a submap does, visits no entry. */
  @Override
  public Stream<KeyValue> stream(KeyRange range) {
    Bytes end = range.endExclusive();
    int untilEnd = end == null ? size() : EntryTree.rank(tree, end);
    int count = range.isEmpty() ? 0 : untilEnd - EntryTree.rank(tree, range.start());
    Spliterator<KeyValue> entries =
        Spliterators.spliterator(new Entries(tree, range), count, Entries.TRAITS);
    return StreamSupport.stream(entries, false);
  }

  /** A short description without the entries. */
  @Override
  public String toString() {
    return "snapshot of " + size() + " entries at revision " + revision;
  }

  /** Iterates over the part of a tree that is in a range. */
  private static final class Entries implements Iterator<KeyValue> {
    static final int TRAITS =
        Spliterator.ORDERED | Spliterator.DISTINCT | Spliterator.NONNULL | Spliterator.IMMUTABLE;

    private final KeyRange range;

    /** The roots of these subtrees come next, each followed by its right subtree. */
    private final Deque<EntryTree> path = new ArrayDeque<>();

    Entries(@Nullable EntryTree tree, KeyRange range) {
      this.range = range;
      descend(range.isEmpty() ? null : tree);
    }

    /** Goes to the first entry of {@code subtree} that is not below the range. */
    private void descend(@Nullable EntryTree subtree) {
      EntryTree node = subtree;
      while (node != null) {
        boolean isBelow = node.entry.key().compareTo(range.start()) < 0;
        if (!isBelow) {
          path.push(node);
        }
        node = isBelow ? node.right : node.left;
      }
    }

    @Override
    public boolean hasNext() {
      EntryTree next = path.peek();
      return next != null && range.contains(next.entry.key());
    }

    @Override
    public KeyValue next() {
      if (!hasNext()) {
        throw new NoSuchElementException();
      }
      EntryTree next = path.pop();
      descend(next.right);
      return next.entry;
    }
  }
}
