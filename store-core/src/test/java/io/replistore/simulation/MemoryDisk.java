package io.replistore.simulation;

import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.internal.store.storage.StorageBatch;
import io.replistore.core.internal.store.storage.StorageSnapshot;
import io.replistore.core.internal.store.storage.Table;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import io.replistore.simulation.ChangeList.Change;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory disk that loses as much in a crash as the storage contract allows: flushed commits
 * survive, plus any prefix of the later ones.
 */
final class MemoryDisk implements Disk, OrderedStorage {
  private final InMemoryStorage live;
  private InMemoryStorage durable;

  /** The commits since the last flush. */
  private final List<List<Change>> unflushed = new ArrayList<>();

  MemoryDisk() {
    this(new InMemoryStorage(), new InMemoryStorage());
  }

  private MemoryDisk(InMemoryStorage live, InMemoryStorage durable) {
    this.live = live;
    this.durable = durable;
  }

  @Override
  public OrderedStorage open() {
    return this;
  }

  @Override
  public MemoryDisk afterCrash(Random random) {
    write(random.nextInt(unflushed.size() + 1));
    return afterClose();
  }

  @Override
  public MemoryDisk afterClose() {
    // Closing the old storage flushes it, which must no longer affect this disk.
    return new MemoryDisk(copy(durable), copy(durable));
  }

  private void write(int commits) {
    unflushed.subList(0, commits).forEach(changes -> ChangeList.commit(durable, changes));
    unflushed.subList(0, commits).clear();
  }

  private static InMemoryStorage copy(InMemoryStorage from) {
    InMemoryStorage copy = new InMemoryStorage();
    ChangeList.commit(copy, SabotagedStorage.content(from));
    return copy;
  }

  @Override
  public StorageBatch newBatch() {
    return new ChangeList();
  }

  @Override
  public void commit(StorageBatch batch) {
    List<Change> changes = List.copyOf(((ChangeList) batch).changes());
    ChangeList.commit(live, changes);
    unflushed.add(changes);
  }

  @Override
  public void flush() {
    live.flush();
    write(unflushed.size());
  }

  @Override
  public void restore(Path checkpoint) {
    live.restore(checkpoint);
    durable = copy(live);
    unflushed.clear();
  }

  @Override
  public byte @Nullable [] get(Table table, byte[] key) {
    return live.get(table, key);
  }

  @Override
  public StorageSnapshot snapshot() {
    return live.snapshot();
  }

  @Override
  public void checkpoint(Path directory) {
    live.checkpoint(directory);
  }

  @Override
  public long sizeBytes() {
    return live.sizeBytes();
  }

  @Override
  public void close() {
    live.close();
  }
}
