package io.replistore.core.internal.store.mvcc.cache;

import java.util.ArrayDeque;
import java.util.Deque;

/** Links the newest changes, and unlinks the oldest beyond a size. Not thread-safe. */
final class RecentChanges {
  private final long bytesMax;
  private final Deque<KeyChange> changes = new ArrayDeque<>();
  private long bytes;

  RecentChanges(long bytesMax, long revision) {
    this.bytesMax = bytesMax;
    forgetUpTo(revision);
  }

  void forgetUpTo(long revision) {
    changes.clear();
    bytes = 0;
    add(KeyChange.unknownUpTo(revision));
  }

  void add(KeyChange change) {
    change.setOlder(changes.peekLast());
    changes.addLast(change);
    bytes += change.bytes();
    while (bytes > bytesMax && changes.size() > 1) {
      bytes -= changes.removeFirst().bytes();
      changes.getFirst().setOlder(null);
    }
  }

  KeyChange newest() {
    return changes.getLast();
  }

  /** The revision after which all changes are known. */
  long horizon() {
    return changes.getFirst().revision();
  }
}
