package io.replistore.raft.internal.io.disk;

import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.StorageException;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.store.storage.DurableFiles;
import io.replistore.core.internal.store.storage.FileRetries;
import io.replistore.core.internal.store.storage.rocksdb.NativePaths;
import io.replistore.core.internal.store.storage.rocksdb.RecordFiles;
import io.replistore.raft.shaded.alipay.sofa.jraft.conf.ConfigurationManager;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.LogEntry;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.codec.LogEntryCodecFactory;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.codec.v2.LogEntryV2CodecFactory;
import io.replistore.raft.shaded.alipay.sofa.jraft.option.LogStorageOptions;
import io.replistore.raft.shaded.alipay.sofa.jraft.option.RaftOptions;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.LogStorage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WALRecoveryMode;

/**
 * Replaces a damaged Raft log with its readable entries. The result may lack acknowledged entries,
 * so this is only for a copy of a directory that will never rejoin its cluster.
 */
final class LogSalvage {
  private static final Log log = Slf4jLog.of(LogSalvage.class);
  private static final LogEntryCodecFactory CODEC = LogEntryV2CodecFactory.getInstance();

  private long lastIndex;
  private long lastTerm;

  /** Keeps the entries that follow the entry at {@code index} of {@code term} without a gap. */
  LogSalvage(long index, long term) {
    lastIndex = index;
    lastTerm = term;
  }

  /** Rewrites the log in {@code directory}, and returns the index at which it now ends. */
  long rewrite(Path directory) throws IOException {
    Path damaged = directory.resolveSibling("log.damaged");
    FileRetries.SYSTEM.move(directory, damaged);
    LogOptions.register();
    RaftOptions unsynced = new RaftOptions();
    unsynced.setSync(false);
    LogStorageOptions options = new LogStorageOptions();
    options.setConfigurationManager(new ConfigurationManager());
    options.setLogEntryCodecFactory(CODEC);
    LogStorage target = new ReportingLogStorage(directory.toString(), unsynced, failure -> {});
    try {
      target.init(options);
      copy(damaged, target);
    } finally {
      target.shutdown();
    }
    DurableFiles.deleteTree(damaged);
    return lastIndex;
  }

  private void copy(Path damaged, LogStorage target) throws IOException {
    RecordFiles.eraseDamaged(damaged);
    try (Options defaults = new Options();
        DBOptions lenient = new DBOptions();
        ColumnFamilyOptions unmerged = new ColumnFamilyOptions().setDisableAutoCompactions(true)) {
      RecordFiles.check(damaged);
      lenient
          .setWalRecoveryMode(WALRecoveryMode.SkipAnyCorruptedRecords)
          .setAvoidFlushDuringRecovery(true);
      String path = NativePaths.of(damaged);
      List<ColumnFamilyDescriptor> families =
          RocksDB.listColumnFamilies(defaults, path).stream()
              .map(name -> new ColumnFamilyDescriptor(name, unmerged))
              .toList();
      if (families.isEmpty()) {
        return; // The manifest is unreadable.
      }
      // Not read-only: RocksDB then crashes the process if the manifest tracks write-ahead files.
      try (RocksDB source = RocksDB.open(lenient, path, families, new ArrayList<>())) {
        for (LogEntry entry = next(source); entry != null; entry = next(source)) {
          if (target.appendEntries(List.of(entry)) != 1) {
            throw new StorageException("cannot write the salvaged Raft log", null);
          }
          lastIndex++;
          lastTerm = entry.getId().getTerm();
        }
      }
    } catch (RocksDBException | CorruptionException e) {
      log.debug("the Raft log is unreadable after index {}", lastIndex, e);
    }
  }

  private @Nullable LogEntry next(RocksDB source) throws RocksDBException {
    byte[] stored = source.get(ByteBuffer.allocate(Long.BYTES).putLong(lastIndex + 1).array());
    LogEntry entry = stored == null ? null : CODEC.decoder().decode(stored);
    return entry == null || entry.isCorrupted() || !follows(entry) ? null : entry;
  }

  /**
   * A skipped record may have truncated the log, which leaves replaced entries beside new ones. A
   * leader begins its term with a configuration, so any other change of term is such a seam.
   */
  private boolean follows(LogEntry entry) {
    long term = entry.getId().getTerm();
    return term == lastTerm
        || (term > lastTerm && entry.getType() == EntryType.ENTRY_TYPE_CONFIGURATION);
  }
}
