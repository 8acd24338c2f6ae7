package io.replistore.cli;

import io.replistore.api.Bytes;
import io.replistore.cli.BoltReader.Extent;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.BiConsumer;

/**
 * Sorts more entries than fit in memory, by merging sorted runs from a temporary file. etcd orders
 * versions by revision and a backup by key, so both directions need it.
 */
final class DiskSorter implements AutoCloseable {
  private static final int RUN_BYTES = 8 << 20;
  private static final int ENTRY_OVERHEAD_BYTES = 96;
  private static final int LENGTHS_BYTES = 2 * Integer.BYTES;
  private static final int READ_BYTES = 8 << 10;

  private final RandomFile file = RandomFile.temporary();
  private final List<Entry> unsorted = new ArrayList<>();
  private final List<Extent> runs = new ArrayList<>();
  private final int runBytes;
  private long unsortedBytes;

  private record Entry(Bytes key, Bytes data) {}

  DiskSorter() {
    this(RUN_BYTES);
  }

  DiskSorter(int runBytes) {
    this.runBytes = runBytes;
  }

  /** Adds an entry. Merging holds one entry per run in memory, so {@code data} must be small. */
  void add(Bytes key, Bytes data) {
    unsorted.add(new Entry(key, data));
    unsortedBytes += ENTRY_OVERHEAD_BYTES + key.length() + data.length();
    if (unsortedBytes >= runBytes) {
      endRun();
    }
  }

  private void endRun() {
    unsorted.sort(Comparator.comparing(Entry::key));
    long start = file.size();
    for (Entry entry : unsorted) {
      int keyBytes = entry.key().length();
      int dataBytes = entry.data().length();
      ByteBuffer out = Bolt.allocate(LENGTHS_BYTES + keyBytes + dataBytes);
      out.putInt(keyBytes).putInt(dataBytes);
      file.append(
          out.put(entry.key().asReadOnlyBuffer()).put(entry.data().asReadOnlyBuffer()).flip());
    }
    runs.add(new Extent(start, file.size() - start));
    unsorted.clear();
    unsortedBytes = 0;
  }

  /** Passes each key to {@code action} in order, with the data that was added for it last. */
  void forEach(BiConsumer<Bytes, Bytes> action) {
    endRun();
    PriorityQueue<Cursor> cursors =
        new PriorityQueue<>(
            Comparator.<Cursor, Bytes>comparing(one -> one.key).thenComparingLong(one -> one.end));
    runs.stream().map(Cursor::new).filter(Cursor::advance).forEach(cursors::add);
    for (Cursor least = cursors.poll(); least != null; least = cursors.poll()) {
      Bytes key = least.key;
      Bytes data = least.data;
      if (least.advance()) {
        cursors.add(least);
      }
      Cursor next = cursors.peek();
      if (next == null || !next.key.equals(key)) {
        action.accept(key, data);
      }
    }
  }

  @Override
  public void close() {
    file.close();
  }

  /** A position in a run. */
  private final class Cursor {
    private final long end;
    private long position;
    private ByteBuffer ahead = ByteBuffer.allocate(0);
    private Bytes key = Bytes.empty();
    private Bytes data = Bytes.empty();

    Cursor(Extent run) {
      this.position = run.offset();
      this.end = run.offset() + run.length();
    }

    boolean advance() {
      if (position == end) {
        return false;
      }
      ByteBuffer lengths = take(LENGTHS_BYTES);
      key = Bytes.copyOf(take(lengths.getInt()));
      data = Bytes.copyOf(take(lengths.getInt()));
      return true;
    }

    private ByteBuffer take(int bytes) {
      if (ahead.remaining() < bytes) {
        ahead = file.read(position, (int) Math.max(bytes, Math.min(READ_BYTES, end - position)));
      }
      ByteBuffer taken = ahead.slice(ahead.position(), bytes).order(ahead.order());
      ahead.position(ahead.position() + bytes);
      position += bytes;
      return taken;
    }
  }
}
