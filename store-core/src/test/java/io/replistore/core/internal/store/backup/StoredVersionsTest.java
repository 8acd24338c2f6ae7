package io.replistore.core.internal.store.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.cluster.MemberId;
import io.replistore.core.internal.common.memory.MemoryBudget;
import io.replistore.core.internal.engine.standalone.LocalStore;
import io.replistore.core.internal.store.backup.format.BackupHeaders;
import io.replistore.core.internal.store.backup.format.BackupWriter;
import io.replistore.core.internal.store.backup.format.FileHeader;
import io.replistore.core.internal.store.backup.format.KeyVersion;
import io.replistore.core.internal.store.mvcc.StateCopy;
import io.replistore.core.internal.store.mvcc.StepCounter;
import io.replistore.core.internal.store.storage.StorageSnapshot;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import io.replistore.core.time.ManualTicker;
import java.io.OutputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class StoredVersionsTest {
  private static List<KeyVersion> versions(InMemoryStorage storage, long compactRevision) {
    List<KeyVersion> versions = new ArrayList<>();
    try (StorageSnapshot snapshot = storage.snapshot()) {
      new StoredVersions(snapshot, () -> {}, versions::add)
          .readAll(compactRevision, MemoryBudget.onHeap());
    }
    return versions;
  }

  /** Closing a store or replacing its data can wait only a few seconds for readers. */
  @Test
  void backup_aborted_doesNotScanOldVersionsFirst() {
    InMemoryStorage storage = new InMemoryStorage();
    try (ReplicatedStore store =
        LocalStore.open(storage, StoreLimits.DEFAULT, Optional.of(new ManualTicker()))) {
      for (int i = 0; i < 500; i++) {
        store.kv().put("k" + i / 2, "v");
      }
      StepCounter steps = new StepCounter();
      StateCopy copy = StateCopy.of(steps.counting(storage));
      FileHeader fileHeader =
          FileHeader.of(BackupHeaders.of(copy, "c", MemberId.of("m"), true, Instant.EPOCH));
      Runnable check =
          () -> {
            throw new IllegalStateException("it must end");
          };

      assertThatThrownBy(() ->
              BackupWriter.write(
                  fileHeader,
                  new StoredState(copy, -1, MemoryBudget.onHeap()),
                  check,
                  OutputStream.nullOutputStream(),
                  false))
          .hasMessage("it must end");
      assertThat(steps.steps()).isLessThan(10);
    }
  }

  /** Compacted versions are removed in the background, so a backup may find any part of them. */
  @Test
  void readAll_beforeCompactedVersionsAreRemoved_skipsThem() {
    InMemoryStorage storage = new InMemoryStorage();
    try (ReplicatedStore store =
        LocalStore.open(storage, StoreLimits.DEFAULT, Optional.of(new ManualTicker()))) {
      Random random = new Random(3);
      for (int i = 0; i < 400; i++) {
        String key = "k" + random.nextInt(30);
        if (random.nextInt(3) == 0) {
          store.kv().delete(key);
        } else {
          store.kv().put(key, "v".repeat(random.nextInt(3) * 700) + i);
        }
      }
      long newest = store.status().revision().value();
      for (long at = newest - 200; at <= newest; at++) {
        List<KeyVersion> before = versions(storage, at);
        store.kv().compact(Revision.of(at));

        assertThat(before).isEqualTo(versions(storage, at)).isNotEmpty();
      }
    }
  }
}
