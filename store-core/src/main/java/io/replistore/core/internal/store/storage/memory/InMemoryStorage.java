package io.replistore.core.internal.store.storage.memory;

import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.StorageException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.internal.store.storage.StorageBatch;
import io.replistore.core.internal.store.storage.StorageIterator;
import io.replistore.core.internal.store.storage.StorageSnapshot;
import io.replistore.core.internal.store.storage.Table;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tables on the heap. Each state is an immutable value: a commit publishes the next one, a snapshot
 * is a reference to one, and readers and the writer never wait for each other.
 */
public final class InMemoryStorage implements OrderedStorage {
  /** The newest state; null once closed. Written by the committing thread. */
  private volatile @Nullable MemoryState newest = MemoryState.EMPTY;

  public InMemoryStorage() {}

  /** An independent storage with the same content. O(1), because both share the immutable state. */
  public InMemoryStorage copy() {
    InMemoryStorage copy = new InMemoryStorage();
    copy.newest = newest();
    return copy;
  }

  @Override
  public byte @Nullable [] get(Table table, byte[] key) {
    return MemoryEntry.get(newest().root(table), key);
  }

  @Override
  public StorageSnapshot snapshot() {
    return new InMemorySnapshot(newest());
  }

  @Override
  public StorageBatch newBatch() {
    newest();
    return new InMemoryBatch();
  }

  @Override
  public void commit(StorageBatch batch) {
    newest = ((InMemoryBatch) batch).applyTo(newest());
  }

  @Override
  public void flush() {
    newest();
  }

  @Override
  public void checkpoint(Path directory) {
    try {
      CheckpointFile.write(newest(), directory);
    } catch (IOException e) {
      throw new StorageException("the storage failed to write a checkpoint: " + directory, e);
    }
  }

  @Override
  public void restore(Path checkpoint) {
    newest();
    try {
      newest = CheckpointFile.read(checkpoint);
    } catch (NoSuchFileException e) {
      throw new CorruptionException("the checkpoint is missing a file: " + checkpoint, e);
    } catch (IOException e) {
      throw new StorageException("the storage failed to read a checkpoint: " + checkpoint, e);
    }
  }

  @Override
  public long sizeBytes() {
    return newest().bytes();
  }

  private MemoryState newest() {
    MemoryState state = newest;
    if (state == null) {
      throw new StoreClosedException();
    }
    return state;
  }

  @Override
  public void close() {
    newest = null;
  }

  /** Changes buffered on the heap and replayed at commit. Not thread-safe. */
  private static final class InMemoryBatch implements StorageBatch {
    private final List<Change> changes = new ArrayList<>();
    private boolean closed;

    @Override
    public void put(Table table, byte[] key, byte[] value) {
      add(state -> state.put(table, key, value));
    }

    @Override
    public void delete(Table table, byte[] key) {
      add(state -> state.delete(table, key));
    }

    private void add(Change change) {
      checkOpen();
      changes.add(change);
    }

    @Override
    public boolean isEmpty() {
      return changes.isEmpty();
    }

    /** The state after these changes. */
    MemoryState applyTo(MemoryState state) {
      checkOpen();
      MemoryState.Builder next = state.toBuilder();
      for (Change change : changes) {
        change.applyTo(next);
      }
      return next.build();
    }

    private void checkOpen() {
      if (closed) {
        throw new IllegalStateException("the batch is closed");
      }
    }

    @Override
    public void close() {
      closed = true;
      changes.clear();
    }

    @FunctionalInterface
    private interface Change {
      void applyTo(MemoryState.Builder state);
    }
  }

  /** Closing frees nothing, but use after close is still rejected. */
  private static final class InMemorySnapshot implements StorageSnapshot {
    private final MemoryState state;
    private volatile boolean closed;

    InMemorySnapshot(MemoryState state) {
      this.state = state;
    }

    @Override
    public byte @Nullable [] get(Table table, byte[] key) {
      checkOpen();
      return MemoryEntry.get(state.root(table), key);
    }

    @Override
    public StorageIterator iterator(Table table, byte[] from, byte @Nullable [] to) {
      checkOpen();
      return new InMemoryIterator(state.root(table), from, to, false);
    }

    @Override
    public StorageIterator descendingIterator(Table table, byte[] from, byte[] to) {
      checkOpen();
      return new InMemoryIterator(state.root(table), from, to, true);
    }

    private void checkOpen() {
      if (closed) {
        throw new IllegalStateException("the snapshot is closed");
      }
    }

    @Override
    public void close() {
      closed = true;
    }
  }
}
