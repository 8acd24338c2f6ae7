package io.replistore.core.crash;

import static io.replistore.core.crash.CrashPoint.AFTER_CHECKPOINT;
import static io.replistore.core.crash.CrashPoint.AFTER_COMPACTION_END;
import static io.replistore.core.crash.CrashPoint.AFTER_FLUSH;
import static io.replistore.core.crash.CrashPoint.AFTER_LAST_COMPACTION_BATCH;
import static io.replistore.core.crash.CrashPoint.AFTER_RESTORE;
import static io.replistore.core.crash.CrashPoint.BEFORE_CHECKPOINT;
import static io.replistore.core.crash.CrashPoint.BEFORE_COMMIT;
import static io.replistore.core.crash.CrashPoint.BEFORE_COMPACTION_BATCH;
import static io.replistore.core.crash.CrashPoint.BEFORE_FLUSH;
import static io.replistore.core.crash.CrashPoint.BEFORE_RESTORE;
import static io.replistore.core.crash.CrashPoint.BETWEEN_COMMIT_AND_PUBLISH;
import static io.replistore.core.crash.CrashPoint.BETWEEN_COMPACTION_BATCHES;
import static io.replistore.core.crash.CrashPoint.DURING_CHECKPOINT;
import static io.replistore.core.crash.CrashPoint.DURING_FLUSH;
import static io.replistore.core.crash.CrashPoint.DURING_RESTORE;
import static io.replistore.core.crash.CrashPoint.IN_A_BATCH;
import static io.replistore.core.crash.CrashPoint.IN_A_COMPACTION_BATCH;

import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.internal.store.storage.StorageBatch;
import io.replistore.core.internal.store.storage.StorageSnapshot;
import io.replistore.core.internal.store.storage.Table;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** A storage that halts the process at a crash point, without any shutdown. */
final class HaltingStorage implements OrderedStorage {
  private final OrderedStorage storage;
  private final CrashPoint point;
  private int timesLeft;

  HaltingStorage(OrderedStorage storage, CrashPoint point) {
    this.storage = storage;
    this.point = point;
    this.timesLeft = point.time();
  }

  /** Halts if this is the crash point and it has been reached often enough. */
  void at(CrashPoint here) {
    if (here == point && --timesLeft == 0) {
      halt();
    }
  }

  /** Halts asynchronously, while the caller continues. */
  private void during(CrashPoint here) {
    if (here == point && --timesLeft == 0) {
      new Thread(this::halt).start();
    }
  }

  /**
   * Prints a marker that distinguishes this halt from any other exit. The exit code is unreliable:
   * on exit the native library destroys static objects that its threads still use, which sometimes
   * aborts the process.
   */
  private void halt() {
    System.out.println(haltMarker(point));
    System.out.flush();
    Runtime.getRuntime().halt(1);
  }

  static String haltMarker(CrashPoint point) {
    return "halting at " + point;
  }

  @Override
  public StorageBatch newBatch() {
    return new HaltingBatch(storage.newBatch());
  }

  /** Compaction batches do not write the state record; a final commit records completion. */
  @Override
  public void commit(StorageBatch batch) {
    HaltingBatch changes = (HaltingBatch) batch;
    if (!changes.hasState) {
      at(BEFORE_COMPACTION_BATCH);
      storage.commit(changes.batch);
      at(BETWEEN_COMPACTION_BATCHES);
      at(AFTER_LAST_COMPACTION_BATCH);
    } else if (changes.hasData) {
      at(BEFORE_COMMIT);
      storage.commit(changes.batch);
      at(BETWEEN_COMMIT_AND_PUBLISH);
    } else {
      storage.commit(changes.batch);
      at(AFTER_COMPACTION_END);
    }
  }

  @Override
  public void flush() {
    at(BEFORE_FLUSH);
    during(DURING_FLUSH);
    storage.flush();
    at(AFTER_FLUSH);
  }

  @Override
  public void checkpoint(Path directory) {
    at(BEFORE_CHECKPOINT);
    during(DURING_CHECKPOINT);
    storage.checkpoint(directory);
    at(AFTER_CHECKPOINT);
  }

  @Override
  public void restore(Path checkpoint) {
    at(BEFORE_RESTORE);
    during(DURING_RESTORE);
    storage.restore(checkpoint);
    at(AFTER_RESTORE);
  }

  @Override
  public byte @Nullable [] get(Table table, byte[] key) {
    return storage.get(table, key);
  }

  @Override
  public StorageSnapshot snapshot() {
    return storage.snapshot();
  }

  @Override
  public long sizeBytes() {
    return storage.sizeBytes();
  }

  @Override
  public void close() {
    storage.close();
  }

  private final class HaltingBatch implements StorageBatch {
    private final StorageBatch batch;
    private boolean hasState;
    private boolean hasData;

    HaltingBatch(StorageBatch batch) {
      this.batch = batch;
    }

    @Override
    public void put(Table table, byte[] key, byte[] value) {
      batch.put(table, key, value);
      hasState |= table == Table.META;
      hasData |= table != Table.META;
      at(IN_A_BATCH);
    }

    @Override
    public void delete(Table table, byte[] key) {
      batch.delete(table, key);
      hasData = true;
      if (table == Table.REVISIONS) {
        at(IN_A_COMPACTION_BATCH);
      }
    }

    @Override
    public boolean isEmpty() {
      return batch.isEmpty();
    }

    @Override
    public void close() {
      batch.close();
    }
  }
}
