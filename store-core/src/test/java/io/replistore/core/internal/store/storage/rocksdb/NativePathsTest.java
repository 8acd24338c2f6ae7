package io.replistore.core.internal.store.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.replistore.core.internal.store.storage.SortedRun;
import io.replistore.core.internal.store.storage.Table;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class NativePathsTest {
  private static final byte[] KEY = {1};
  private static final byte[] VALUE = {2};

  @TempDir Path root;
  private Path emoji;

  @BeforeEach
  void createDirectory() throws IOException {
    assumeTrue("UTF-8".equals(System.getProperty("sun.jnu.encoding")), "a UTF-8 locale");
    emoji = Files.createDirectory(root.resolve("📁"));
  }

  @Test
  void storage_belowAnEmoji_ingestsCheckpointsRestoresAndReopens() {
    Path checkpoint = emoji.resolve("checkpoint");
    try (RocksDbStorage storage = RocksDbStorage.open(emoji.resolve("a"), RocksDbOptions.DEFAULT)) {
      try (SortedRun run = storage.newRun(Table.INDEX)) {
        run.put(KEY, VALUE);
        run.commit();
      }
      storage.checkpoint(checkpoint);
      storage.verify(checkpoint);
      storage.restore(checkpoint);
    }

    try (RocksDbStorage storage = RocksDbStorage.open(emoji.resolve("a"), RocksDbOptions.DEFAULT)) {
      assertThat(storage.get(Table.INDEX, KEY)).isEqualTo(VALUE);
    }
    assertThat(root.toFile().list()).containsExactly("📁");
  }

  @Test
  void of_pathThatReleasedVersionsCouldOpen_isUnchanged() {
    Path path = root.resolve("Jörg/数据 1");

    assertThat(NativePaths.of(path)).isEqualTo(path.toString());
  }

  @Test
  void of_directoryIsAlsoOpenElsewhere_outlivesThatDescriptorAndIsReused() throws IOException {
    FileChannel other = FileChannel.open(emoji);
    String name = NativePaths.of(emoji.resolve("file"));
    other.close();

    Files.createFile(Path.of(name));

    assertThat(emoji.resolve("file")).exists();
    assertThat(NativePaths.of(emoji.resolve("file"))).isEqualTo(name);
  }

  @Test
  void of_directoryWasReplaced_leadsToTheNewOne() throws IOException {
    String old = NativePaths.of(emoji);
    Files.delete(emoji);
    Files.createDirectory(emoji);

    assertThat(NativePaths.of(emoji)).isNotEqualTo(old);
    assertThat(Files.isSameFile(Path.of(NativePaths.of(emoji)), emoji)).isTrue();
  }

  @Test
  void spell_systemWithoutProc_namesTheDirectoryAndTheRemedy() {
    assertThatThrownBy(() -> NativePaths.spell(emoji.resolve("data"), root.resolve("no-proc")))
        .isInstanceOf(IOException.class)
        .hasMessageContainingAll(emoji.toString(), "ASCII path");
  }
}
