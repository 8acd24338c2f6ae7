package io.replistore.core.internal.recipes.registry;

import io.replistore.api.Bytes;
import io.replistore.api.registry.ServiceInstance;
import io.replistore.core.internal.common.util.AvlTree;
import java.util.AbstractList;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An immutable list of instances in the order of their keys. A changed copy shares most of its
 * nodes with the original, so a change and {@link #get} take logarithmic time.
 */
final class InstanceList extends AbstractList<ServiceInstance> {
  static final InstanceList EMPTY = new InstanceList(null);

  private final @Nullable Node root;

  private InstanceList(@Nullable Node root) {
    this.root = root;
  }

  InstanceList with(Bytes key, ServiceInstance instance) {
    return new InstanceList(AvlTree.put(root, new Node(key, instance, null, null)));
  }

  InstanceList without(Bytes key) {
    return new InstanceList(AvlTree.remove(root, key));
  }

  @Override
  public int size() {
    return Node.size(root);
  }

  @Override
  public ServiceInstance get(int index) {
    int rest = Objects.checkIndex(index, size());
    Node node = root;
    while (true) {
      int before = Node.size(Objects.requireNonNull(node).left);
      if (rest == before) {
        return node.instance;
      }
      node = rest < before ? node.left : node.right;
      rest = rest < before ? rest : rest - before - 1;
    }
  }

  @Override
  public Iterator<ServiceInstance> iterator() {
    return new InOrder(root);
  }

  private static final class InOrder implements Iterator<ServiceInstance> {
    /** These nodes come next, each followed by its right subtree. */
    private final Deque<Node> path = new ArrayDeque<>();

    InOrder(@Nullable Node root) {
      descend(root);
    }

    private void descend(@Nullable Node subtree) {
      for (Node node = subtree; node != null; node = node.left) {
        path.push(node);
      }
    }

    @Override
    public boolean hasNext() {
      return !path.isEmpty();
    }

    @Override
    public ServiceInstance next() {
      Node next = path.pop();
      descend(next.right);
      return next.instance;
    }
  }

  private static final class Node extends AvlTree<Bytes, Node> {
    private final Bytes key;
    private final ServiceInstance instance;
    private final int size;

    Node(Bytes key, ServiceInstance instance, @Nullable Node left, @Nullable Node right) {
      super(left, right);
      this.key = key;
      this.instance = instance;
      this.size = 1 + size(left) + size(right);
    }

    static int size(@Nullable Node tree) {
      return tree == null ? 0 : tree.size;
    }

    @Override
    protected Bytes key() {
      return key;
    }

    @Override
    protected int compare(Bytes other) {
      return other.compareTo(key);
    }

    @Override
    protected Node with(@Nullable Node newLeft, @Nullable Node newRight) {
      return new Node(key, instance, newLeft, newRight);
    }
  }
}
