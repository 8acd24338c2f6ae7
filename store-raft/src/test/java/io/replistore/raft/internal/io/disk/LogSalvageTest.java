package io.replistore.raft.internal.io.disk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.raft.shaded.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.LogEntry;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.LogId;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.codec.v2.LogEntryV2CodecFactory;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.DBOptions;
import org.rocksdb.FlushOptions;
import org.rocksdb.RocksDB;

class LogSalvageTest {
  /** The manifest tracks a write-ahead file that is closed, but not flushed in all families. */
  @Test
  void logWithATrackedWriteAheadFile_keepsItsEntries(@TempDir Path root) throws Exception {
    LogOptions.register();
    Path log = root.resolve("log");
    Properties tracking = new Properties();
    tracking.setProperty("track_and_verify_wals_in_manifest", "true");
    List<ColumnFamilyHandle> families = new ArrayList<>();
    try (DBOptions options =
            DBOptions.getDBOptionsFromProps(tracking)
                .setCreateIfMissing(true)
                .setCreateMissingColumnFamilies(true);
        FlushOptions flush = new FlushOptions();
        RocksDB db =
            RocksDB.open(
                options,
                log.toString(),
                List.of(family("default"), family("Configuration")),
                families)) {
      append(db, families.get(1), 1);
      append(db, families.get(0), 1);
      db.flush(flush, families.get(0));
      append(db, families.get(0), 2);
      db.syncWal();
    }

    assertThat(new LogSalvage(0, 1).rewrite(log)).isEqualTo(2);
  }

  private static ColumnFamilyDescriptor family(String name) {
    return new ColumnFamilyDescriptor(name.getBytes(UTF_8));
  }

  private static void append(RocksDB db, ColumnFamilyHandle family, long index) throws Exception {
    LogEntry entry = new LogEntry(EntryType.ENTRY_TYPE_DATA);
    entry.setId(new LogId(index, 1));
    db.put(
        family,
        ByteBuffer.allocate(Long.BYTES).putLong(index).array(),
        LogEntryV2CodecFactory.getInstance().encoder().encode(entry));
  }
}
