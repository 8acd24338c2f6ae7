package io.replistore.core.internal.store.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.error.CorruptionException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

class RecordFilesTest {
  @TempDir Path root;

  private Path writeAheadFile(int... valueLengths) throws RocksDBException, IOException {
    NativeLibrary.load();
    try (Options options = new Options().setCreateIfMissing(true);
        RocksDB db = RocksDB.open(options, root.toString())) {
      for (int length : valueLengths) {
        db.put(new byte[] {1}, new byte[length]);
      }
    }
    return find(".log");
  }

  private Path find(String name) throws IOException {
    try (Stream<Path> all = Files.walk(root)) {
      return all.filter(f -> f.getFileName().toString().contains(name)).findFirst().orElseThrow();
    }
  }

  @Test
  void check_anyFlippedBit_throwsAndNamesTheFile() throws Exception {
    Path file = writeAheadFile(3, 0, 5);
    byte[] intact = Files.readAllBytes(file);
    assertThat(intact).isNotEmpty();

    for (int bit = 0; bit < intact.length * 8; bit++) {
      byte[] damaged = intact.clone();
      damaged[bit / 8] ^= (byte) (1 << (bit % 8));
      Files.write(file, damaged);

      assertThatThrownBy(() -> RecordFiles.check(root), "bit %d", bit)
          .isInstanceOf(CorruptionException.class)
          .hasMessageContaining(file.toString());
    }
  }

  @Test
  void check_interruptedWrite_isAccepted() throws Exception {
    Path file = writeAheadFile(3, 32_710, 70_000, 5);
    byte[] intact = Files.readAllBytes(file);

    for (int length = intact.length; length >= 0; length -= length < 60 ? 1 : 1 + length / 20) {
      Files.write(file, Arrays.copyOf(intact, length));
      assertThatCode(() -> RecordFiles.check(root)).as("%d", length).doesNotThrowAnyException();
    }
    Files.write(file, Arrays.copyOf(intact, intact.length + 50_000));
    assertThatCode(() -> RecordFiles.check(root)).as("zeros").doesNotThrowAnyException();
  }

  @Test
  void open_damagedRecordTypeInTheManifest_throws() throws IOException {
    RocksDbStorage.open(root, RocksDbOptions.DEFAULT).close();
    Path manifest = find("MANIFEST-");
    byte[] bytes = Files.readAllBytes(manifest);
    int second = 7 + Byte.toUnsignedInt(bytes[4]) + 256 * Byte.toUnsignedInt(bytes[5]);
    bytes[second + 6] ^= 4;
    Files.write(manifest, bytes);

    assertThatThrownBy(() -> RocksDbStorage.open(root, RocksDbOptions.DEFAULT))
        .isInstanceOf(CorruptionException.class)
        .hasMessageContaining("byte " + second);
  }
}
