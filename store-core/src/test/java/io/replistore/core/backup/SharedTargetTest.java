package io.replistore.core.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Revision;
import io.replistore.api.backup.ArchivedCluster;
import io.replistore.api.backup.BackupHeader;
import io.replistore.api.backup.BackupSummary;
import io.replistore.api.backup.BackupTarget;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.AmbiguousBackupException;
import io.replistore.api.error.CompactedException;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.StorageException;
import io.replistore.core.BackupArchive;
import io.replistore.core.BackupFolder;
import io.replistore.core.internal.recipes.Proxies;
import io.replistore.core.internal.store.backup.BackupName;
import io.replistore.core.internal.store.backup.format.BackupWriter;
import io.replistore.core.internal.store.backup.format.FileHeader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which state is assembled from a target with several cluster IDs, or with wrong timestamps. */
class SharedTargetTest {
  private static final long RESTORED = 1L << 44;

  @TempDir Path directory;
  private BackupFolder target;
  private BackupArchive archive;
  private Path file;

  @BeforeEach
  void open() {
    target = new BackupFolder(directory.resolve("backups"));
    archive = new BackupArchive(target, "orders");
    file = directory.resolve("assembled");
  }

  private static Instant hour(long hour) {
    return Instant.EPOCH.plusSeconds(3600 * hour);
  }

  private void backup(String id, long hour, long revision) throws IOException {
    backup(id, hour(hour), hour(hour), revision);
  }

  private void backup(String id, Instant named, Instant created, long revision) throws IOException {
    Revision at = Revision.of(revision);
    Optional<String> clusterId = Optional.of(id).filter(it -> !it.equals("none"));
    BackupHeader header =
        new BackupHeader(
            1, "orders", clusterId, MemberId.of("a"), at, Optional.of(at), 0, created, "test");
    target.write(
        new BackupName("orders", named, true).text(),
        out -> BackupWriter.write(FileHeader.of(header), blocks -> {}, () -> {}, out, false));
  }

  private static long revision(BackupSummary assembled) {
    return assembled.revision().value();
  }

  @Test
  void assemble_emptyClusterAfterATotalLoss_requiresAChoice() throws IOException {
    backup("a1", 1, 400);
    backup("a1", 2, 500);
    backup("b1", 3, 1);

    assertThatThrownBy(() -> archive.assemble(file))
        .isInstanceOfSatisfying(
            AmbiguousBackupException.class,
            e -> assertThat(e.clusters()).isEqualTo(archive.clusters()))
        .hasMessageContainingAll("cluster ID a1", "cluster ID b1");
    assertThatThrownBy(() -> archive.assemble(file, hour(4)))
        .isInstanceOf(AmbiguousBackupException.class);
    assertThatThrownBy(() -> archive.assemble(file, Revision.of(500)))
        .isInstanceOf(AmbiguousBackupException.class);
    assertThat(file).doesNotExist();
    assertThat(archive.clusters())
        .containsExactly(
            new ArchivedCluster("b1", hour(3), hour(3), Revision.of(1), 0),
            new ArchivedCluster("a1", hour(1), hour(2), Revision.of(500), 0));
    assertThat(revision(archive.clusterId("a1").assemble(file))).isEqualTo(500);
    assertThat(revision(archive.assemble(file, hour(2)))).as("before b1 existed").isEqualTo(500);
    assertThatThrownBy(() -> archive.clusterId("c1").assemble(file))
        .isInstanceOf(InvalidArgumentException.class)
        .hasMessageContaining("[b1, a1]");
  }

  @Test
  void assemble_restoredCluster_succeedsTheEarlierOnes() throws IOException {
    backup("a1", 1, 500);
    backup("b1", 2, 3);
    backup("c1", 3, RESTORED + 7);
    assertThat(revision(archive.assemble(file))).isEqualTo(RESTORED + 7);

    backup("d1", 4, RESTORED + 1000);
    backup("d1", 5, RESTORED + 2000);
    assertThat(revision(archive.assemble(file))).isEqualTo(RESTORED + 2000);
    assertThat(revision(archive.assemble(file, Revision.of(RESTORED + 7)))).isEqualTo(RESTORED + 7);
    assertThatThrownBy(() -> archive.assemble(file, Revision.of(RESTORED + 999)))
        .isInstanceOf(CompactedException.class);
  }

  @ParameterizedTest
  @CsvSource({
    "an empty cluster replaced a restored one, a1, 17592186044420, b1, 4, 1, false",
    "an empty cluster overtook the lost one, a1, 500, b1, 4, 900, false",
    "an empty cluster overtook one without an ID, none, 500, b1, 4, 900, false",
    "a restored copy runs beside the original, a1, 500, b1, 2, 17592186044420, false",
    "the earlier cluster was never used, a1, 1, b1, 4, 900, true",
    "an upgraded cluster got its ID, none, 500, b2, 4, 500, true"
  })
  void assemble_twoClusters_choosesOnlyASuccessor(
      String story,
      String id,
      long revision,
      String nextId,
      long nextHour,
      long nextRevision,
      boolean succeeds)
      throws IOException {
    backup(id, 1, revision);
    backup(id, 3, revision);
    backup(nextId, nextHour, nextRevision);
    backup(nextId, 5, nextRevision);

    if (succeeds) {
      assertThat(archive.assemble(file).header().clusterId()).as(story).contains(nextId);
    } else {
      assertThatThrownBy(() -> archive.assemble(file), story)
          .isInstanceOf(AmbiguousBackupException.class);
    }
  }

  @Test
  void assemble_lostClusterCannotBeRead_doesNotReturnTheEmptyOne() throws IOException {
    backup("a1", 1, 500);
    String lost = target.list().get(0);
    backup("b1", 2, 1);
    BackupTarget denying =
        Proxies.of(
            BackupTarget.class,
            null,
            (method, args) -> {
              if (method.getName().equals("list")) {
                return target.list();
              } else if (args[0].equals(lost)) {
                throw new IOException("Permission denied");
              }
              return target.read((String) args[0]);
            });

    assertThatThrownBy(() -> new BackupArchive(denying, "orders").assemble(file))
        .isInstanceOf(StorageException.class)
        .hasMessageContaining(lost);
  }

  @Test
  void clusters_emptyTarget_isEmpty() {
    assertThat(archive.clusters()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"9000, false", "-9000, false", "9000, true", "-9000, true"})
  void assemble_atTime_skipsTheBackupWithAWrongClock(long error, boolean namesIncrease)
      throws IOException {
    Instant named = Instant.MIN;
    for (int hour = 1; hour <= 6; hour++) {
      Instant created = hour(hour == 3 ? hour + error : hour);
      // Release 0.2.0 named each file after the previous one.
      named = namesIncrease && !created.isAfter(named) ? named.plusMillis(1) : created;
      backup("a1", named, created, 10 * hour);
    }

    for (int hour = 1; hour <= 6; hour++) {
      assertThat(revision(archive.assemble(file, hour(hour))))
          .isEqualTo(hour == 3 ? 20 : 10 * hour);
    }
    assertThat(revision(archive.assemble(file))).isEqualTo(60);
  }

  @Test
  void assemble_atTime_mostBackupsDatedInTheFuture_usesTheOthers() throws IOException {
    for (int hour = 1; hour <= 4; hour++) {
      backup("a1", hour < 4 ? 9_000_000 + hour : hour, 10 * hour);
    }

    assertThat(revision(archive.assemble(file, hour(5)))).isEqualTo(40);
  }
}
