package io.replistore.core.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.backup.BackupDifference;
import io.replistore.api.backup.BackupResult;
import io.replistore.api.backup.BackupSummary;
import io.replistore.api.error.CompactedException;
import io.replistore.api.error.FutureRevisionException;
import io.replistore.api.error.InvalidBackupException;
import io.replistore.core.Backup;
import io.replistore.core.InMemoryOptions;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.engine.standalone.LocalStore;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbOptions;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbStorage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reading a backup without a store. */
class BackupTest {
  @TempDir Path directory;
  private ReplicatedStore store;
  private Path file;

  @BeforeEach
  void open() {
    store = InMemoryStore.create();
    file = directory.resolve("backup");
  }

  @AfterEach
  void close() {
    store.close();
  }

  private static List<KeyValue> entries(Backup backup, Revision revision) {
    try (Stream<KeyValue> entries = backup.entries(KeyRange.all(), revision)) {
      return entries.toList();
    }
  }

  private static List<KeyValue> entries(ReplicatedStore store, Revision revision) {
    try (Stream<KeyValue> entries =
        store.kv().stream(KeyRange.all(), o -> o.atRevision(revision))) {
      return entries.toList();
    }
  }

  @Test
  void header_matchesTheBackupResult() {
    store.kv().put("a", "1");
    store.kv().put("a", "2");

    BackupResult result = store.maintenance().backup(file);

    Backup backup = Backup.open(file);
    assertThat(backup.header()).isEqualTo(result.summary().header());
    assertThat(backup.header().revision()).isEqualTo(result.revision()).isEqualTo(Revision.of(3));
    assertThat(backup.verify()).isEqualTo(result.summary());
    assertThat(result.summary().keys()).isEqualTo(1);
    assertThat(result.summary().versions()).isEqualTo(2);
    assertThat(file).hasSize(result.summary().bytes());
    assertThat(directory).isDirectoryContaining(at -> at.equals(file));
  }

  /** Compares every revision in the backup with the store's history. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void entries_atEachRevision_matchTheStore(boolean onDisk) {
    try (ReplicatedStore changed = onDisk ? onDisk() : InMemoryStore.create()) {
      Random random = new Random(7);
      for (int i = 0; i < 600; i++) {
        Bytes key = Bytes.of((byte) random.nextInt(3), (byte) 0, (byte) random.nextInt(20));
        if (random.nextInt(4) == 0) {
          changed.kv().delete(key);
        } else {
          changed.kv().put(key, Bytes.of(new byte[random.nextInt(3000)]));
        }
      }
      long newest = changed.status().revision().value();
      changed.kv().compact(Revision.of(newest - 150));

      changed.maintenance().backup(file);

      Backup backup = Backup.open(file);
      for (long at = newest - 150; at <= newest; at++) {
        Revision revision = Revision.of(at);
        assertThat(entries(backup, revision)).isEqualTo(entries(changed, revision));
      }
      assertThatThrownBy(() -> backup.get(Bytes.utf8("a"), Revision.of(newest - 151)))
          .isInstanceOf(CompactedException.class);
      assertThatThrownBy(() -> backup.get(Bytes.utf8("a"), Revision.of(newest + 1)))
          .isInstanceOf(FutureRevisionException.class);
    }
  }

  private ReplicatedStore onDisk() {
    return LocalStore.open(
        RocksDbStorage.open(directory.resolve("db"), RocksDbOptions.DEFAULT),
        InMemoryOptions.DEFAULT.limits(),
        Optional.empty());
  }

  /** Several blocks, and keys whose common prefix is longer than a mark. */
  @Test
  void get_inLargeBackup_findsEachKey() {
    String prefix = "p".repeat(70);
    for (int i = 0; i < 2000; i++) {
      store.kv().put(prefix + i, "x".repeat(300) + i);
      if (i % 50 == 0) {
        store.kv().put(prefix + i, "y".repeat(300) + i);
      }
    }
    store.maintenance().backup(file);

    Backup backup = Backup.open(file);
    for (int i = 0; i < 2000; i += 7) {
      String value = (i % 50 == 0 ? "y" : "x").repeat(300) + i;
      assertThat(backup.get(prefix + i).map(KeyValue::valueUtf8)).contains(value);
    }
    assertThat(backup.get(prefix)).isEmpty();
    assertThat(backup.get("z")).isEmpty();
    try (Stream<KeyValue> some = backup.entries(KeyRange.prefix(prefix + "199"))) {
      assertThat(some).hasSize(11);
    }
  }

