package io.replistore.core.internal.store.storage;

import static io.replistore.core.internal.store.storage.StorageEntries.delete;
import static io.replistore.core.internal.store.storage.StorageEntries.entries;
import static io.replistore.core.internal.store.storage.StorageEntries.put;
import static io.replistore.core.internal.store.storage.Table.INDEX;
import static io.replistore.core.internal.store.storage.Table.LEASES;
import static io.replistore.core.internal.store.storage.Table.META;
import static io.replistore.core.internal.store.storage.Table.REVISIONS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.StoreException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The contract of every storage for checkpoints. */
public abstract class StorageCheckpointContract {
  @TempDir protected Path temp;
  protected OrderedStorage storage;
  private Path checkpoint;

  /** Opens an empty storage. {@code directory} does not exist yet and is reserved for it. */
  protected abstract OrderedStorage open(Path directory);

  @BeforeEach
  void openStorage() {
    storage = open(temp.resolve("data"));
    checkpoint = temp.resolve("checkpoint");
  }

  @AfterEach
  void closeStorage() {
    storage.close();
  }

  @Test
  void restore_otherStorage_hasAllCommits() {
    put(storage, REVISIONS, "r", "1");
    put(storage, INDEX, "flushed", "1");
    storage.flush();
    put(storage, INDEX, "flushed", "2");
    put(storage, LEASES, "", "empty key");
    put(storage, META, "m", "");
    storage.checkpoint(checkpoint);
    try (OrderedStorage other = open(temp.resolve("other"))) {
      other.restore(checkpoint);
      assertThat(entries(other, REVISIONS)).containsExactly("r=1");
      assertThat(entries(other, INDEX)).containsExactly("flushed=2");
      assertThat(entries(other, LEASES)).containsExactly("=empty key");
      assertThat(entries(other, META)).containsExactly("m=");
    }
  }

  @Test
  void restore_overContent_replacesAllOfIt() {
    put(storage, INDEX, "a", "1");
    storage.checkpoint(checkpoint);
    delete(storage, INDEX, "a");
    put(storage, INDEX, "b", "2");
    put(storage, META, "c", "3");
    storage.flush();
    put(storage, META, "d", "4");
    storage.restore(checkpoint);
    assertThat(entries(storage, INDEX)).containsExactly("a=1");
    assertThat(entries(storage, META)).isEmpty();
    put(storage, INDEX, "e", "5");
    storage.flush();
    assertThat(entries(storage, INDEX)).containsExactly("a=1", "e=5");
  }

  @Test
  void checkpoint_laterCommits_areNotInIt() throws IOException {
    put(storage, INDEX, "a", "1");
    storage.checkpoint(checkpoint);
    put(storage, INDEX, "a", "2");
    storage.flush();
    storage.checkpoint(temp.resolve("second"));
    storage.restore(checkpoint);
    assertThat(entries(storage, INDEX)).containsExactly("a=1");
    storage.restore(temp.resolve("second"));
    assertThat(entries(storage, INDEX)).containsExactly("a=2");
  }

  @Test
  void restore_checkpointDeletedAfterwards_keepsTheData() throws IOException {
    put(storage, INDEX, "a", "1");
    storage.checkpoint(checkpoint);
    Map<Path, Integer> before = contents(checkpoint);
    storage.restore(checkpoint);
    put(storage, INDEX, "b", "2");
    storage.flush();
    assertThat(contents(checkpoint)).isEqualTo(before);
    // Not the directory: Wine lists a deleted file while another hard link to it is open.
    for (Path file : before.keySet()) {
      Files.delete(checkpoint.resolve(file));
    }
    assertThat(entries(storage, INDEX)).containsExactly("a=1", "b=2");
  }

  @Test
  void checkpoint_emptyStorage_restoresEmpty() {
    storage.checkpoint(checkpoint);
    put(storage, INDEX, "a", "1");
    storage.restore(checkpoint);
    assertThat(entries(storage, INDEX)).isEmpty();
  }

  @Test
  void checkpoint_directoryExists_fails() throws IOException {
    Files.createDirectory(checkpoint);
    assertThatThrownBy(() -> storage.checkpoint(checkpoint)).isInstanceOf(StoreException.class);
  }

  @Test
  void restore_noCheckpoint_keepsOldContent() throws IOException {
    put(storage, INDEX, "a", "1");
    assertThatThrownBy(() -> storage.restore(checkpoint)).isInstanceOf(CorruptionException.class);
    Files.createDirectory(checkpoint);
    assertThatThrownBy(() -> storage.restore(checkpoint)).isInstanceOf(CorruptionException.class);
    assertThat(entries(storage, INDEX)).containsExactly("a=1");
    put(storage, INDEX, "b", "2");
    assertThat(entries(storage, INDEX)).containsExactly("a=1", "b=2");
  }

  private static Map<Path, Integer> contents(Path directory) throws IOException {
    Map<Path, Integer> contents = new TreeMap<>();
    try (Stream<Path> files = Files.list(directory)) {
      files.forEach(file -> contents.put(file.getFileName(), contentHash(file)));
    }
    return contents;
  }

  private static int contentHash(Path file) {
    try {
      return Arrays.hashCode(Files.readAllBytes(file));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
