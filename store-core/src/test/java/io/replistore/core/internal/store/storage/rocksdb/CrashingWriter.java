package io.replistore.core.internal.store.storage.rocksdb;

import static io.replistore.core.internal.store.storage.StorageEntries.bytes;

import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.internal.store.storage.StorageBatch;
import io.replistore.core.internal.store.storage.Table;
import java.io.IOException;
import java.nio.file.Path;

/**
 * A process that commits until it is killed: commit n adds an entry to each table, and writes n
 * under {@link #NEWEST}. It prints n every {@value #REPORT_COUNT} commits. It flushes only before
 * the first report, and leaves later flushes to RocksDB.
 */
final class CrashingWriter {
  static final String NEWEST = "newest";

  static final int REPORT_COUNT = 300;

  /** Small, so that RocksDB flushes often. */
  private static final RocksDbOptions OPTIONS = new RocksDbOptions(4 << 20, 4 << 20, 2, 64);

  private CrashingWriter() {}

  static Process start(Path directory) throws IOException {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    String classPath = System.getProperty("java.class.path");
    String main = CrashingWriter.class.getName();
    ProcessBuilder builder =
        new ProcessBuilder(java, "-Xmx64m", "-cp", classPath, main, directory.toString())
            .redirectError(ProcessBuilder.Redirect.INHERIT);
    return builder.start();
  }

  public static void main(String[] args) {
    OrderedStorage storage = RocksDbStorage.open(Path.of(args[0]), OPTIONS);
    for (int number = 1; ; number++) {
      commit(storage, number);
      if (number == REPORT_COUNT) {
        storage.flush();
      }
      if (number % REPORT_COUNT == 0) {
        System.out.println(number);
      }
    }
  }

  private static void commit(OrderedStorage storage, int number) {
    try (StorageBatch batch = storage.newBatch()) {
      for (Table table : Table.values()) {
        batch.put(table, bytes(String.format("%08d", number)), new byte[5_000]);
        batch.put(table, bytes(NEWEST), bytes(Integer.toString(number)));
      }
      storage.commit(batch);
    }
  }
}
