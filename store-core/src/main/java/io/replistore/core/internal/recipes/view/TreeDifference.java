package io.replistore.core.internal.recipes.view;

import io.replistore.api.KeyValue;
import io.replistore.api.view.ViewChange;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Computes the difference between two trees. It iterates over both in the order of the keys, and
 * skips all subtrees that they share. So the cost is the number of differences times the height of
 * the trees.
 */
final class TreeDifference {
  private final Walk before;
  private final Walk after;
  private final List<ViewChange> changes = new ArrayList<>();

  private TreeDifference(@Nullable EntryTree before, @Nullable EntryTree after) {
    this.before = new Walk(before);
    this.after = new Walk(after);
  }

  /** The changes from {@code before} to {@code after}, in key order. */
  static List<ViewChange> between(@Nullable EntryTree before, @Nullable EntryTree after) {
    TreeDifference difference = new TreeDifference(before, after);
    difference.run();
    return difference.changes;
  }

  private void run() {
    while (!before.isAtEnd() || !after.isAtEnd()) {
      EntryTree left = before.subtree();
      EntryTree right = after.subtree();
      if (left != null && left == right) {
        before.pass();
        after.pass();
      } else if (left != null && EntryTree.height(left) >= EntryTree.height(right)) {
        before.open(); // expand the taller one until both are at the same subtree, or at an entry
      } else if (right != null) {
        after.open();
      } else {
        compareEntries();
      }
    }
  }

  private void compareEntries() {
    KeyValue old = before.entry();
    KeyValue now = after.entry();
    int order = order(old, now);
    if (old != null && order <= 0) {
      before.pass();
    }
    if (now != null && order >= 0) {
      after.pass();
    }
    addChange(order <= 0 ? old : null, order >= 0 ? now : null);
  }

  /** Null marks the end and sorts after every key. */
  private static int order(@Nullable KeyValue old, @Nullable KeyValue now) {
    if (old == null || now == null) {
      return old == null ? 1 : -1;
    }
    return old.key().compareTo(now.key());
  }

  private void addChange(@Nullable KeyValue old, @Nullable KeyValue now) {
    if (old != null && now != null) {
      if (!old.equals(now)) {
        changes.add(new ViewChange.Changed(old, now));
      }
    } else if (old != null) {
      changes.add(new ViewChange.Removed(old));
    } else if (now != null) {
      changes.add(new ViewChange.Added(now));
    }
  }

  /** A cursor in a tree: the remaining content in order, as subtrees and single entries. */
  private static final class Walk {
    private final Deque<Step> steps = new ArrayDeque<>();

    /** A whole subtree, or only the entry at its top. */
    private record Step(EntryTree tree, boolean whole) {}

    Walk(@Nullable EntryTree tree) {
      push(tree);
    }

    private void push(@Nullable EntryTree subtree) {
      if (subtree != null) {
        steps.push(new Step(subtree, true));
      }
    }

    boolean isAtEnd() {
      return steps.isEmpty();
    }

    /** The subtree that is next; null if it is an entry, or the end. */
    @Nullable EntryTree subtree() {
      Step next = steps.peek();
      return next != null && next.whole ? next.tree : null;
    }

    /** The entry that is next; null if it is a subtree, or the end. */
    @Nullable KeyValue entry() {
      Step next = steps.peek();
      return next == null || next.whole ? null : next.tree.entry;
    }

    void pass() {
      steps.pop();
    }

    /** Replaces the next subtree with its left subtree, root entry and right subtree. */
    void open() {
      EntryTree tree = steps.pop().tree;
      push(tree.right);
      steps.push(new Step(tree, false));
      push(tree.left);
    }
  }
}
