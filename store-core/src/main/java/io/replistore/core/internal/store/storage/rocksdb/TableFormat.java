package io.replistore.core.internal.store.storage.rocksdb;

import org.rocksdb.BlockBasedTableConfig;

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

  /** Sets the format in {@code config}, and returns {@code config}. */
  public static BlockBasedTableConfig pin(BlockBasedTableConfig config) {
    try {
      config.setUniformCvThreshold(NEVER_UNIFORM);
    } catch (NoSuchMethodError _) {
      // The application has chosen a RocksDB that predates the mark.
    }
    return config.setFormatVersion(VERSION);
  }
}
