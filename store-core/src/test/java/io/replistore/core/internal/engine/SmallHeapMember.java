package io.replistore.core.internal.engine;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.PutOptions;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.watch.Event;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.WatchSignal;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.store.apply.LogEntry;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbOptions;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbStorage;
import io.replistore.core.time.ManualTicker;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A process that deletes more data than fits on its heap, once by range and once by lease, while a
 * watcher requests the previous entries. Prints the final revision and the number of entries that
 * the watcher received.
 */
final class SmallHeapMember {
  static final String HEAP = "-Xmx20m";

  /** Keys of 2,000 bytes with values of 8,000 bytes: 40 MB in total. */
  static final int KEYS = 4_000;

  private static final Bytes VALUE = Bytes.of(new byte[8_000]);

  private static final LeaseId LEASE = LeaseId.of(1);
  private static final int BATCH = 20;

  private final LocalState state;
  private long previousCount;

  private SmallHeapMember(LocalState state) {
    this.state = state;
  }

  public static void main(String[] args) {
    try (LocalState state =
        TestState.open(
            RocksDbStorage.open(Path.of(args[0]), RocksDbOptions.DEFAULT), new ManualTicker())) {
      SmallHeapMember member = new SmallHeapMember(state);
      state.hub().register(KeyRange.all(), WatchOptions.DEFAULT.withPrevious(), member::count);
      member.run();
      System.out.println(state.store().meta().revision() + " " + member.previousCount);
    }
  }

  private void count(WatchSignal signal) {
    for (Event event : signal.events()) {
      KeyValue previous = event.previousKeyValue();
      previousCount += previous != null && previous.value().equals(VALUE) ? 1 : 0;
    }
  }

  private void run() {
    putAll(PutOptions.DEFAULT);
    apply(List.of(new Command.Delete((Op.Delete) Op.delete(KeyRange.all()), Long.MAX_VALUE)));
    apply(List.of(new Command.LeaseGrant(LEASE, 60_000, 0)));
    putAll(PutOptions.DEFAULT.lease(LEASE));
    apply(List.of(new Command.LeaseRevoke(LEASE, KeyRange.all())));
  }

  private void putAll(PutOptions options) {
    for (int i = 0; i < KEYS; i += BATCH) {
      List<Command> puts = new ArrayList<>();
      for (int j = i; j < i + BATCH; j++) {
        puts.add(new Command.Put(new Op.Put(key(j), VALUE, options), 0));
      }
      apply(puts);
    }
  }

  private static Bytes key(int number) {
    return Bytes.utf8("%02000d".formatted(number));
  }

  private void apply(List<Command> commands) {
    List<LogEntry> entries = new ArrayList<>();
    long index = state.machine().appliedIndex();
    for (Command command : commands) {
      entries.add(new LogEntry(++index, 1, command, false));
    }
    state.machine().apply(entries);
  }
}
