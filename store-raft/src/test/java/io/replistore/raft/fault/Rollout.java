package io.replistore.raft.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.error.StoreException;
import io.replistore.core.BackupArchive;
import io.replistore.core.BackupFolder;
import io.replistore.core.StuckTestGuard;
import io.replistore.raft.upgrade.Application;
import io.replistore.raft.upgrade.Application.Step;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Changes the release of a cluster under load, one member at a time. */
final class Rollout {
  /** Well over the 10 s after which a cluster without a rollback window raises its format. */
  private static final Duration BEFORE_ROLLBACK = Duration.ofSeconds(25);

  private final FaultRun run;
  private final ProcessCluster cluster;
  private final Path directory;
  private final List<String> members;
  private Path backups;
  private int turn;

  Rollout(FaultRun run, ProcessCluster cluster, Path directory) {
    this.run = run;
    this.cluster = cluster;
    this.directory = directory;
    members = cluster.names();
    backups = directory;
  }

  /** Upgrades, rolls back and upgrades again, while each member runs the {@link Application}. */
  void upBackAndUp() {
    switchAll();
    long rollback = run.recorder().now() + BEFORE_ROLLBACK.toNanos();
    while (run.recorder().now() < rollback) {
      run.awaitProgress();
    }
    switchAll();
    switchAll();
  }

  private void switchAll() {
    StuckTestGuard.onProgress("the rollout of turn " + turn);
    run.withoutCompaction(this::backUp);
    int turnOfBackups = turn;
    for (int i = 0; i < members.size(); i++) {
      String member = members.get(i);
      String holder = members.get((i + 1) % members.size());
      request(holder, Step.HOLD);
      switchRelease(member);
      request(member, Step.CONTEND);
      request(holder, Step.RELEASE);

      advance(member);
      transferLeadershipAfter(member);
      advance(holder);
    }
    cluster.member(members.get(0)).run(Step.RESTORE, turnOfBackups, backups);
  }

  private void switchRelease(String member) {
    run.inject(
        cluster,
        new Fault("switch the release of " + member, random -> cluster.switchRelease(member)));
  }

  /**
   * Each release leads a majority of the other one, and the last member is killed as the leader.
   */
  private void transferLeadershipAfter(String switched) {
    String leader = switched.equals(members.get(0)) ? switched : members.get(members.size() - 1);
    run.inject(
        cluster, new Fault("transfer leadership to " + leader, random -> cluster.lead(leader)));
  }

  /** Leaves a full backup with one turn, and incremental backups with the next. */
  private void backUp() {
    backups = directory.resolve("backups-" + turn);
    String writer = members.get(0);
    advance(writer);
    members.forEach(member -> request(member, Step.SCHEDULE_BACKUPS));
    awaitBackupOf(writer);
    advance(writer);
    awaitBackupOf(writer);
    members.forEach(member -> request(member, Step.RELEASE));
    assertThat(backups).isDirectoryContaining("glob:**.changes");
  }

  private void awaitBackupOf(String member) {
    long revision = cluster.member(member).revision();
    BackupArchive archive = new BackupArchive(new BackupFolder(backups), FaultDriver.CLUSTER);
    await("a backup of revision " + revision)
        .pollInterval(Duration.ofMillis(250))
        .ignoreExceptionsInstanceOf(StoreException.class)
        .until(() -> archive.assemble(directory.resolve("newest")).revision().value() >= revision);
  }

  private void advance(String member) {
    request(member, Step.ADVANCE);
    turn++;
  }

  /** A step is not retried, and the load compacts so often that a recipe would ask for that. */
  private void request(String member, Step step) {
    run.withoutCompaction(() -> cluster.member(member).run(step, turn, backups));
  }
}
