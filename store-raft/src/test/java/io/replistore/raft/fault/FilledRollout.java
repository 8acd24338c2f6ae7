package io.replistore.raft.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.StuckTestGuard;
import io.replistore.raft.fault.ProcessEndpoint.Content;
import java.nio.file.Path;
import java.util.List;

/**
 * Changes the release of a cluster that has megabytes of state and log. RocksDB uses some encodings
 * only in large tables of regular entries, which the load of a {@link Rollout} never produces.
 */
final class FilledRollout {
  /** About 1 MB, and half of the entries between two snapshots. */
  private static final int ENTRIES_PER_STEP = 50;

  private static final long TABLE_BYTES_MIN = 1 << 20;

  private final ProcessCluster cluster;
  private int entries;

  FilledRollout(ProcessCluster cluster) {
    this.cluster = cluster;
  }

  void upAndBack() {
    switchAll("the upgrade");
    switchAll("the rollback");
  }

  private void switchAll(String direction) {
    writeTables();

    cluster.member("a").closeStore();
    switchRelease("a", direction + " after a close");
    switchRelease("b", direction + " after a kill");
    sendSnapshot("c", "b", "a snapshot during " + direction);
    switchRelease("c", direction + " of the killed leader");
  }

  /** Leaves a table of the running release in each log. */
  private void writeTables() {
    fill("a");
    fill("a");
    verify("the writes");
    cluster.restartAll(); // Opening turns the write-ahead file into a table.
    for (String member : cluster.names()) {
      assertThat(cluster.dataDirectory(member).resolve("log"))
          .isDirectoryContaining(FilledRollout::isLargeTable);
    }
  }

  private static boolean isLargeTable(Path file) {
    return file.toString().endsWith(".sst") && file.toFile().length() > TABLE_BYTES_MIN;
  }

  private void switchRelease(String member, String step) {
    cluster.switchRelease(member);
    cluster.heal();
    fill(member);
    verify(step);
  }

  private void sendSnapshot(String leader, String receiver, String step) {
    cluster.lead(leader);
    cluster.kill(receiver);
    // A snapshot truncates the log at the previous one, and the first may have begun too early.
    long truncating = fill(leader) + 3;
    long made;
    do {
      made = fill(leader);
    } while (made < truncating);
    cluster.heal();

    verify(step);
    assertThat(cluster.member(receiver).content().snapshotsInstalled()).as(step).isPositive();
    assertThat(cluster.member(leader).isLeader()).as("the sender of %s leads", step).isTrue();
  }

  /** Returns the number of snapshots that the member has made. */
  private long fill(String member) {
    entries += ENTRIES_PER_STEP;
    return cluster.member(member).fill(entries - ENTRIES_PER_STEP, ENTRIES_PER_STEP);
  }

  /** A member that cannot read its files repairs itself, and then has the right content too. */
  private void verify(String step) {
    StuckTestGuard.onProgress(step);
    List<Content> contents =
        cluster.names().stream().map(member -> cluster.member(member).content()).toList();

    assertThat(contents)
        .as("after %s", step)
        .allSatisfy(content -> {
          assertThat(content.repairs()).as("repairs").isZero();
          assertThat(content.keys()).isEqualTo(entries * (long) FaultDriver.KEYS_PER_ENTRY);
          assertThat(content.hash()).as("hash").isEqualTo(contents.getFirst().hash());
        });
  }
}
