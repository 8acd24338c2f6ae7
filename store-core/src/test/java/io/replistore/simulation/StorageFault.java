package io.replistore.simulation;

import io.replistore.core.internal.store.storage.StorageIterator;
import io.replistore.core.internal.store.storage.StorageSnapshot;
import io.replistore.core.internal.store.storage.Table;
import io.replistore.simulation.ChangeList.Change;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Faults in what a member writes and reads. */
final class StorageFault {
  private StorageFault() {}

  /** Applies {@code fault} to the changes of each commit. */
  static Sabotage writing(UnaryOperator<List<Change>> fault) {
    return new Sabotage() {
      @Override
      List<Change> onCommit(List<Change> changes) {
        return fault.apply(changes);
      }
    };
  }

  /** Loses one in {@code every} of the changes that are {@code lost}. */
  static Sabotage losing(int every, Predicate<Change> lost) {
    int[] count = new int[1];
    return writing(changes ->
        changes.stream().filter(change -> !lost.test(change) || ++count[0] % every != 0).toList());
  }

  static boolean isPut(Change change, Table table, char part) {
    return change.value() != null && isIn(change, table, part);
  }

  static boolean isDelete(Change change, Table table, char part) {
    return change.value() == null && isIn(change, table, part);
  }

  private static boolean isIn(Change change, Table table, char part) {
    return change.table() == table && change.key()[0] == part;
  }

  /** Skips one in {@code every} changes when it reads the history for watchers. */
  static Sabotage skippingInCatchUp(int every) {
    int[] count = new int[1];
    return new Sabotage() {
      @Override
      StorageSnapshot onRead(StorageSnapshot snapshot) {
        return new SkippingSnapshot(snapshot, () -> ++count[0] % every == 0);
      }
    };
  }

  private interface Chance {
    boolean strikes();
  }

  private record SkippingSnapshot(StorageSnapshot snapshot, Chance chance)
      implements StorageSnapshot {
    @Override
    public byte @Nullable [] get(Table table, byte[] key) {
      return snapshot.get(table, key);
    }

    @Override
    public StorageIterator iterator(Table table, byte[] from, byte @Nullable [] to) {
      StorageIterator iterator = snapshot.iterator(table, from, to);
      // Only the event reader iterates over revisions without an upper bound.
      if (table == Table.REVISIONS && to == null && iterator.isValid() && chance.strikes()) {
        iterator.next();
      }
      return iterator;
    }

    @Override
    public StorageIterator descendingIterator(Table table, byte[] from, byte[] to) {
      return snapshot.descendingIterator(table, from, to);
    }

    @Override
    public void close() {
      snapshot.close();
    }
  }
}
