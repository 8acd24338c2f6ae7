package io.replistore.core.internal.store.backup;

import io.replistore.api.Bytes;
import io.replistore.api.error.CorruptionException;
import io.replistore.core.internal.common.memory.MemoryBudget;
import io.replistore.core.internal.common.memory.MemoryBudget.Row;
import io.replistore.core.internal.store.codec.RecordCodec;
import io.replistore.core.internal.store.codec.RevisionCodec;
import io.replistore.core.internal.store.storage.StorageIterator;
import io.replistore.core.internal.store.storage.StorageSnapshot;
import io.replistore.core.internal.store.storage.Table;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;

/**
 * Fetches the values of old versions in batches. Callers need them in key order, but they are
 * stored in revision order, so each lookup could read and decompress a disk block. Fetching many in
 * one scan is much cheaper. Not thread-safe.
 */
final class VersionValueFetcher {
  private final StorageSnapshot snapshot;
  private final Runnable check;
  private final long bytesMax;
  private final List<Wanted> wanted = new ArrayList<>();
  private final Queue<Value> found = new ArrayDeque<>();
  private long bytes;

  private record Wanted(long mod, int sub, int place) {}

  /** A value, and the TTL of its lease if that was recorded. */
  record Value(Bytes bytes, long ttlMillis) {}

  /**
   * Reads values from {@code snapshot}.
   *
   * @param check called for every value; throws to abort reading
   */
  VersionValueFetcher(StorageSnapshot snapshot, Runnable check, MemoryBudget memory) {
    this.snapshot = snapshot;
    this.check = check;
    this.bytesMax = memory.bytes(Row.BACKUP) / 2;
  }

  /** Adds a version with a value of {@code valueLength} bytes to the next batch. */
  void want(long mod, int sub, int valueLength) {
    wanted.add(new Wanted(mod, sub, wanted.size()));
    bytes += valueLength + MemoryBudget.ENTRY_OVERHEAD_BYTES;
  }

  boolean isFull() {
    return bytes >= bytesMax;
  }

  void fetch() {
    Value[] values = new Value[wanted.size()];
    wanted.sort(Comparator.comparingLong(Wanted::mod).thenComparingInt(Wanted::sub));
    try (StorageIterator records = snapshot.scan(Table.REVISIONS, RevisionCodec.lowest(0), null)) {
      wanted.forEach(one -> values[one.place()] = read(records, one));
    }
    found.addAll(Arrays.asList(values));
    wanted.clear();
    bytes = 0;
  }

  private Value read(StorageIterator records, Wanted one) {
    check.run();
    byte[] key = RevisionCodec.encode(one.mod(), one.sub());
    records.seek(key);
    if (!records.isValid() || !Arrays.equals(records.key(), key)) {
      throw new CorruptionException(
          "the record of revision " + one.mod() + "." + one.sub() + " is missing");
    }
    RecordCodec.Entry record = RecordCodec.decode(records.value());
    return new Value(record.value(), record.ttlMillis());
  }

  /** The next value, in the order of the calls to {@link #want}. */
  Value next() {
    return found.remove();
  }
}
