package io.replistore.core.internal.store.mvcc;

import io.replistore.api.Bytes;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.store.codec.IndexEntry;
import io.replistore.core.internal.store.codec.RecordCodec;
import io.replistore.core.internal.store.storage.Table;
import org.jspecify.annotations.Nullable;

/**
 * A writer that starts with the state at a past revision and whose changes are never committed.
 * Repeating a request on this writer gives the original response.
 */
public final class DryRun extends MvccWriter {
  private final ReadView view;
  private final long at;

  DryRun(MvccStore store, ReadView view, long at) {
    super(store, view, at, new WriterBatch(store, false), new ChangeCounts());
    this.view = view;
    this.at = at;
  }

  /** The lease that the next put got in the original execution. */
  public LeaseId leaseOfNextPut() {
    byte[] record = snapshot().get(Table.REVISIONS, keyOfNextChange());
    // A caller that reuses its write ID for another request must not stop the member.
    return record == null ? LeaseId.NONE : LeaseId.of(RecordCodec.decode(record).lease());
  }

  @Override
  @Nullable IndexEntry committed(Bytes key) {
    return view.entryAt(key, at);
  }

  @Override
  void forget(Bytes key) {}

  @Override
  public void commit(long index, long term) {
    throw new IllegalStateException("a rehearsal cannot be committed");
  }
}
