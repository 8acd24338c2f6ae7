package io.replistore.cli;

import io.replistore.api.Bytes;
import io.replistore.core.internal.store.backup.format.BackedUpLease;
import io.replistore.core.internal.store.backup.format.KeyVersion;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;

/** Matches keys with their leases on disk, because there may be millions of both. */
final class LeaseJoin implements AutoCloseable {
  /** Maps a lease ID to its TTL. Its keys follow it, each prefixed with the ID. */
  private final DiskSorter sorter = new DiskSorter();

  private long currentId;
  private boolean isCurrentKnown;

  /** Adds a lease, or replaces its TTL. */
  void addLease(long id, long ttlMillis) {
    sorter.add(EtcdSchema.bigEndian(id), EtcdSchema.bigEndian(ttlMillis));
  }

  /** Adds a live key, after all calls of {@link #addLease}. */
  void addKey(KeyVersion version) {
    if (version.ttlMillis() != 0) {
      addLease(version.lease(), version.ttlMillis());
    } else if (version.lease() != 0) {
      sorter.add(EtcdSchema.bigEndian(version.lease()).concat(version.key()), Bytes.empty());
    }
  }

  /**
   * Visits the leases in the order of their IDs. Call once.
   *
   * @param leases also gets those that only keys name, with {@link BackedUpLease#ASSUMED_TTL}
   * @param orphans gets each key of such a lease, and the ID
   */
  void forEach(Consumer<BackedUpLease> leases, ObjLongConsumer<Bytes> orphans) {
    sorter.forEach((entry, ttl) -> {
      ByteBuffer rest = entry.asReadOnlyBuffer();
      long id = rest.getLong();
      if (id != currentId) {
        currentId = id;
        isCurrentKnown = !ttl.isEmpty();
        long millis =
            isCurrentKnown
                ? ttl.asReadOnlyBuffer().getLong()
                : BackedUpLease.ASSUMED_TTL.toMillis();
        leases.accept(new BackedUpLease(id, millis, 0));
      }
      if (!isCurrentKnown) {
        orphans.accept(Bytes.copyOf(rest), id);
      }
    });
  }

  @Override
  public void close() {
    sorter.close();
  }
}
