package io.replistore.raft.internal.io.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.StorageException;
import io.replistore.api.error.StoreException;
import io.replistore.raft.internal.io.jraft.RaftStorage;
import io.replistore.raft.shaded.alipay.sofa.jraft.conf.ConfigurationManager;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.LogEntry;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.LogId;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.PeerId;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.codec.v2.LogEntryV2CodecFactory;
import io.replistore.raft.shaded.alipay.sofa.jraft.option.LogStorageOptions;
import io.replistore.raft.shaded.alipay.sofa.jraft.option.RaftOptions;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.TransactionLogIterator;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/** How the log storage handles crashes and disk damage. */
class ReportingLogStorageTest {
  private static final int ENTRY_BYTES = 1 << 20;

  /** Enough for two write-ahead files: the log starts a new one after 16 MiB. */
  private static final int ENTRIES = 18;

  /** A log as a killed process leaves it. */
  private static Path original;

  @TempDir Path root;

  @BeforeAll
  static void write(@TempDir Path shared) throws RocksDBException {
    ReportingLogStorage storage = open(shared.resolve("live"));
    // The first file is retained, because configurations are rarely flushed to tables.
    storage.appendEntry(configuration(1));
    storage.appendEntries(LongStream.range(2, ENTRIES).mapToObj(i -> entry(i)).toList());
    storage.appendEntry(entry(ENTRIES));
    original = shared.resolve("crashed");
    // Otherwise files are created and deleted during the copy.
    RocksDB database = storage.db();
    database.pauseBackgroundWork();
    copy(shared.resolve("live"), original);
    database.continueBackgroundWork();
    storage.shutdown();
    assertThat(filesOf(original, ".log")).hasSize(2);
  }

  /** A disk can have space again a moment later, so a second write cannot find the cause. */
  @Test
  void write_failsOnlyOnce_reportsItsOwnCause() {
    List<StoreException> failures = new ArrayList<>();
    ReportingLogStorage storage =
        new ReportingLogStorage(root.resolve("log").toString(), sync(), failures::add);
    init(storage);
    storage.writeOptions().setDisableWAL(true); // RocksDB rejects that for a synced write.

    storage.truncatePrefix(1);
    storage.appendEntries(List.of(entry(1)));
    storage.shutdown();

    assertThat(failures)
        .hasSize(2)
        .allSatisfy(failure -> assertThat(failure).hasStackTraceContaining("WAL"));
    assertThat(failures).map(Throwable::getCause).doesNotHaveDuplicates();
  }

  private Path crashed() {
    Path crashed = root.resolve("crashed");
    copy(original, crashed);
    return crashed;
  }

  private static LogEntry configuration(long index) {
    LogEntry entry = new LogEntry(EntryType.ENTRY_TYPE_CONFIGURATION);
    entry.setId(new LogId(index, 1));
    entry.setPeers(List.of(new PeerId("a.test", 1)));
    return entry;
  }

  private static ReportingLogStorage open(Path directory) {
    LogOptions.register();
    ReportingLogStorage storage = new ReportingLogStorage(directory.toString(), sync(), e -> {});
    init(storage);
    return storage;
  }

  private static RaftOptions sync() {
    RaftOptions options = new RaftOptions();
    options.setSync(true);
    return options;
  }

  private static void init(ReportingLogStorage storage) {
    init(storage, new ConfigurationManager());
  }

  private static void init(ReportingLogStorage storage, ConfigurationManager configurations) {
    LogStorageOptions options = new LogStorageOptions();
    options.setGroupId("test");
    options.setConfigurationManager(configurations);
    options.setLogEntryCodecFactory(LogEntryV2CodecFactory.getInstance());
    assertThat(storage.init(options)).isTrue();
  }

  private static LogEntry entry(long index) {
    byte[] data = new byte[ENTRY_BYTES];
    new Random(index).nextBytes(data);
    LogEntry entry = new LogEntry(EntryType.ENTRY_TYPE_DATA);
    entry.setId(new LogId(index, 1));
    entry.setData(ByteBuffer.wrap(data));
    return entry;
  }

