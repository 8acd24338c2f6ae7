package io.replistore.core.internal.store.storage.rocksdb;

import static io.replistore.core.internal.store.storage.StorageEntries.START;
import static io.replistore.core.internal.store.storage.StorageEntries.bytes;
import static io.replistore.core.internal.store.storage.StorageEntries.entries;
import static io.replistore.core.internal.store.storage.StorageEntries.get;
import static io.replistore.core.internal.store.storage.StorageEntries.put;
import static io.replistore.core.internal.store.storage.Table.INDEX;
import static io.replistore.core.internal.store.storage.Table.META;
import static io.replistore.core.internal.store.storage.rocksdb.RocksDbCrashTest.only;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.DataDirectoryInUseException;
import io.replistore.api.error.InternalErrorException;
import io.replistore.api.error.StorageException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.core.internal.store.storage.DurableFiles;
import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.internal.store.storage.StorageIterator;
import io.replistore.core.internal.store.storage.StorageSnapshot;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.rocksdb.CompressionType;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/** Misuse, damaged files, and resource leaks after close. */
class RocksDbFailureTest {
  @TempDir Path temp;

  private RocksDbStorage open() {
    return RocksDbStorage.open(temp, RocksDbOptions.DEFAULT);
  }

  @Test
  void open_heldByOther_isRejectedUntilThatIsClosed() {
    try (OrderedStorage storage = open()) {
      put(storage, INDEX, "a", "1");
      assertThatThrownBy(this::open)
          .isInstanceOfSatisfying(
              DataDirectoryInUseException.class,
              e -> assertThat(e.directory()).isEqualTo(temp.toAbsolutePath()));
      assertThat(get(storage, INDEX, "a")).isEqualTo("1");
    }
    open().close();
  }

  /** Like a tool that opens the database directly. */
  @Test
  void open_heldByRocksDbAlone_isRejected() throws RocksDBException {
    open().close();
    RocksDatabase other = RocksDatabase.open(temp.resolve("db"), RocksDbOptions.DEFAULT, false);
    assertThatThrownBy(this::open).isInstanceOf(DataDirectoryInUseException.class);
    other.uses().close();
    open().close();
  }

  @Test
  void read_damagedTableFile_failsWithPath() throws IOException {
    writeOneTableFile();
    Path file = only(temp.resolve("db"), ".sst");
    byte[] content = Files.readAllBytes(file);
    for (int i = 0; i < content.length / 2; i++) {
      content[i] ^= 0x55;
    }
    Files.write(file, content);
    assertThatThrownBy(this::openAndRead)
        .isInstanceOf(CorruptionException.class)
        .hasMessageContaining(temp.toString())
        .hasCauseInstanceOf(RocksDBException.class);
  }

  @Test
  void open_tableFileTooShort_fails() throws IOException {
    writeOneTableFile();
    Path file = only(temp.resolve("db"), ".sst");
    byte[] content = Files.readAllBytes(file);
    Files.write(file, Arrays.copyOf(content, content.length - 100));
    assertThatThrownBy(this::openAndRead).isInstanceOf(CorruptionException.class);
  }

  @Test
  void open_damagedManifest_failsAndReleasesTheLock() throws IOException {
    writeOneTableFile();
    Path file = only(temp.resolve("db"), "MANIFEST");
    byte[] content = Files.readAllBytes(file);
    byte[] bad = content.clone();
    bad[bad.length / 2] ^= 0x55;
    Files.write(file, bad);
    assertThatThrownBy(this::open)
        .isInstanceOf(CorruptionException.class)
        .hasMessageContaining(temp.toString())
        .hasMessageContaining("MANIFEST");
    Files.write(file, content);
    openAndRead();
  }

  /** Otherwise RocksDB would treat the directory as empty and create a new database. */
  @Test
  void open_currentFileLost_fails() throws IOException {
    writeOneTableFile();
    Files.delete(temp.resolve("db/CURRENT"));
    assertThatThrownBy(this::open).isInstanceOf(CorruptionException.class);
  }

  @Test
  void flush_fileCannotBeWritten_isAStorageFailure() throws IOException {
    OrderedStorage storage = open();
    put(storage, INDEX, "a", "1");
    // Directories occupy the names of the next table files.
    for (int number = 1; number < 100; number++) {
      Files.createDirectories(temp.resolve(String.format("db/%06d.sst", number)));
    }

    assertThatThrownBy(storage::flush)
        .isInstanceOf(StorageException.class)
        .hasMessageContaining(temp.toString());
    storage.close();
  }

  @Test
  void open_directoryCannotBeCreated_isAStorageFailure() throws IOException {
    Files.createFile(temp.resolve("db"));
    assertThatThrownBy(this::open).isInstanceOf(StorageException.class);
  }

  @Test
  void verify_interrupted_ends() {
    try (RocksDbStorage storage = open()) {
      put(storage, INDEX, "a", "1");
      storage.flush();
      Path checkpoint = temp.resolve("checkpoint");
      storage.checkpoint(checkpoint);

      Thread.currentThread().interrupt();
      assertThatThrownBy(() -> storage.verify(checkpoint))
          .hasCauseInstanceOf(ClosedByInterruptException.class);
      assertThat(Thread.interrupted()).isTrue();
    }
  }

