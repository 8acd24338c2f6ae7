package io.replistore.core.internal.store.mvcc.usage;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.core.internal.store.codec.HistoryCodec;
import io.replistore.core.internal.store.codec.StoreSize;
import io.replistore.core.internal.store.mvcc.ReadView;
import io.replistore.core.internal.store.storage.StorageIterator;
import io.replistore.core.internal.store.storage.Table;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reads the versions in a range from the history index, which has their sizes but no values. */
final class Versions implements AutoCloseable {
  private final StorageIterator entries;
  private final long compactRevision;
  private final int prefixLength;
  private final Effort effort;
  private @Nullable Version previous;

  /** A version, with its key in the index and what it uses of the quota. */
  @SuppressWarnings("ArrayRecordComponent") // never compared or modified
  record Version(byte[] position, Bytes group, Amount amount) {}

  Versions(ReadView view, KeyRange keys, int prefixLength, Effort effort) {
    this.entries =
        view.snapshot()
            .iterator(
                Table.INDEX,
                HistoryCodec.start(keys.start()),
                HistoryCodec.end(keys.endExclusive()));
    this.compactRevision = view.compactRevision();
    this.prefixLength = prefixLength;
    this.effort = effort;
  }

  /** The next version; null at the end of the range. */
  @Nullable Version next() {
    if (!entries.isValid()) {
      return null;
    }
    byte[] position = entries.key();
    Bytes key = HistoryCodec.decodeKey(position);
    Version version = new Version(position, groupOf(key), amount(position, key, entries.value()));
    previous = version;
    effort.read(position.length);
    entries.next();
    return version;
  }

  /** Continues after the version at {@code position}, and returns its group. */
  Bytes skipPast(byte[] position) {
    effort.seek();
    entries.seek(position);
    return Objects.requireNonNull(next()).group();
  }

  /** Compacted versions count nothing, even if they have not been removed yet. */
  private Amount amount(byte[] position, Bytes key, byte[] entry) {
    long mod = HistoryCodec.mod(position);
    long bytes = StoreSize.ofVersion(key.length(), HistoryCodec.decode(entry, mod).valueLength());
    long supersededAt;
    if (HistoryCodec.isTombstone(entry)) {
      supersededAt = mod;
    } else if (previous != null && HistoryCodec.isSameKey(previous.position(), position)) {
      supersededAt = HistoryCodec.mod(previous.position());
    } else {
      return new Amount(1, (double) bytes, 0);
    }
    return supersededAt > compactRevision ? new Amount(0, 0, (double) bytes) : Amount.ZERO;
  }

  private Bytes groupOf(Bytes key) {
    for (int i = prefixLength + 1; i < key.length(); i++) {
      if (key.at(i) == '/') {
        return key.slice(0, i + 1);
      }
    }
    return key;
  }

  @Override
  public void close() {
    entries.close();
  }
}