  private static void copy(Path from, Path to) {
    try {
      Files.createDirectories(to);
      for (Path file : filesOf(from, "")) {
        if (!file.endsWith("LOCK")) { // Windows cannot read it while the log is open
          Files.copy(file, to.resolve(file.getFileName()));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static List<Path> filesOf(Path directory, String suffix) {
    try (Stream<Path> files = Files.list(directory)) {
      return files.filter(file -> file.toString().endsWith(suffix)).sorted().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void cut(Path file, int bytes) throws IOException {
    try (RandomAccessFile opened = new RandomAccessFile(file.toFile(), "rw")) {
      opened.setLength(opened.length() - bytes);
    }
  }

  @Test
  void init_lastWriteIsTorn_dropsThatEntry() throws IOException {
    Path crashed = crashed();
    cut(filesOf(crashed, ".log").get(1), 10);

    ReportingLogStorage storage = open(crashed);

    assertThat(storage.getLastLogIndex()).isEqualTo(ENTRIES - 1);
    assertThat(storage.getEntry(ENTRIES - 1)).isEqualTo(entry(ENTRIES - 1));
    storage.shutdown();
  }

  /** The later entries in the next file were acknowledged, so the lost entry was too. */
  @Test
  void init_earlierFileIsTruncated_isRejected() throws IOException {
    Path crashed = crashed();
    cut(filesOf(crashed, ".log").get(0), 10);

    assertThatThrownBy(() -> open(crashed)).isInstanceOf(CorruptionException.class);
  }

  @Test
  void init_earlierFileIsMissing_isRejected() throws IOException {
    Path crashed = crashed();
    Files.delete(filesOf(crashed, ".log").get(0));

    assertThatThrownBy(() -> open(crashed)).isInstanceOf(CorruptionException.class);
  }

  @Test
  void init_tableOfConfigurationsIsDamaged_reportsCorruption() throws IOException {
    Path live = root.resolve("live");
    ReportingLogStorage storage = open(live);
    storage.appendEntry(configuration(1));
    storage.shutdown();
    open(live).shutdown(); // moves the entry into tables
    List<Path> tables = filesOf(live, ".sst");
    assertThat(tables).hasSize(2);

    for (Path table : tables) {
      Path damaged = root.resolve("with-" + table.getFileName());
      copy(live, damaged);
      byte[] bytes = Files.readAllBytes(table);
      bytes[bytes.length / 2] ^= 1; // in the properties, which are read on opening
      Files.write(damaged.resolve(table.getFileName()), bytes);

      assertThatThrownBy(() -> open(damaged)).isInstanceOf(CorruptionException.class);
    }
  }

  /** jraft reads its term for each linearizable read, however large the entry is. */
  @Test
  void getEntry_theNewest_isNotReadFromDisk() {
    ReportingLogStorage storage = open(root.resolve("live"));
    storage.appendEntries(List.of(entry(1), entry(2)));

    assertThat(storage.getEntry(2)).isSameAs(storage.getEntry(2));

    storage.truncateSuffix(1);
    assertThat(storage.getEntry(2)).isNull();
    storage.appendEntries(List.of(entry(2), entry(3)));
    storage.truncatePrefix(4);
    assertThat(storage.getEntry(3)).isNull();
    storage.shutdown();
  }

  /** The network thread reads its term when it sends the newest entry. */
  @Test
  void getEntry_theOneBeforeTheNewest_isNotReadFromDisk() {
    ReportingLogStorage storage = open(root.resolve("live"));
    storage.appendEntries(List.of(entry(1)));
    storage.appendEntries(List.of(entry(2)));

    assertThat(storage.getEntry(1)).isSameAs(storage.getEntry(1));

    storage.truncateSuffix(0);
    assertThat(storage.getEntry(1)).isNull();
    storage.appendEntries(List.of(entry(1), entry(2), entry(3)));
    assertThat(storage.getEntry(2)).isSameAs(storage.getEntry(2));
    storage.truncatePrefix(3);
    assertThat(storage.getEntry(2)).isNull();
    storage.shutdown();
  }

  /** jraft changes the ID when it truncates the log's suffix. */
  @Test
  void getEntry_theNewestWhoseIdWasChanged_isUnaffected() {
    ReportingLogStorage storage = open(root.resolve("live"));
    LogEntry last = entry(3);
    storage.appendEntries(List.of(entry(1), entry(2), last));

    last.getId().setIndex(1);

    assertThat(storage.getEntry(1)).isEqualTo(entry(1));
    storage.shutdown();
  }

  /** Otherwise a crash in between would leave a configuration that no log has. */
  @Test
  void truncateSuffix_removesEntriesAndConfigurationsInOneWrite() throws RocksDBException {
    ReportingLogStorage storage = open(root.resolve("live"));
    storage.appendEntries(List.of(entry(1), configuration(2), entry(3)));
    RocksDB database = storage.db();
    long before = database.getLatestSequenceNumber();

    assertThat(storage.truncateSuffix(1)).isTrue();

    try (TransactionLogIterator writes = database.getUpdatesSince(before + 1)) {
      assertThat(writes.isValid()).isTrue();
      try (WriteBatch write = writes.getBatch().writeBatch()) {
        assertThat(write.count()).as("ranges").isEqualTo(2);
      }
      writes.next();
      assertThat(writes.isValid()).isFalse();
    }
    assertThat(storage.getLastLogIndex()).isEqualTo(1);
    storage.shutdown();
    ConfigurationManager configurations = new ConfigurationManager();
    init(storage, configurations);
    assertThat(configurations.getLastConfiguration().getId().getIndex()).isZero();
    storage.shutdown();
  }

  /** jraft only learns that the call failed. */
  @Test
  void truncatePrefix_cannotBeWritten_reportsTheCause() {
    LogOptions.register();
    List<StoreException> failures = new ArrayList<>();
    ReportingLogStorage storage =
        new ReportingLogStorage(root.resolve("live").toString(), sync(), failures::add);
    init(storage);
    storage.appendEntries(List.of(entry(1), entry(2)));
    // RocksDB rejects a synced write without a WAL.
    WriteOptions writes = storage.writeOptions();
    writes.setDisableWAL(true);

    assertThat(storage.truncatePrefix(2)).isFalse();

    assertThat(failures).singleElement().isInstanceOf(StorageException.class);
    storage.shutdown();
  }

  /** An older RocksDB must be able to read what a newer one has written. */
  @Test
  void tables_haveTheFixedFormat() throws IOException {
    Path crashed = crashed();

    open(crashed).shutdown();

    List<Path> tables = filesOf(crashed, ".sst");
    assertThat(tables).isNotEmpty();
    for (Path table : tables) {
      assertThat(formatOf(table)).isEqualTo(5);
    }
  }

  /** A table ends with its format and a magic number. */
  private static int formatOf(Path table) throws IOException {
    ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(table)).order(ByteOrder.LITTLE_ENDIAN);
    return bytes.getInt(bytes.capacity() - Long.BYTES - Integer.BYTES);
  }

  /** A crash between its steps, and one after the last. */
  @Test
  void reset_crash_leavesAUsableLog() {
    Path live = root.resolve("live");
    Path between = root.resolve("between");
    LogOptions.register();
    ReportingLogStorage storage =
        new ReportingLogStorage(live.toString(), sync(), e -> {}) {
          @Override
          public boolean truncatePrefix(long firstIndexKept) {
            copy(live, between);
            return super.truncatePrefix(firstIndexKept);
          }
        };
    init(storage);
    storage.appendEntries(List.of(entry(1), entry(2), entry(3)));

    assertThat(storage.reset(3)).isTrue();

    Path after = root.resolve("after");
    copy(live, after);
    assertThat(storage.getFirstLogIndex()).isEqualTo(3);
    assertThat(storage.getEntry(3)).isNull();
    storage.appendEntries(List.of(entry(3)));
    assertThat(storage.getLastLogIndex()).isEqualTo(3);
    storage.shutdown();
    assertEmpty(between, 1);
    assertEmpty(after, 3);
  }

  private static void assertEmpty(Path directory, long firstIndex) {
    ReportingLogStorage storage = open(directory);
    assertThat(storage.getFirstLogIndex()).isEqualTo(firstIndex);
    assertThat(storage.getLastLogIndex()).isZero();
    storage.shutdown();
  }

  @Test
  void getEntry_severalAreInFlight_doesNotReadTheDisk() {
    List<Boolean> reads = new ArrayList<>();
    LogOptions.register();
    ReportingLogStorage storage =
        new ReportingLogStorage(
            root.resolve("log").toString(),
            sync(),
            new RaftStorage.LogListener() {
              @Override
              public void onFailure(StoreException cause) {}

              @Override
              public void onReading(boolean isReading) {
                reads.add(isReading);
              }
            });
    init(storage);
    try {
      storage.appendEntries(LongStream.rangeClosed(1, 10).mapToObj(i -> configuration(i)).toList());

      assertThat(storage.getEntry(1).getId()).isEqualTo(new LogId(1, 1));
      assertThat(reads).isEmpty();

      storage.appendEntries(List.of(entry(11), entry(12)));
      assertThat(storage.getEntry(10).getId()).isEqualTo(new LogId(10, 1));
      assertThat(reads).as("large entries displace the others").containsExactly(true, false);
    } finally {
      storage.shutdown();
    }
  }
}
