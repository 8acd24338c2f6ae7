package io.replistore.core.internal.store.storage.rocksdb;

import java.util.function.DoubleConsumer;
import java.util.function.IntConsumer;

/**
 * The format of every table file that a member keeps or sends, including the Raft log's. It is
 * pinned, because the previous release reads these files with its own RocksDB: after a rollback,
 * and in a snapshot.
 */
public final class TableFormat {
  private static final int VERSION = 5;

  /** Marks no index block as uniform. RocksDB 9 rejects a marked block, in any format version. */
  private static final double NEVER_UNIFORM = -1;

  private TableFormat() {}

  /** Passes the format to the setters of a table's configuration. */
  public static void pin(IntConsumer formatVersion, DoubleConsumer uniformCvThreshold) {
    formatVersion.accept(VERSION);
    try {
      uniformCvThreshold.accept(NEVER_UNIFORM);
    } catch (NoSuchMethodError _) {
      // The application has chosen a RocksDB that predates the mark. Callers pass a lambda, because
      // a method reference would fail to link before this call.
    }
  }
}
