package io.replistore.gateway.console;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.kv.KeyValueStore;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Shows keys as a tree, with slashes between the names. It skips the contents of folders, so a page
 * costs the same however many keys there are.
 *
 * <pre>
 * below "":     "/shop/", "/users/", "version"
 * below "/shop/": "/shop/open", "/shop/orders/"
 * </pre>
 */
public final class KeyTree {
  private static final int NODES_MAX = 100;

  /** How many keys are read at once. Those in the last folder are skipped, the others were not. */
  private static final int KEYS_PER_PAGE = 100;

  private KeyTree() {}

  /**
   * A page of a folder's children.
   *
   * @param nodes folders, whose names end with a slash, and keys
   * @param next where the next page starts; null if this is the last
   */
  public record Page(List<Bytes> nodes, @Nullable Bytes next) {}

  /**
   * Reads from this member alone, so it needs no leader.
   *
   * @param prefix the keys in {@code range} begin with it
   * @param readable ordered ranges; other keys are not read, and make no folder
   */
  public static Page read(
      KeyValueStore store, Bytes prefix, KeyRange range, List<KeyRange> readable) {
    List<Bytes> nodes = new ArrayList<>();
    KeyRange rest = range;
    while (nodes.size() < NODES_MAX) {
      List<KeyValue> read = firstKeys(store, rest, readable);
      for (KeyValue entry : read) {
        Bytes node = node(entry.key(), prefix.length());
        if (nodes.isEmpty() || !nodes.getLast().equals(node)) {
          nodes.add(node);
        }
      }
      if (read.size() < KEYS_PER_PAGE) {
        return new Page(nodes, null);
      }
      rest = after(nodes.getLast(), prefix.length(), range.endExclusive());
      if (rest.isEmpty()) {
        return new Page(nodes, null);
      }
    }
    return new Page(nodes, rest.start());
  }

  private static List<KeyValue> firstKeys(
      KeyValueStore store, KeyRange range, List<KeyRange> readable) {
    List<KeyValue> keys = new ArrayList<>();
    for (KeyRange part : readable) {
      int missing = KEYS_PER_PAGE - keys.size();
      if (missing > 0 && part.intersects(range)) {
        keys.addAll(
            store.stream(overlap(part, range), o -> o.serializable().keysOnly().limit(missing))
                .toList());
      }
    }
    return keys;
  }

  /** The keys that two intersecting ranges have in common. */
  private static KeyRange overlap(KeyRange one, KeyRange other) {
    Bytes start = other.contains(one.start()) ? one.start() : other.start();
    Bytes ownEnd = one.endExclusive();
    Bytes end = ownEnd != null && other.contains(ownEnd) ? ownEnd : other.endExclusive();
    return end == null ? KeyRange.atLeast(start) : KeyRange.closedOpen(start, end);
  }

  /** The key, or the folder below the prefix that holds it. A name has at least one byte. */
  private static Bytes node(Bytes key, int prefixLength) {
    for (int i = prefixLength + 1; i < key.length(); i++) {
      if (key.at(i) == '/') {
        return key.slice(0, i + 1);
      }
    }
    return key;
  }

  private static KeyRange after(Bytes node, int prefixLength, @Nullable Bytes end) {
    boolean isFolder = node.length() > prefixLength + 1 && node.at(node.length() - 1) == '/';
    Bytes next = isFolder ? KeyRange.prefix(node).endExclusive() : node.concat(Bytes.of((byte) 0));
    return next == null || (end != null && next.compareTo(end) >= 0)
        ? KeyRange.none()
        : end == null ? KeyRange.atLeast(next) : KeyRange.closedOpen(next, end);
  }
}
