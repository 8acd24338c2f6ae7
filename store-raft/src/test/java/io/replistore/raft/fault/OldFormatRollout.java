package io.replistore.raft.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.StoreException;
import io.replistore.core.Backup;
import io.replistore.core.BackupArchive;
import io.replistore.core.BackupFolder;
import io.replistore.core.InMemoryStore;
import io.replistore.core.PreviousRelease;
import io.replistore.core.internal.store.backup.ArchiveFile;
import io.replistore.core.internal.store.backup.BackupCatalog;
import io.replistore.raft.fault.ProcessEndpoint.Content;
import io.replistore.raft.upgrade.Application.Step;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Changes the release of member b, in a cluster that the release keeps in format 2 or 4. Member a
 * always runs the release, so its {@code IDENTITY} shows the cluster's format. Member c is down
 * until the end, because the migration must not wait for it.
 */
final class OldFormatRollout implements AutoCloseable {
  private final ProcessCluster cluster;
  private final Path directory;
  private final Path backups;
  private final int format;
  private int entries;

  OldFormatRollout(Path directory, String released, int format) {
    this.directory = directory;
    this.format = format;
    backups = directory.resolve("backups");
    if (format == 4) {
      List.of("a", "b", "c")
          .forEach(name -> PreviousRelease.create(directory.resolve(name, "data"), name));
    }
    // The release leaves format 2 only after its leader has seen all initial members.
    cluster = ProcessCluster.ofRelease(directory, released, format == 4 ? Set.of() : Set.of("c"));
  }

  void upAndBack() {
    cluster.lead("a");
    awaitFormat(format);
    cluster.keepDown("c");
    write("a", "b");
    backUpOn("a");
    write("a", "b");
    awaitBackup();
    cluster.member("a").run(Step.RELEASE, 0, backups);

    switchWhileTheReleaseLeads(); // The follower proposes current commands in the old format.
    switchWhileTheReleaseLeads(); // The release replays them.
    switchWhileTheReleaseLeads();

    cluster.lead("b");
    write("a", "b");
    awaitFormat(5);
    backUpOn("b");
    assertChainContinues();

    cluster.switchRelease("b");
    cluster.startAll();
    await()
        .ignoreExceptionsInstanceOf(StoreException.class)
        .untilAsserted(cluster.member("c")::content);
    write("a", "b", "c");
  }

  /** An entry that only a has keeps b from winning the election, and so from migrating. */
  private void switchWhileTheReleaseLeads() {
    cluster.switchRelease("b");
    int entry = entries++;
    var pending = CompletableFuture.runAsync(() -> cluster.member("a").fill(entry, 1));
    cluster.heal();
    pending.join();
    write("a", "b");
    awaitFormat(format);
  }

  private void awaitFormat(int expected) {
    Path identity = cluster.dataDirectory("a").resolve("IDENTITY");
    await().until(() -> Files.readAllLines(identity).getFirst(), ("format=" + expected)::equals);
  }

  private void write(String... members) {
    List<ProcessEndpoint> writers = List.of(members).stream().map(cluster::member).toList();
    writers.forEach(ProcessEndpoint::writeLeases);
    List<Content> contents = writers.stream().map(ProcessEndpoint::content).toList();
    assertThat(contents)
        .allSatisfy(content -> {
          assertThat(content.repairs()).as("repairs").isZero();
          assertThat(content.keys()).isEqualTo(entries * (long) FaultDriver.KEYS_PER_ENTRY);
          assertThat(content.hash()).as("hash").isEqualTo(contents.getFirst().hash());
          assertThat(content.leases()).as("leases").isEqualTo(contents.getFirst().leases());
        });
  }

  private void backUpOn(String leader) {
    cluster.member(leader).run(Step.SCHEDULE_BACKUPS, 0, backups);
    awaitBackup();
  }

  private void awaitBackup() {
    long revision = cluster.member("a").revision();
    BackupArchive archive = new BackupArchive(new BackupFolder(backups), FaultDriver.CLUSTER);
    await("a backup of revision " + revision)
        .pollInterval(Duration.ofMillis(250))
        .ignoreExceptionsInstanceOf(StoreException.class)
        .until(() -> archive.assemble(directory.resolve("newest")).revision().value() >= revision);
  }

  private void assertChainContinues() {
    List<ArchiveFile> newestFirst =
        BackupCatalog.read(new BackupFolder(backups), FaultDriver.CLUSTER)
            .clusters()
            .getFirst()
            .files();
    assertThat(newestFirst).filteredOn(ArchiveFile::isFull).containsOnly(newestFirst.getLast());
    assertThat(newestFirst).map(file -> file.header().format()).startsWith(2).endsWith(1, 1);

    try (ReplicatedStore restored =
        InMemoryStore.restore(Backup.open(directory.resolve("newest")))) {
      assertThat(restored.kv().range(KeyRange.prefix("/filled/")).count())
          .isEqualTo(entries * (long) FaultDriver.KEYS_PER_ENTRY);
      assertThat(restored.kv().range(KeyRange.prefix("/leased/")).keyValues())
          .hasSize(13)
          .map(key -> restored.leases().timeToLive(key.lease()).granted())
          .containsOnly(Duration.ofDays(1));
    }
  }

  @Override
  public void close() {
    cluster.close();
  }
}
