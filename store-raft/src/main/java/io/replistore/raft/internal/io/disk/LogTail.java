package io.replistore.raft.internal.io.disk;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.LogEntry;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * The last appended entries. Every linearizable read and heartbeat looks up the term of the newest,
 * and sending an entry needs the term of the one before it. jraft reads that under a replicator's
 * lock, which a leader with a slow disk needs in order to transfer its leadership. Thread-safe.
 */
final class LogTail {
  /** Kept whatever their size. */
  private static final int ENTRIES_MIN = 2;

  /** More than are usually in flight. */
  private static final int ENTRIES_MAX = 32;

  private static final int BYTES_MAX = 256 << 10;

  /** Newest first. */
  @GuardedBy("this")
  private final ArrayDeque<Kept> entries = new ArrayDeque<>();

  @GuardedBy("this")
  private long bytes;

  private record Kept(LogEntry entry, long index, int bytes) {}

  synchronized void add(LogEntry entry) {
    int size = entry.getData() == null ? 0 : entry.getData().remaining();
    entries.addFirst(new Kept(new AppendedEntry(entry), entry.getId().getIndex(), size));
    bytes += size;
    while (entries.size() > (bytes > BYTES_MAX ? ENTRIES_MIN : ENTRIES_MAX)) {
      bytes -= entries.removeLast().bytes();
    }
  }

  synchronized @Nullable LogEntry get(long index) {
    for (Kept kept : entries) {
      if (kept.index() == index) {
        return kept.entry();
      }
    }
    return null;
  }

  synchronized void dropBefore(long index) {
    while (!entries.isEmpty() && entries.getLast().index() < index) {
      bytes -= entries.removeLast().bytes();
    }
  }

  void clear() {
    dropBefore(Long.MAX_VALUE);
  }

  /** An entry that never left memory, so its checksum need not be verified. */
  private static final class AppendedEntry extends LogEntry {
    AppendedEntry(LogEntry entry) {
      super(entry.getType());
      // jraft mutates the ID of the last entry when it removes that entry.
      setId(entry.getId().copy());
      setPeers(entry.getPeers());
      setOldPeers(entry.getOldPeers());
      setLearners(entry.getLearners());
      setOldLearners(entry.getOldLearners());
      setData(entry.getData());
      if (entry.hasChecksum()) {
        setChecksum(entry.getChecksum()); // Receivers detect a different history by it.
      }
    }

    @Override
    public boolean isCorrupted() {
      return false;
    }
  }
}
