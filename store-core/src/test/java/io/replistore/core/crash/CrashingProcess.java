package io.replistore.core.crash;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbOptions;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbStorage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * A process that applies the log until it reaches its crash point. It durably records each flushed
 * index, because log truncation relies on that index.
 */
final class CrashingProcess {
  private static final int FLUSH_EVERY_BATCHES = 10;

  private final Path directory;
  private final HaltingStorage storage;
  private final LocalState state;
  private final FileChannel acknowledged;
  private int batches;

  private CrashingProcess(Path directory, CrashPoint point) throws IOException {
    this.directory = directory;
    this.storage =
        new HaltingStorage(
            RocksDbStorage.open(directory.resolve("data"), RocksDbOptions.DEFAULT), point);
    this.state = CrashMember.open(storage, Runnable::run);
    this.acknowledged =
        FileChannel.open(
            directory.resolve("acknowledged"),
            StandardOpenOption.CREATE,
            StandardOpenOption.APPEND);
  }

  static Process start(Path directory, CrashPoint point) throws IOException {
    Path java = Path.of(System.getProperty("java.home"), "bin", "java");
    ProcessBuilder builder =
        new ProcessBuilder(
                java.toString(),
                "-Xmx128m",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                CrashingProcess.class.getName(),
                directory.toString(),
                point.name())
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("output").toFile());
    return builder.start();
  }

  /** The highest index that the process in {@code directory} reported as durable. */
  static long acknowledged(Path directory) throws IOException {
    return Files.readAllLines(directory.resolve("acknowledged")).stream()
        .mapToLong(Long::parseLong)
        .max()
        .orElse(0);
  }

  public static void main(String[] args) throws IOException {
    new CrashingProcess(Path.of(args[0]), CrashPoint.valueOf(args[1])).run();
  }

  private void makeSnapshotOfAnother() {
    LocalState other =
        CrashMember.open(
            RocksDbStorage.open(directory.resolve("other"), RocksDbOptions.DEFAULT), Runnable::run);
    CrashMember.applyUpTo(other, CrashLog.SNAPSHOT_INDEX, () -> {});
    other.machine().saveSnapshot(directory.resolve("snapshot"));
    other.close();
  }

  private void run() {
    CrashMember.applyUpTo(state, CrashLog.INSTALL_AFTER, this::afterBatch);
    state.machine().saveSnapshot(directory.resolve("own-snapshot"));
    makeSnapshotOfAnother();
    state.machine().loadSnapshot(directory.resolve("snapshot"));
    acknowledge();
    CrashMember.applyUpTo(state, CrashLog.LAST_INDEX, this::afterBatch);
  }

  private void afterBatch() {
    storage.at(CrashPoint.AFTER_APPLY);
    if (++batches % FLUSH_EVERY_BATCHES == 0) {
      state.machine().flush();
      acknowledge();
    }
  }

  private void acknowledge() {
    try {
      String line = state.store().meta().appliedIndex() + "\n";
      acknowledged.write(ByteBuffer.wrap(line.getBytes(UTF_8)));
      acknowledged.force(true);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
