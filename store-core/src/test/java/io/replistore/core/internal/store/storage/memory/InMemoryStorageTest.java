package io.replistore.core.internal.store.storage.memory;

import static io.replistore.core.internal.store.storage.StorageEntries.entries;
import static io.replistore.core.internal.store.storage.StorageEntries.put;
import static io.replistore.core.internal.store.storage.Table.INDEX;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.error.CorruptionException;
import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.internal.store.storage.OrderedStorageContract;
import io.replistore.core.internal.store.storage.StorageCheckpointContract;
import io.replistore.core.internal.store.storage.StorageModelContract;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InMemoryStorageTest {
  @TempDir Path temp;

  @Nested
  class Contract extends OrderedStorageContract {
    @Override
    protected OrderedStorage open(Path directory) {
      return new InMemoryStorage();
    }
  }

  @Nested
  class Checkpoints extends StorageCheckpointContract {
    @Override
    protected OrderedStorage open(Path directory) {
      return new InMemoryStorage();
    }
  }

  @Nested
  class Model extends StorageModelContract {
    @Override
    protected OrderedStorage open(Path directory) {
      return new InMemoryStorage();
    }
  }

  @Test
  void restore_anyByteFlippedOrMissing_rejectsAndKeepsOldContent() throws IOException {
    Path checkpoint = temp.resolve("checkpoint");
    try (InMemoryStorage storage = new InMemoryStorage()) {
      put(storage, INDEX, "key", "value");
      storage.checkpoint(checkpoint);
      put(storage, INDEX, "key", "new");
      Path file = checkpoint.resolve("tables");
      byte[] good = Files.readAllBytes(file);
      for (int i = 0; i < good.length; i++) {
        byte[] bad = good.clone();
        bad[i] ^= 0x20;
        assertRejected(storage, checkpoint, bad);
        assertRejected(storage, checkpoint, Arrays.copyOf(good, i));
      }
      assertRejected(storage, checkpoint, Arrays.copyOf(good, good.length + 1));
      Files.write(file, good);
      storage.restore(checkpoint);
      assertThat(entries(storage, INDEX)).containsExactly("key=value");
    }
  }

  private static void assertRejected(InMemoryStorage storage, Path checkpoint, byte[] content)
      throws IOException {
    Files.write(checkpoint.resolve("tables"), content);
    assertThatThrownBy(() -> storage.restore(checkpoint)).isInstanceOf(CorruptionException.class);
    assertThat(entries(storage, INDEX)).containsExactly("key=new");
  }

  @Test
  void copy_changesOfOne_doNotAffectTheOther() {
    try (InMemoryStorage storage = new InMemoryStorage()) {
      put(storage, INDEX, "a", "1");
      try (InMemoryStorage copy = storage.copy()) {
        put(storage, INDEX, "a", "2");
        put(copy, INDEX, "b", "1");

        assertThat(entries(storage, INDEX)).containsExactly("a=2");
        assertThat(entries(copy, INDEX)).containsExactly("a=1", "b=1");
      }
      assertThat(entries(storage, INDEX)).containsExactly("a=2");
    }
  }

  @Test
  void put_ascendingKeys_keepsTheTreeFlat() {
    MemoryEntry tree = null;
    for (int i = 0; i < 1 << 12; i++) {
      tree =
          MemoryEntry.put(
              tree, new MemoryEntry(new byte[] {(byte) (i >> 8), (byte) i}, new byte[0]));
    }
    assertThat(MemoryEntry.height(tree)).isLessThanOrEqualTo(13);
    for (int i = 0; i < 1 << 12; i += 2) {
      tree = MemoryEntry.remove(tree, new byte[] {(byte) (i >> 8), (byte) i});
    }
    assertThat(MemoryEntry.height(tree)).isLessThanOrEqualTo(13);
  }
}
