package io.replistore.simulator.device;

import static io.replistore.simulator.runtime.Hook.Kind.AFTER;
import static io.replistore.simulator.runtime.Hook.Kind.BEFORE;
import static io.replistore.simulator.runtime.Hook.Kind.INSTEAD;

import io.replistore.core.internal.store.storage.Table;
import io.replistore.simulator.runtime.Hook;
import io.replistore.simulator.runtime.SystemHooks;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.DBOptions;
import org.rocksdb.FlushOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/** Puts the real RocksDB on the {@link Drive} of the calling process. */
public final class RocksHooks {
  private static final String DB = "org.rocksdb.RocksDB";
  private static final String CHECKPOINT = "org.rocksdb.Checkpoint";

  private static final int LEVEL_0_FILES_MAX = 4;

  private RocksHooks() {}

  /** Turns off what RocksDB would do at a time of its own, and what only costs real time. */
  @Hook(value = BEFORE, type = DB)
  public static void open(
      DBOptions options, String path, List<ColumnFamilyDescriptor> families, List<?> handles)
      throws RocksDBException {
    options
        .setAllowFAllocate(false)
        .setAvoidUnnecessaryBlockingIO(false)
        .setMaxFileOpeningThreads(1);
    families.forEach(family -> family.getOptions().setDisableAutoCompactions(true));
    beforeDirectory(path);
  }

  private static void beforeDirectory(String path) throws RocksDBException {
    if (SystemHooks.disk() instanceof Drive drive) {
      drive.beginNativeSync();
      drive.beginNativeDirectory(path);
    }
  }

  @Hook(
      value = AFTER,
      type = DB,
      methods = {"open", "openReadOnly"})
  public static RocksDB opened(RocksDB db) {
    track(db);
    return db;
  }

  @Hook(value = AFTER, type = DB)
  public static RocksIterator newIterator(RocksIterator iterator) {
    track(iterator);
    return iterator;
  }

  @Hook(value = BEFORE, type = DB, anyArguments = true)
  public static void get() {
    if (SystemHooks.disk() instanceof Drive drive) {
      drive.awaitRead();
    }
  }

  @Hook(value = BEFORE, type = DB, anyArguments = true)
  public static void keyMayExist() {
    if (SystemHooks.disk() instanceof Drive drive) {
      drive.awaitCache();
    }
  }

  private static void track(AutoCloseable resource) {
    if (SystemHooks.disk() instanceof Drive drive) {
      drive.opened(resource);
    }
  }

  @Hook(value = BEFORE, type = DB)
  public static void write(RocksDB db, WriteOptions options, WriteBatch batch)
      throws RocksDBException {
    if (SystemHooks.disk() instanceof Drive drive) {
      drive.awaitWrite();
      if (!options.disableWAL()) {
        drive.checkNativeWrite();
      }
    }
  }

  @Hook(value = AFTER, type = DB, methods = "write")
  public static void written(RocksDB db, WriteOptions options, WriteBatch batch)
      throws RocksDBException {
    if (SystemHooks.disk() instanceof Drive drive) {
      drive.awaitBackgroundWork();
      if (options.disableWAL()) {
        drive.onBuffered(db, batch.getDataSize());
      } else {
        drive.onAppended(db, batch.getDataSize(), options.sync());
      }
    }
  }

  @Hook(
      value = BEFORE,
      type = DB,
      methods = {"put", "delete", "deleteRange", "flush", "ingestExternalFile"},
      anyArguments = true)
  public static void beforeSync() throws RocksDBException {
    if (SystemHooks.disk() instanceof Drive drive) {
      drive.beginNativeSync();
    }
  }

  @Hook(
      value = AFTER,
      type = DB,
      methods = {
        "put",
        "delete",
        "deleteRange",
        "flush",
        "ingestExternalFile",
        "compactRange",
        "setDBOptions"
      },
      anyArguments = true)
  public static void afterSync() throws RocksDBException {
    if (SystemHooks.disk() instanceof Drive drive) {
      drive.endNativeSync();
    }
  }

  /** A write buffer is a skip list, whose real size depends on a native random generator. */
  @Hook(value = INSTEAD, type = DB)
  public static long getLongProperty(RocksDB db, ColumnFamilyHandle family, String name)
      throws RocksDBException {
    return SystemHooks.disk() instanceof Drive drive
            && name.equals("rocksdb.cur-size-all-mem-tables")
        ? drive.bufferedBytes(db) / Table.values().length
        : Long.parseLong(db.getProperty(family, name));
  }

  /** RocksDB's own merges must stay off, so the pause applies to their replacement. */
  @Hook(value = BEFORE, type = "io.replistore.core.internal.store.storage.rocksdb.RocksDatabase")
  public static boolean pauseMerges(Object database, Table table, boolean pauses) {
    if (SystemHooks.disk() instanceof Drive drive) {
      drive.pausedMerges().put(table.familyName(), pauses);
    }
    return true;
  }

  /** Replaces automatic compaction. Without any, each snapshot would have more files to check. */
  @Hook(value = AFTER, type = DB, methods = "flush")
  public static void flushed(RocksDB db, FlushOptions options, List<ColumnFamilyHandle> families)
      throws RocksDBException {
    if (SystemHooks.disk() instanceof Drive drive) {
      for (ColumnFamilyHandle family : families) {
        compactIfDue(drive, db, family);
      }
    }
  }

  /** The Raft log is never flushed by a call, and only a compaction frees its truncated entries. */
  @Hook(value = AFTER, type = DB, anyArguments = true)
  public static void deleteFilesInRanges(RocksDB db, ColumnFamilyHandle family)
      throws RocksDBException {
    if (SystemHooks.disk() instanceof Drive drive && drive.volume() != null) {
      compactIfDue(drive, db, family);
    }
  }

  private static void compactIfDue(Drive drive, RocksDB db, ColumnFamilyHandle family)
      throws RocksDBException {
    boolean isPaused =
        drive
            .pausedMerges()
            .getOrDefault(new String(family.getName(), StandardCharsets.UTF_8), false);
    if (!isPaused
        && Long.parseLong(db.getProperty(family, "rocksdb.num-files-at-level0"))
            >= LEVEL_0_FILES_MAX) {
      db.compactRange(family);
    }
  }

  @Hook(value = BEFORE, type = CHECKPOINT)
  public static void createCheckpoint(Object checkpoint, String path) throws RocksDBException {
    beforeDirectory(path);
  }

  @Hook(value = AFTER, type = CHECKPOINT, methods = "createCheckpoint", anyArguments = true)
  public static void checkpointCreated() throws RocksDBException {
    afterSync();
  }
}
