package io.replistore.core.internal.store.apply;

import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.watch.Event;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.store.codec.StoreMeta;
import io.replistore.core.internal.store.codec.StoreSize;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.mvcc.Compactor;
import io.replistore.core.internal.store.mvcc.EventReader;
import io.replistore.core.internal.store.mvcc.EventSelection;
import io.replistore.core.internal.store.mvcc.LeaseTable;
import io.replistore.core.internal.store.mvcc.MvccStore;
import io.replistore.core.internal.store.mvcc.NoCommitListener;
import io.replistore.core.internal.store.mvcc.ReadView;
import io.replistore.core.internal.store.mvcc.StateCopy;
import io.replistore.core.internal.store.mvcc.StoreHasher;
import io.replistore.core.internal.store.mvcc.dedup.OutcomeTable;
import io.replistore.core.internal.store.mvcc.read.RangeReader;
import io.replistore.core.internal.store.mvcc.read.ResponseSize;
import io.replistore.core.internal.store.storage.OrderedStorage;
import java.util.ArrayList;
import java.util.List;

/** One member's state machine, driven directly by the test. Old versions are removed at once. */
final class OneMember implements AutoCloseable {
  private static final EventSelection ALL = new EventSelection(KeyRange.all(), true, true, false);

  /** The limit on the total response size of a batch. */
  static final int RESPONSE_BYTES_MAX = 1 << 20;

  final MvccStore store;
  final MvccStateMachine machine;
  private final LeaseTable leases;

  OneMember(OrderedStorage storage) {
    this(storage, OutcomeTable.OUTCOMES_MAX);
  }

  OneMember(OrderedStorage storage, int outcomesMax) {
    store = new MvccStore(storage, new NoCommitListener(), 1 << 16);
    try (ReadView view = store.read()) {
      leases = new LeaseTable(view);
    }
    machine =
        new MvccStateMachine(
            MemberId.of("m"),
            store,
            leases,
            new Compactor(store, Runnable::run),
            LeaseListener.NONE,
            RESPONSE_BYTES_MAX,
            outcomesMax);
  }

  Outcome apply(Command command) {
    return apply(List.of(command), true).get(0);
  }

  /** Applies {@code commands} in one batch. */
  List<Outcome> apply(List<Command> commands, boolean awaited) {
    List<LogEntry> entries = new ArrayList<>();
    for (Command command : commands) {
      long index = machine.appliedIndex() + 1 + entries.size();
      entries.add(new LogEntry(index, 1, command, awaited));
    }
    return machine.apply(entries);
  }

  StoreMeta meta() {
    return store.meta();
  }

  int leaseCount() {
    return (int) leases.size();
  }

  long hash() {
    try (StateCopy copy = store.copy()) {
      return StoreHasher.hash(copy, meta().revision(), () -> {});
    }
  }

  /** The size of all readable data: the keys at the compact revision, plus every later change. */
  long recount() {
    try (ReadView view = store.read()) {
      long compacted = view.compactRevision();
      long bytes = leaseCount() * StoreSize.LEASE_BYTES;
      for (KeyValue entry : keysAt(view, compacted)) {
        bytes += sizeOf(entry);
      }
      for (long from = compacted + 1; from <= view.revision(); ) {
        EventReader.Page page = new EventReader(store, ALL).read(from, 100);
        for (Event event : page.events()) {
          bytes += sizeOf(event.keyValue());
        }
        from = page.next();
      }
      return bytes;
    }
  }

  private static List<KeyValue> keysAt(ReadView view, long revision) {
    if (revision < 0) {
      return List.of();
    }
    RangeOptions options = RangeOptions.DEFAULT.atRevision(Revision.of(revision));
    return RangeReader.read(view, KeyRange.all(), options, ResponseSize.unlimited()).keyValues();
  }

  private static long sizeOf(KeyValue entry) {
    return 256 + entry.key().length() + entry.value().length();
  }

  @Override
  public void close() {
    store.close();
  }
}
