package io.replistore.core.internal.store.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.core.internal.store.storage.DurableFiles;
import io.replistore.core.internal.store.storage.FileRetries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

class CheckpointsTest {
  private static final byte[] KEY = {1};
  private static final byte[] VALUE = {2};

  @TempDir Path directory;
  private final List<Long> pauses = new ArrayList<>();

  private RocksDB open(String name) throws RocksDBException {
    NativeLibrary.load();
    return RocksDB.open(NativePaths.of(directory.resolve(name)));
  }

  private void checkpoint(FileRetries.Pause pause) throws RocksDBException {
    try (RocksDB db = open("live")) {
      db.put(KEY, VALUE);
      Checkpoints.create(db, directory.resolve("copy"), new FileRetries(10, pause));
    }
  }

  /** RocksDB cannot delete a subdirectory, just as it cannot delete an open file on Windows. */
  private Path blockStaging() throws IOException {
    return Files.createDirectories(directory.resolve("copy.tmp/held/open")).getParent();
  }

  @Test
  void create_stagingDirectoryIsHeldBriefly_retries() throws Exception {
    Path held = blockStaging();

    checkpoint(millis -> DurableFiles.deleteTree(held));

    try (RocksDB copy = open("copy")) {
      assertThat(copy.get(KEY)).isEqualTo(VALUE);
    }
  }

  @Test
  void create_retryFailsToo_throwsTheFirstError() throws Exception {
    blockStaging();

    assertThatThrownBy(() -> checkpoint(millis -> Files.createDirectory(directory.resolve("copy"))))
        .isInstanceOf(RocksDBException.class)
        .hasMessageContaining("copy.tmp");
  }

  @Test
  void create_otherFailure_isNotRetried() throws Exception {
    Files.createDirectory(directory.resolve("copy"));

    assertThatThrownBy(() -> checkpoint(pauses::add)).isInstanceOf(RocksDBException.class);
    assertThat(pauses).isEmpty();
  }
}
