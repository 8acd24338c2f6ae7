package io.replistore.core.internal.store.backup;

import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.coordination.QueueConsumer;
import io.replistore.api.coordination.Session;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.api.lease.Lease;
import io.replistore.core.Backup;
import io.replistore.core.BackupFolder;
import io.replistore.core.InMemoryStore;
import io.replistore.core.ReleasedRecipes;
import io.replistore.core.time.ManualTicker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Writes the backup fixture that later releases are tested against. See CONTRIBUTING.md. */
final class ReleasedBackup {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private ReleasedBackup() {}

  /**
   * Writes the backup {@code args[0]}, a listing of its content, and a folder with the same store
   * as a scheduled backup and a changes file.
   */
  public static void main(String[] args) throws IOException {
    Path file = Path.of(args[0]);
    ManualTicker clock = new ManualTicker();
    try (ReplicatedStore store = InMemoryStore.create(o -> o.ticker(clock))) {
      fill(store, clock);
      store.maintenance().backup(file);
    }
    Files.write(file.resolveSibling(file.getFileName() + ".txt"), content(Backup.open(file)));
    schedule(file.resolveSibling(file.getFileName() + "-scheduled"));
  }

  private static void schedule(Path folder) {
    ManualTicker clock = new ManualTicker();
    try (ReplicatedStore store = InMemoryStore.create(o -> o.ticker(clock))) {
      fill(store, clock);
      store
          .maintenance()
          .scheduleBackups(new BackupFolder(folder), o -> o.incrementalEvery(MINUTE));
      clock.advance(Duration.ZERO);
      store.coordination().counter("count").addAndGet(1);
      clock.advance(MINUTE);
    }
  }

  private static void fill(ReplicatedStore store, ManualTicker clock) {
    recipes(store, clock).write(Instant.EPOCH);
    Random random = new Random(7);
    Lease lease = store.leases().grant(Duration.ofHours(1));
    for (int i = 0; i < 300; i++) {
      String key = "/k/" + random.nextInt(40);
      // Values inside the index, outside it, and spanning several blocks.
      String value = ("value " + i + " ").repeat(List.of(0, 1, 20, 300).get(i % 4));
      switch (random.nextInt(6)) {
        case 0 -> store.kv().delete(key);
        case 1 -> store.kv().put(key, value, o -> o.lease(lease.id()));
        default -> store.kv().put(key, value);
      }
      if (i == 150) {
        store.kv().compact(store.status().revision());
      }
    }
    store.coordination().counter("count").addAndGet(42);
    store.coordination().queue("work").add("first");
    store.kv().put("/ttl", "expires", o -> o.ttl(Duration.ofHours(2)));
    addDeadLetter(store);
    // Only its key version has the TTL of a lease that has ended.
    store.kv().put("/ended", "expires", o -> o.ttl(Duration.ofHours(3)));
    store.kv().delete("/ended");
  }

  static ReleasedRecipes recipes(ReplicatedStore store, ManualTicker clock) {
    return new ReleasedRecipes(store, () -> clock.advance(Duration.ofSeconds(1)));
  }

  private static void addDeadLetter(ReplicatedStore store) {
    try (Session session = store.coordination().openSession()) {
      SharedQueue queue = session.queue("failing", o -> o.deliveriesMax(1));
      queue.add("dead");
      try (QueueConsumer consumer = queue.consumer()) {
        consumer.poll().orElseThrow().release();
      }
    }
  }

  /** Each entry at each readable revision. */
  static List<String> content(Backup backup) {
    Revision oldest = backup.header().compactRevision().orElseThrow();
    return LongStream.rangeClosed(oldest.value(), backup.header().revision().value())
        .filter(at -> at % 10 == 0)
        .boxed()
        .flatMap(at -> lines(backup, at))
        .toList();
  }

  private static Stream<String> lines(Backup backup, long at) {
    try (Stream<KeyValue> entries = backup.entries(KeyRange.all(), Revision.of(at))) {
      return entries.map(entry -> line(at, entry)).toList().stream();
    }
  }

  private static String line(long revision, KeyValue entry) {
    return String.join(
        " ",
        Long.toString(revision),
        entry.keyUtf8(),
        Integer.toString(Arrays.hashCode(entry.value().toByteArray())),
        "create=" + entry.createRevision().value(),
        "mod=" + entry.modRevision().value(),
        "version=" + entry.version(),
        "lease=" + entry.lease().value());
  }
}
