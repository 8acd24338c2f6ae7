package io.replistore.core.internal.store.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.backup.BackupDifference;
import io.replistore.api.error.InvalidBackupException;
import io.replistore.api.error.InvalidBackupException.Problem;
import io.replistore.api.error.StorageException;
import io.replistore.core.Backup;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.store.backup.format.BackupContent;
import io.replistore.core.internal.store.backup.format.BackupWriter;
import io.replistore.core.internal.store.backup.format.FileHeader;
import io.replistore.core.internal.store.backup.format.KeyVersion;
import io.replistore.core.time.ManualTicker;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A damaged backup is rejected, and the exception reports why. */
class DamagedBackupTest {
  @TempDir Path directory;
  private byte[] good;

  @BeforeEach
  void write() {
    try (ReplicatedStore store = InMemoryStore.create(o -> o.ticker(new ManualTicker()))) {
      store.leases().grant(Duration.ofSeconds(10));
      store.kv().put("a", "1");
      store.kv().put("a", "x".repeat(100));
      store.kv().put("b", "2");
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      store.maintenance().backup(out, o -> o);
      good = out.toByteArray();
    }
  }

  private InvalidBackupException rejection(byte[] bytes) throws Exception {
    Path file = directory.resolve("backup");
    Files.write(file, bytes);
    InvalidBackupException ofFile =
        catchThrowableOfType(InvalidBackupException.class, () -> Backup.open(file).verify());
    InvalidBackupException ofStream =
        catchThrowableOfType(
            InvalidBackupException.class,
            () -> Backup.open("it", () -> new ByteArrayInputStream(bytes)).verify());
    assertThat(ofStream.problem()).isEqualTo(ofFile.problem());
    assertThatThrownBy(() -> InMemoryStore.restore(Backup.open(file)))
        .isInstanceOf(InvalidBackupException.class);
    return ofFile;
  }

  @Test
  void backup_intact_isRead() {
    assertThat(Backup.open("it", () -> new ByteArrayInputStream(good)).verify().versions())
        .isEqualTo(3);
  }

  @Test
  void backup_truncatedAnywhere_isRejected() throws Exception {
    for (int length = 0; length < good.length; length++) {
      assertThat(rejection(Arrays.copyOf(good, length)).problem())
          .as("the first %d bytes", length)
          .isEqualTo(Problem.CUT_OFF);
    }
  }

  @Test
  void backup_withAnyByteChanged_isRejected() throws Exception {
    int firstLine = "replistore-backup\n".length();
    for (int at = 0; at < good.length; at++) {
      byte[] changed = good.clone();
      changed[at] ^= 0x10;
      Problem problem = rejection(changed).problem();
      assertThat(problem)
          .as("byte %d", at)
          .isIn(at < firstLine ? Problem.NO_BACKUP : Problem.CHANGED, Problem.CUT_OFF);
    }
  }

  @Test
  void differences_withAnyByteChanged_leaveNothingOpen() {
    for (int at = 0; at < good.length; at++) {
      byte[] changed = good.clone();
      changed[at] ^= 0x10;
      AtomicInteger open = new AtomicInteger();
      InvalidBackupException rejection =
          catchThrowableOfType(InvalidBackupException.class, () -> compare(changed, open));
      assertThat(open).as("byte %d: %s", at, rejection).hasValue(0);
    }
  }

  /** Compares a backup with itself, and counts the streams that are open. */
  private static void compare(byte[] backup, AtomicInteger open) {
    Backup.Source source =
        () -> {
          open.incrementAndGet();
          return new ByteArrayInputStream(backup) {
            @Override
            public void close() {
              open.decrementAndGet();
            }
          };
        };
    Backup one = Backup.open("one", source);
    try (Stream<BackupDifference> differences = one.differences(one)) {
      assertThat(differences).isEmpty();
    }
  }

  @Test
  void backup_withTrailingBytes_isRejected() throws Exception {
    assertThat(rejection(Arrays.copyOf(good, good.length + 1)).problem())
        .isEqualTo(Problem.CHANGED);
  }

  @Test
  void backup_withKeysOutOfOrder_isNotRestored() throws Exception {
    FileHeader fileHeader =
        FileHeader.of(Backup.open("it", () -> new ByteArrayInputStream(good)).header());
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    BackupContent content =
        blocks -> {
          for (String key : new String[] {"b", "a"}) {
            blocks.add(new KeyVersion(Bytes.utf8(key), 2, 0, false, 2, 1, 0, Bytes.utf8("value")));
          }
        };
    BackupWriter.write(fileHeader, content, () -> {}, out, false);
    Backup unordered = Backup.open("it", () -> new ByteArrayInputStream(out.toByteArray()));

    assertThatThrownBy(() -> InMemoryStore.restore(unordered))
        .isInstanceOf(InvalidBackupException.class)
        .hasMessageContaining("out of order");
  }

  @Test
  void open_sourceThrowsItsOwnException_reportsIt() {
    InputStream failing =
        new InputStream() {
          @Override
          public int read() {
            throw new UnsupportedOperationException("the bucket is gone");
          }
        };

    assertThatThrownBy(() -> Backup.open("bucket/backup", () -> failing))
        .isInstanceOf(StorageException.class)
        .hasMessageContaining("bucket/backup");
  }

  @Test
  void backup_ofNewerRelease_isRejected() throws Exception {
    String text = new String(good, StandardCharsets.ISO_8859_1);
    byte[] newer = text.replace("format=2", "format=3").getBytes(StandardCharsets.ISO_8859_1);

    InvalidBackupException rejection = rejection(newer);

    assertThat(rejection.problem()).isEqualTo(Problem.NEWER);
    assertThat(rejection)
        .hasMessageEndingWith(
            "backup was written by a newer release: it has format 3, but this release reads formats up to 2");
  }

  @Test
  void backup_copiedAsText_isRejected() throws Exception {
    String text = new String(good, StandardCharsets.ISO_8859_1);
    byte[] copied = text.replace("\n", "\r\n").getBytes(StandardCharsets.ISO_8859_1);

    assertThat(rejection(copied)).hasMessageContaining("copy it as binary data");
  }

  @Test
  void otherFile_isRejected() throws Exception {
    assertThat(rejection("hello, this is a text".getBytes(StandardCharsets.UTF_8)).problem())
        .isEqualTo(Problem.NO_BACKUP);
    assertThatThrownBy(() -> Backup.open(directory.resolve("missing")))
        .isInstanceOf(StorageException.class)
        .hasMessageEndingWith("missing: No such file or directory");
  }
}
