package io.replistore.core.internal.engine.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.StoreLimits;
import io.replistore.api.backup.BackupResult;
import io.replistore.api.error.BackupFailedException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.core.Backup;
import io.replistore.core.internal.engine.standalone.LocalStore;
import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbOptions;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbStorage;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ForkJoinPool;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Backups of a store under load, and backups that fail. */
class BackupCreatorTest {
  @TempDir Path directory;

  private ReplicatedStore open(boolean onDisk) {
    OrderedStorage storage =
        onDisk
            ? RocksDbStorage.open(directory.resolve("db"), RocksDbOptions.DEFAULT)
            : new InMemoryStorage();
    ReplicatedStore store = LocalStore.open(storage, StoreLimits.DEFAULT, Optional.empty());
    for (int i = 0; i < 3_000; i++) {
      store.kv().put("k" + i, "v".repeat(1_000) + i);
    }
    return store;
  }

  /** A target whose first write blocks until it is released. */
  private static final class Blocking extends OutputStream {
    final CountDownLatch begun = new CountDownLatch(1);
    final CountDownLatch resume = new CountDownLatch(1);

    @Override
    public void write(int one) throws IOException {
      write(new byte[1], 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      begun.countDown();
      try {
        resume.await();
      } catch (InterruptedException e) {
        throw new IOException(e);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void backup_toTargetThatBlocks_doesNotKeepTheStoreFromClosing(boolean onDisk) throws Exception {
    ReplicatedStore store = open(onDisk);
    Blocking target = new Blocking();
    CompletableFuture<BackupResult> backup =
        CompletableFuture.supplyAsync(
            () -> store.maintenance().backup(target, o -> o), ForkJoinPool.commonPool());
    target.begun.await();

    store.kv().put("during", "backup");
    store.close();

    assertThat(backup).isNotDone();
    target.resume.countDown();
    assertThatThrownBy(backup::join).hasCauseInstanceOf(StoreClosedException.class);
    await()
        .until(() ->
            Thread.getAllStackTraces().keySet().stream()
                .noneMatch(thread -> thread.getName().equals("replistore-backup")));
  }

  @Test
  void backup_whileKeysChange_isOfOneRevision_S10_3() {
    try (ReplicatedStore store = open(true)) {
      CompletableFuture<Void> changes =
          CompletableFuture.runAsync(() -> {
            for (int i = 0; i < 2_000; i++) {
              store.kv().put("k" + i, "changed");
            }
          });
      Path file = directory.resolve("backup");
      BackupResult result = store.maintenance().backup(file);
      changes.join();

      try (Stream<KeyValue> entries = Backup.open(file).entries(KeyRange.all())) {
        long changed = entries.filter(entry -> entry.valueUtf8().equals("changed")).count();
        assertThat(result.revision().value()).isEqualTo(3_001 + changed);
      }
    }
  }

  @Test
  void backup_thatFails_keepsThePreviousBackup() throws Exception {
    try (ReplicatedStore store = open(false)) {
      Path file = directory.resolve("backup");
      store.maintenance().backup(file);
      byte[] before = Files.readAllBytes(file);

      Thread.currentThread().interrupt();
      assertThatThrownBy(() -> store.maintenance().backup(file, o -> o.bytesPerSecondMax(1)))
          .isInstanceOf(BackupFailedException.class);
      assertThat(Thread.interrupted()).isTrue();

      assertThat(Files.readAllBytes(file)).isEqualTo(before);
      assertThat(directory).isDirectoryContaining(at -> at.equals(file));
      assertThat(directory.toFile().list()).hasSize(1);
      assertThat(store.status().failure()).isEmpty();
    }
  }

  @Test
  void backup_toMissingDirectory_reportsIt() {
    try (ReplicatedStore store = open(false)) {
      Path file = directory.resolve("missing/backup");

      assertThatThrownBy(() -> store.maintenance().backup(file))
          .isInstanceOf(BackupFailedException.class)
          .hasMessageEndingWith("No such file or directory");
      assertThat(store.status().failure()).isEmpty();
      store.kv().put("still", "works");
    }
  }

  /** Object store clients throw such exceptions. */
  @Test
  void backup_toStreamThatThrowsAnyException_reportsIt() {
    OutputStream rejecting =
        new OutputStream() {
          @Override
          public void write(int one) {
            throw new IllegalArgumentException("no such bucket");
          }
        };
    try (ReplicatedStore store = open(false)) {
      assertThatThrownBy(() -> store.maintenance().backup(rejecting, o -> o))
          .isInstanceOf(BackupFailedException.class)
          .hasMessageContaining("no such bucket");
      assertThat(store.status().failure()).isEmpty();
      store.kv().put("still", "works");
    }
  }

  @Test
  void backup_ofPartOfTheStore_isRejected() {
    try (ReplicatedStore store = open(false)) {
      Path file = directory.resolve("backup");

      assertThatThrownBy(() -> store.namespace("/a/").maintenance().backup(file))
          .isInstanceOf(NotPermittedException.class);
      assertThat(store.readOnly().maintenance().backup(file).summary().keys()).isEqualTo(3_000);
    }
  }
}
