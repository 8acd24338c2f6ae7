package io.replistore.raft.internal.control.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.BackupFolder;
import io.replistore.core.time.ManualTicker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OwnBackupsTest {
  private static final String BACKUP = "orders-20270101T000000.000Z.backup";

  private final ExecutorService thread = Executors.newSingleThreadExecutor();
  private final ManualTicker ticker = new ManualTicker();
  private Path folder;
  private OwnBackups backups;

  @BeforeEach
  void create(@TempDir Path root) {
    folder = root.resolve("backups");
    BackupFolder target = new BackupFolder(folder);
    backups = new OwnBackups("orders", () -> List.of(target), thread, ticker);
  }

  @AfterEach
  void close() {
    thread.close();
  }

  private Optional<String> obstacle() {
    ticker.advance(OwnBackups.RETRY);
    return backups.obstacle(Duration.ofMinutes(1));
  }

  private Path add(String name) throws IOException {
    return Files.createFile(Files.createDirectories(folder).resolve(name));
  }

  @Test
  void firstDeployment_hasNoFolderYet_isNoObstacle() {
    assertThat(obstacle()).isEmpty();
  }

  @Test
  void filesOfOtherClusters_areNoObstacle() throws IOException {
    add("staging-" + BACKUP);
    add("orders-eu-20270101T000000.000Z.backup");
    add("notes.txt");

    assertThat(obstacle()).isEmpty();
  }

  @Test
  void ownBackup_isAnObstacle_untilItIsMovedAway() throws IOException {
    Path backup = add(BACKUP);
    assertThat(obstacle()).get().asString().contains(BACKUP, "restore-from", "move");

    Files.delete(backup);
    assertThat(obstacle()).isEmpty();
  }

  @Test
  void unreadableTarget_isAnObstacle_untilItCanBeListed() throws IOException {
    Files.createFile(folder);
    assertThat(obstacle()).get().asString().contains("cannot list", folder.toString());

    Files.delete(folder);
    assertThat(obstacle()).isEmpty();
  }

  @Test
  void slowTarget_isAnObstacle_andBlocksNoCaller() {
    Semaphore responds = new Semaphore(0);
    thread.execute(responds::acquireUninterruptibly);

    Optional<String> meanwhile = backups.obstacle(Duration.ZERO);
    responds.release();

    assertThat(meanwhile).get().asString().contains("is listing");
    assertThat(obstacle()).isEmpty();
  }

  @Test
  void hangingTarget_isListedAgain() {
    Semaphore responds = new Semaphore(0);
    thread.execute(responds::acquireUninterruptibly);

    var _ = backups.obstacle(Duration.ZERO);
    ticker.advance(Duration.ofMinutes(1));
    Optional<String> overdue = backups.obstacle(Duration.ZERO);
    responds.release();

    assertThat(overdue).get().asString().contains("cannot list", "60 s");
    assertThat(obstacle()).isEmpty();
  }

  /** The new cluster's first backup must not stop a member that the others have counted on. */
  @Test
  void emptyTarget_isListedAgainOnlyAfterAReset() throws IOException {
    assertThat(obstacle()).isEmpty();
    add(BACKUP);
    assertThat(obstacle()).isEmpty();

    backups.reset();
    assertThat(obstacle()).isPresent();
  }
}
