package io.replistore.core.internal.store.mvcc.usage;

import io.replistore.api.Bytes;
import io.replistore.core.internal.store.mvcc.usage.Versions.Version;
import io.replistore.core.internal.store.storage.StorageIterator;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The history index as a trie with up to 16 children per node, which seeks discover. */
final class IndexTrie {
  /** A child with at most this many versions is read whole. */
  static final int LEAF_VERSIONS = 32;

  private final Versions versions;
  private final StorageIterator descending;
  private final Effort effort;

  /**
   * The versions from {@code first} to the position {@code last}.
   *
   * @param group their group; null if they have several, which are then all complete
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared or modified
  record Node(Version first, byte[] last, @Nullable Bytes group) {}

  /** {@code descending} is a new iterator over the same range as {@code versions}. */
  IndexTrie(Versions versions, StorageIterator descending, Effort effort) {
    this.versions = versions;
    this.descending = descending;
    this.effort = effort;
  }

  /** All versions from {@code first} on. Must be the first call. */
  Node root(Version first) {
    return node(first, descending.key());
  }

  /**
   * Passes the versions of the small children to {@code leaves}, and returns the large children.
   */
  List<Node> expand(Node node, Consumer<Version> leaves) {
    List<Node> large = new ArrayList<>();
    Version next = node.first();
    Bytes _ = versions.skipPast(next.position());
    while (next != null && Arrays.compareUnsigned(next.position(), node.last()) <= 0) {
      byte[] end = childEnd(node, next.position());
      List<Version> read = new ArrayList<>();
      while (next != null
          && read.size() <= LEAF_VERSIONS
          && Arrays.compareUnsigned(next.position(), end) < 0) {
        read.add(next);
        next = versions.next();
      }
      if (read.size() <= LEAF_VERSIONS) {
        read.forEach(leaves);
      } else {
        effort.seek();
        // No position equals end: only a child of at most 16 versions ends at a complete one.
        descending.seek(end);
        large.add(node(read.getFirst(), descending.key()));
        next = versions.next();
      }
    }
    return large;
  }

  private Node node(Version first, byte[] last) {
    return new Node(
        first, last, versions.skipPast(last).equals(first.group()) ? first.group() : null);
  }

  /** The exclusive end of the child with {@code position}. Children differ in one half-byte. */
  private static byte[] childEnd(Node node, byte[] position) {
    byte[] first = node.first().position();
    byte[] last = node.last();
    int at = Arrays.mismatch(first, last);
    if (at >= 0) {
      int ignored = ((first[at] ^ last[at]) & 0xf0) == 0 ? 0 : 0x0f;
      if ((position[at] | ignored) != (last[at] | ignored)) {
        byte[] end = Arrays.copyOf(position, at + 1);
        end[at] = (byte) ((position[at] | ignored) + 1);
        return end;
      }
    }
    return Arrays.copyOf(last, last.length + 1);
  }
}
