package io.replistore.core.internal.store.storage.rocksdb;

import static io.replistore.core.internal.store.storage.StorageEntries.entries;
import static io.replistore.core.internal.store.storage.StorageEntries.get;
import static io.replistore.core.internal.store.storage.StorageEntries.put;
import static io.replistore.core.internal.store.storage.Table.INDEX;
import static io.replistore.core.internal.store.storage.Table.META;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.error.CorruptionException;
import io.replistore.core.NeedsProcesses;
import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.internal.store.storage.Table;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What survives a killed process, simulated by copying the files of an open storage. */
@NeedsProcesses
class RocksDbCrashTest {
  @TempDir Path temp;
  private Path data;

  @BeforeEach
  void setUp() {
    data = temp.resolve("data");
  }

  private static RocksDbStorage open(Path directory) {
    return RocksDbStorage.open(directory, RocksDbOptions.DEFAULT);
  }

  @Test
  void open_afterClose_hasFlushedCommits() {
    try (OrderedStorage storage = open(data)) {
      put(storage, INDEX, "a", "1");
      storage.flush();
    }
    try (OrderedStorage storage = open(data)) {
      assertThat(entries(storage, INDEX)).containsExactly("a=1");
    }
  }

  @Test
  void open_afterCloseWithoutFlush_hasOnlyWhatWasFlushed() {
    try (OrderedStorage storage = open(data)) {
      put(storage, INDEX, "a", "1");
      storage.flush();
      put(storage, INDEX, "a", "2");
    }
    try (OrderedStorage storage = open(data)) {
      assertThat(entries(storage, INDEX)).containsExactly("a=1");
    }
  }

  @Test
  void open_afterKill_hasWholePrefixOfCommitsWithAllFlushed() throws Exception {
    Process writer = CrashingWriter.start(data);
    try (BufferedReader reports = writer.inputReader()) {
      for (int i = 0; i < 8; i++) {
        assertThat(reports.readLine()).isNotNull();
      }
    } finally {
      writer.destroyForcibly().waitFor();
    }
    try (OrderedStorage storage = open(data)) {
      long survived = Long.parseLong(get(storage, META, CrashingWriter.NEWEST));
      assertThat(survived).isGreaterThanOrEqualTo(CrashingWriter.REPORT_COUNT);
      for (Table table : Table.values()) {
        assertThat(get(storage, table, CrashingWriter.NEWEST)).isEqualTo(Long.toString(survived));
        assertThat(entries(storage, table)).hasSize((int) survived + 1);
      }
    }
  }

  @Test
  void open_restoreCrashedWhileBuilding_hasOldContent() throws IOException {
    makeOldAndNew();
    move("old", "db");
    move("new", "db.new");
    Files.delete(data.resolve("db.new/CURRENT"));
    assertRecovers("old");
  }

  @Test
  void open_restoreCrashedBeforeSwap_hasOldContent() throws IOException {
    makeOldAndNew();
    move("old", "db");
    move("new", "db.new");
    assertRecovers("old");
  }

  @Test
  void open_restoreCrashedBetweenRenames_hasNewContent() throws IOException {
    makeOldAndNew();
    move("old", "db.old");
    move("new", "db.new");
    assertRecovers("new");
  }

  @Test
  void open_restoreCrashedWhileDeleting_hasNewContent() throws IOException {
    makeOldAndNew();
    move("old", "db.old");
    move("new", "db");
    Files.delete(data.resolve("db.old/CURRENT"));
    assertRecovers("new");
  }

  /** Creates two databases next to the live one's path. */
  private void makeOldAndNew() throws IOException {
    for (String content : new String[] {"old", "new"}) {
      try (OrderedStorage storage = open(data)) {
        put(storage, INDEX, "content", content);
        storage.flush();
      }
      Files.move(data.resolve("db"), data.resolve(content));
    }
  }

  private void move(String from, String to) throws IOException {
    Files.move(data.resolve(from), data.resolve(to));
  }

  private void assertRecovers(String content) {
    for (int i = 0; i < 2; i++) {
      try (OrderedStorage storage = open(data)) {
        assertThat(entries(storage, INDEX)).containsExactly("content=" + content);
      }
      assertThat(data).isDirectoryNotContaining(path -> path.toString().contains("db."));
    }
  }

  @Test
  void restore_damagedCheckpoint_keepsOldContent() throws IOException {
    try (OrderedStorage storage = open(data)) {
      put(storage, INDEX, "a", "1");
      Path checkpoint = temp.resolve("checkpoint");
      storage.checkpoint(checkpoint);
      put(storage, INDEX, "a", "2");
      Files.delete(only(checkpoint, ".sst"));
      assertThatThrownBy(() -> storage.restore(checkpoint)).isInstanceOf(CorruptionException.class);
      assertThat(entries(storage, INDEX)).containsExactly("a=2");
      storage.checkpoint(temp.resolve("second"));
      storage.restore(temp.resolve("second"));
      assertThat(entries(storage, INDEX)).containsExactly("a=2");
    }
  }

  static Path only(Path directory, String part) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.filter(file -> file.toString().contains(part)).findFirst().orElseThrow();
    }
  }
}