  /** The gateway appends the trailer that {@code etcdctl} expects. */
  @Test
  void open_backupSavedByEtcdctl_readsIt() throws Exception {
    store.kv().put("a", "1");
    BackupSummary summary = store.maintenance().backup(file).summary();
    byte[] whole = Files.readAllBytes(file);
    byte[] filled = Arrays.copyOf(whole, (whole.length + 511) / 512 * 512);
    Files.write(file, filled);
    Files.write(
        file, MessageDigest.getInstance("SHA-256").digest(filled), StandardOpenOption.APPEND);

    assertThat(Backup.open(file).verify()).isEqualTo(summary);
    assertThat(Backup.open(file).get("a").map(KeyValue::valueUtf8)).contains("1");

    Files.write(file, new byte[1], StandardOpenOption.APPEND);
    // Opening alone may miss the damage, if the bytes happen to point at the marks.
    assertThatThrownBy(() -> Backup.open(file).verify()).isInstanceOf(InvalidBackupException.class);
  }

  @Test
  void withoutHistory_omitsTheHistory() {
    Revision first = store.kv().put("a", "1").revision();
    store.kv().put("a", "2");

    BackupResult result = store.maintenance().backup(file, o -> o.withoutHistory());

    assertThat(result.summary().versions()).isEqualTo(1);
    Backup backup = Backup.open(file);
    assertThat(backup.get("a").map(KeyValue::valueUtf8)).contains("2");
    assertThat(backup.header().isReadableAt(first)).isFalse();
    assertThatThrownBy(() -> backup.get(Bytes.utf8("a"), first))
        .isInstanceOf(CompactedException.class);
  }

  @Test
  void differences_areTheKeysThatChanged() {
    store.kv().put("changed", "1");
    store.kv().put("deleted", "1");
    store.kv().put("same", "1");
    store.maintenance().backup(file);
    store.kv().put("changed", "2");
    store.kv().delete("deleted");
    store.kv().put("new", "1");
    Path later = directory.resolve("later");
    store.maintenance().backup(later);

    try (Stream<BackupDifference> differences = Backup.open(file).differences(Backup.open(later))) {
      assertThat(differences)
          .map(one ->
              one.key().utf8()
                  + one.before().map(KeyValue::valueUtf8)
                  + one.after().map(KeyValue::valueUtf8))
          .containsExactly(
              "changedOptional[1]Optional[2]",
              "deletedOptional[1]Optional.empty",
              "newOptional.emptyOptional[1]");
    }
  }

  @Test
  void streams_inParallel_areTheSame() {
    store.maintenance().backup(file);
    Backup empty = Backup.open(file);
    for (int i = 0; i < 5000; i++) {
      store.kv().put("k" + i, "v");
    }
    Path later = directory.resolve("later");
    store.maintenance().backup(later);
    Backup full = Backup.open(later);
    List<KeyValue> expected = entries(store, full.header().revision());

    try (Stream<KeyValue> entries = full.entries(KeyRange.all());
        Stream<BackupDifference> differences = empty.differences(full)) {
      assertThat(entries.parallel().toList()).isEqualTo(expected);
      assertThat(differences.parallel().map(one -> one.after().orElseThrow()).toList())
          .isEqualTo(expected);
    }
  }
}
