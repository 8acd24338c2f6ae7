package io.replistore.bench.compare;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/** The events that an open-loop run passes through. Throws if one of them does not take effect. */
record MaintenanceEvents(Maintained cluster, Shape shape, Path backup) {
  private static final long SNAPSHOT_SECONDS_MAX = 60;
  private static final long POLL_MILLIS = 100;

  /** Runs each operation once, so that runs start without history and with the code loaded. */
  void rehearse() throws Exception {
    compact();
    compareHashes();
    backUp();
  }

  /** Spreads the operations over {@code millis}, or longer, and waits for a Raft snapshot. */
  void run(long millis) throws Exception {
    long begin = System.nanoTime();
    long snapshotBefore = cluster.snapshotIndex();
    sleepUntil(begin, millis / 4);
    compact();
    sleepUntil(begin, millis / 2);
    compareHashes();
    sleepUntil(begin, millis * 3 / 4);
    backUp();
    sleepUntil(begin, millis);
    long deadline = System.nanoTime() + SECONDS.toNanos(SNAPSHOT_SECONDS_MAX);
    while (cluster.snapshotIndex() == snapshotBefore) {
      check(System.nanoTime() < deadline, "no Raft snapshot after index " + snapshotBefore);
      Thread.sleep(POLL_MILLIS);
    }
  }

  private static void sleepUntil(long begin, long millis) throws InterruptedException {
    MILLISECONDS.sleep(millis - (System.nanoTime() - begin) / 1_000_000);
  }

  private void compact() throws Exception {
    // Not the current revision: etcd cannot hash at the one that it has compacted.
    long revision = cluster.revision() - 1;
    cluster.compact(revision);
    check(cluster.isCompacted(revision - 1), "history before " + revision + " was not compacted");
  }

  private void compareHashes() throws Exception {
    List<Long> hashes = cluster.hashes(cluster.revision());
    check(Set.copyOf(hashes).size() == 1, "the members' hashes differ: " + hashes);
  }

  private void backUp() throws Exception {
    check(cluster.backup(backup, shape), "the backup lacks some of " + shape.keys() + " keys");
    Files.delete(backup);
  }

  private static void check(boolean holds, String failure) {
    if (!holds) {
      throw new IllegalStateException(failure);
    }
  }
}