  @Test
  void failures_ofTheDisk_areDistinguishedFromCorruption() {
    Status full = new Status(Status.Code.IOError, Status.SubCode.NoSpace, "No space left");
    Status damaged = new Status(Status.Code.Corruption, Status.SubCode.None, "bad checksum");

    assertThat(RocksDbFailures.of(temp, new RocksDBException(full)))
        .isInstanceOf(StorageException.class);
    assertThat(RocksDbFailures.of(temp, new RocksDBException(damaged)))
        .isInstanceOf(CorruptionException.class);
    assertThat(RocksDbFailures.of(temp, new IOException("Input/output error")))
        .isInstanceOf(StorageException.class);
    assertThat(RocksDbFailures.of(temp, new NoSuchFileException("000007.sst")))
        .isInstanceOf(CorruptionException.class);
  }

  @ParameterizedTest
  @EnumSource(
      names = {"InvalidArgument", "NotSupported", "Busy", "Aborted", "TimedOut", "Incomplete"})
  void failures_ofARejectedCall_areNotCorruption(Status.Code code) {
    RocksDBException rejected = new RocksDBException(new Status(code, Status.SubCode.None, "no"));

    assertThat(RocksDbFailures.of(temp, rejected)).isInstanceOf(InternalErrorException.class);
    assertThat(RocksDbFailures.opening(temp, rejected)).isInstanceOf(InternalErrorException.class);
  }

  /** A member saves the data of its open files only if they do not count as corrupt. */
  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "open files cannot be deleted")
  void flush_directoryIsDeleted_isNotCorruption_andTheDataStaysReadable() throws IOException {
    try (OrderedStorage storage = open()) {
      put(storage, INDEX, "a", "1");
      DurableFiles.deleteTree(temp.resolve("db"));

      assertThatThrownBy(storage::flush).isInstanceOf(StorageException.class);
      assertThat(get(storage, INDEX, "a")).isEqualTo("1");
    }
  }

  private void writeOneTableFile() {
    try (OrderedStorage storage = open()) {
      put(storage, INDEX, "a", "1".repeat(3_000));
      storage.flush();
    }
  }

  private void openAndRead() {
    try (OrderedStorage storage = open()) {
      entries(storage, INDEX);
    }
  }

  @Test
  void open_compressionMissing_isDistinguishedFromOtherFailures() {
    Path directory = temp.resolve("db");
    assertThatThrownBy(() ->
            RocksDatabase.open(
                directory, RocksDbOptions.DEFAULT, true, CompressionType.XPRESS_COMPRESSION))
        .isInstanceOfSatisfying(
            RocksDBException.class,
            e -> assertThat(RocksDbFailures.isCompressionMissing(e)).isTrue());
  }

  @Test
  void close_withOpenReaders_freesAfterTheLastOne() {
    RocksDbStorage storage =
        RocksDbStorage.open(temp, RocksDbOptions.DEFAULT, Duration.ofMillis(10));
    put(storage, INDEX, "a", "1");
    StorageSnapshot snapshot = storage.snapshot();
    StorageIterator iterator = snapshot.iterator(INDEX, START, null);
    snapshot.close();
    storage.close();
    assertThat(iterator.value()).isEqualTo(bytes("1"));
    assertThatThrownBy(this::open).isInstanceOf(DataDirectoryInUseException.class);
    iterator.close();
    open().close();
  }

  @Test
  void close_whileOthersRead_endsThemWithStoreClosed() throws Exception {
    for (int round = 0; round < 10; round++) {
      RocksDbStorage storage = open();
      put(storage, META, "a", "1");
      ExecutorService readers = Executors.newFixedThreadPool(2);
      try {
        Future<?> gets = readers.submit(() -> readUntilClosed(storage));
        Future<?> scans = readers.submit(() -> scanUntilClosed(storage));
        storage.close();
        assertThatThrownBy(() -> gets.get()).hasCauseInstanceOf(StoreClosedException.class);
        assertThatThrownBy(() -> scans.get()).hasCauseInstanceOf(StoreClosedException.class);
      } finally {
        readers.shutdownNow();
      }
    }
  }

  private static void readUntilClosed(OrderedStorage storage) {
    while (true) {
      assertThat(get(storage, META, "a")).isEqualTo("1");
    }
  }

  private static void scanUntilClosed(OrderedStorage storage) {
    while (true) {
      assertThat(entries(storage, META)).containsExactly("a=1");
    }
  }

  @Test
  void open_manyTimes_leavesNoThreadsOrFiles() throws IOException {
    cycle();
    int threads = threadCount();
    int descriptors = openFileCount();
    for (int i = 0; i < 50; i++) {
      cycle();
    }
    // A leak would add at least one per cycle; the JVM's own activity adds some noise.
    await()
        .untilAsserted(() -> {
          assertThat(threadCount()).isLessThan(threads + 20);
          assertThat(openFileCount()).isLessThan(descriptors + 20);
        });
  }

  private void cycle() {
    try (OrderedStorage storage = open()) {
      put(storage, META, "a", "1");
      entries(storage, META);
    }
  }

  /** Counts the whole process, including RocksDB; 0 if the system does not report it. */
  private static int threadCount() throws IOException {
    return entryCount(Path.of("/proc/self/task"));
  }

  private static int openFileCount() throws IOException {
    return entryCount(Path.of("/proc/self/fd"));
  }

  private static int entryCount(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      return 0;
    }
    try (var entries = Files.list(directory)) {
      return (int) entries.count();
    }
  }
}
