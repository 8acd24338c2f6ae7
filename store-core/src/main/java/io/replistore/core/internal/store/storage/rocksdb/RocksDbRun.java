package io.replistore.core.internal.store.storage.rocksdb;

import io.replistore.core.internal.store.storage.SortedRun;
import io.replistore.core.internal.store.storage.Table;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.rocksdb.EnvOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileWriter;

/**
 * Writes SST files that RocksDB ingests directly. This bypasses the memtable, where entries would
 * be sorted, flushed and later compacted with other files. Holds a database reference until closed.
 */
final class RocksDbRun implements SortedRun {
  /** RocksDB's own target file size. */
  private static final long FILE_BYTES_MAX = 64 << 20;

  private final DatabaseDirectory directory;
  private final RocksDatabase database;
  private final Table table;
  private final NativeHandles handles = new NativeHandles();
  private final SstFileWriter writer;

  /** The files that are not yet ingested. The last may still be open. */
  private final List<Path> files = new ArrayList<>();

  /** The bytes written to the open file; zero if none is open. */
  private long fileBytes;

  private boolean closed;

  /** Takes over the caller's reference to {@code database}. */
  RocksDbRun(DatabaseDirectory directory, RocksDatabase database, Table table) {
    this.directory = directory;
    this.database = database;
    this.table = table;
    Options options = handles.own(database.fileOptions(table));
    this.writer = handles.own(new SstFileWriter(handles.own(new EnvOptions()), options));
  }

  @Override
  public void put(byte[] key, byte[] value) {
    try {
      if (fileBytes == 0) {
        Path file = directory.newRunFile();
        writer.open(NativePaths.of(file));
        files.add(file);
      }
      writer.put(key, value);
      fileBytes += key.length + value.length;
      if (fileBytes >= FILE_BYTES_MAX) {
        finishFile();
      }
    } catch (RocksDBException e) {
      throw RocksDbFailures.of(directory.root(), e);
    } catch (IOException e) {
      throw RocksDbFailures.of(directory.root(), e);
    }
  }

  private void finishFile() throws RocksDBException {
    writer.finish();
    fileBytes = 0;
  }

  @Override
  public void commit() {
    try {
      if (fileBytes > 0) {
        finishFile();
      }
      if (!files.isEmpty()) {
        database.ingest(table, files.stream().map(NativePaths::of).toList());
        files.clear();
      }
    } catch (RocksDBException e) {
      throw RocksDbFailures.of(directory.root(), e);
    }
  }

  @Override
  public void close() {
    if (closed) {
      return;
    }
    closed = true;
    handles.close();
    directory.deleteRun(files);
    database.uses().release();
  }
}
