package io.replistore.core.internal.engine.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.StoreLimits;
import io.replistore.api.backup.BackupSchedule;
import io.replistore.api.backup.BackupStatus;
import io.replistore.api.backup.BackupTarget;
import io.replistore.api.backup.ScheduledBackups;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.cluster.Role;
import io.replistore.core.Backup;
import io.replistore.core.BackupFolder;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.common.threads.StarvedExecutor;
import io.replistore.core.internal.engine.TestState;
import io.replistore.core.internal.engine.state.ClusterState;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.engine.state.StandaloneHost;
import io.replistore.core.internal.recipes.Proxies;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import io.replistore.core.time.ManualTicker;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Scheduled backups. */
class BackupJobTest {
  private static final Duration HOUR = Duration.ofHours(1);

  @TempDir Path directory;
  private final ManualTicker clock = new ManualTicker();
  private final ReplicatedStore store = InMemoryStore.create(o -> o.ticker(clock));
  private FailingFolder target;

  @BeforeEach
  void makeTarget() {
    target = new FailingFolder(new BackupFolder(directory.resolve("new/backups")));
  }

  @AfterEach
  void close() {
    store.close();
  }

  /** A folder that can fail in several ways. */
  private static final class FailingFolder implements BackupTarget {
    final BackupFolder folder;
    boolean isFull;
    boolean rejectsChanges;
    boolean isForgetful;
    boolean failsLate;
    boolean hasMixedThemUp;
    boolean isAway;
    boolean isLocked;

    FailingFolder(BackupFolder folder) {
      this.folder = folder;
    }

    @Override
    public List<String> list() throws IOException {
      if (isAway) {
        throw new IOException("Connection refused");
      }
      return folder.list().stream().sorted().toList();
    }

    @Override
    public void write(String name, Content content) throws IOException {
      if (isFull || (rejectsChanges && name.endsWith(".changes"))) {
        throw new IOException("No space left on device");
      }
      folder.write(name, content);
      if (failsLate) {
        throw new IOException("Input/output error");
      }
    }

    @Override
    public InputStream read(String name) throws IOException {
      if (isForgetful) {
        return new ByteArrayInputStream(new byte[0]);
      }
      return folder.read(hasMixedThemUp ? list().get(0) : name);
    }

    @Override
    public void delete(String name) throws IOException {
      if (isLocked) {
        throw new IOException("Access denied");
      }
      folder.delete(name);
    }
  }

  private ScheduledBackups start() {
    ScheduledBackups backups =
        store.maintenance().scheduleBackups(target, o -> o.keepLast(3).keepDaily(0).keepWeekly(0));
    clock.advance(Duration.ZERO);
    return backups;
  }

  private Set<Alarm> alarms() {
    return store.status().alarms();
  }

  @Test
  void schedule_backsUpAtOnceAndThenEachInterval() throws Exception {
    store.kv().put("a", "0");
    ScheduledBackups backups = start();
    assertThat(target.list()).hasSize(1);

    for (int i = 1; i <= 5; i++) {
      store.kv().put("a", Integer.toString(i));
      clock.advance(HOUR);
    }

    assertThat(target.list())
        .containsExactly(
            "local-19700101T030000.000Z.backup",
            "local-19700101T040000.000Z.backup",
            "local-19700101T050000.000Z.backup");
    Backup third = Backup.open("it", () -> target.read("local-19700101T030000.000Z.backup"));
    assertThat(third.get("a").orElseThrow().valueUtf8()).isEqualTo("3");
    assertThat(backups.status().made()).isEqualTo(6);
    assertThat(store.monitoring().scheduledBackups()).containsExactly(backups.status());
    assertThat(alarms()).isEmpty();

    backups.close();
    clock.advance(HOUR);
    assertThat(target.list()).hasSize(3).contains("local-19700101T050000.000Z.backup");
    assertThat(store.monitoring().scheduledBackups()).isEmpty();
  }

  @Test
  void schedule_afterReopening_continuesFromTheNewest() throws Exception {
    start().close();
    clock.advance(Duration.ofMinutes(40));

    ScheduledBackups again = start();
    assertThat(again.status().made()).isZero();
    assertThat(again.status().newest()).isPresent();

    clock.advance(Duration.ofMinutes(20));
    assertThat(again.status().made()).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void schedule_afterClockThatWasAhead_keepsTheNewest(boolean isAwayAtFirst) throws Exception {
    String ahead = "local-20300101T000000.000Z.backup";
    store.kv().put("a", "old");
    target.write(ahead, out -> store.maintenance().backup(out, o -> o));
    store.kv().put("a", "new");

    target.isAway = isAwayAtFirst;
    store.maintenance().scheduleBackups(target, o -> o.keepLast(1).keepDaily(0).keepWeekly(0));
    clock.advance(Duration.ZERO);
    target.isAway = false;
    clock.advance(HOUR);

    assertThat(target.list()).hasSize(1).doesNotContain(ahead);
    String newest = target.list().get(0);
    assertThat(Backup.open(newest, () -> target.read(newest)).get("a").orElseThrow().valueUtf8())
        .isEqualTo("new");
  }

  @Test
  void schedule_oneBackupDatedInTheFuture_keepsDailyBackupsAndTrueNames() throws Exception {
    try (ReplicatedStore ahead = InMemoryStore.create()) {
      target.write(
          "local-20300101T000000.000Z.backup", out -> ahead.maintenance().backup(out, o -> o));
    }
    store
        .maintenance()
        .scheduleBackups(
            target, o -> o.every(HOUR.multipliedBy(12)).keepLast(1).keepDaily(3).keepWeekly(0));

    for (int i = 0; i < 7; i++) {
      store.kv().put("a", "v" + i);
      clock.advance(HOUR.multipliedBy(12));
    }

    assertThat(target.list())
        .containsExactly(
            "local-19700102T120000.000Z.backup",
            "local-19700103T120000.000Z.backup",
            "local-19700104T120000.000Z.backup");
  }

  @Test
  void schedule_ofAnEmptyStore_keepsTheBackupsOfTheLostOne() throws Exception {
    String lost = "local-19690101T000000.000Z.backup";
    try (ReplicatedStore earlier = InMemoryStore.create()) {
      earlier.kv().put("a", "1");
      target.write(lost, out -> earlier.maintenance().backup(out, o -> o));
    }

    start();
    clock.advance(HOUR.multipliedBy(5));

    assertThat(target.list()).hasSize(4).contains(lost);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void schedule_fullTarget_deletesExpiredBackupsButNotTheLastGoodOne(boolean isNewestDamaged)
      throws Exception {
    ScheduledBackups first = start();
    clock.advance(HOUR.multipliedBy(2));
    first.close();
    List<String> before = target.list();
    if (isNewestDamaged) {
      Path newest = directory.resolve("new/backups").resolve(before.get(2));
      byte[] bytes = Files.readAllBytes(newest);
      Files.write(newest, Arrays.copyOf(bytes, bytes.length - 1));
    }
    target.isFull = true;

    store.maintenance().scheduleBackups(target, o -> o.keepLast(1).keepDaily(0).keepWeekly(0));
    clock.advance(HOUR.multipliedBy(3));

    assertThat(target.list()).isEqualTo(before.subList(isNewestDamaged ? 1 : 2, 3));
    assertThat(alarms()).containsExactly(Alarm.NO_BACKUP);
  }

  @Test
  void schedule_oneUploadHangs_backupsContinue() {
    AtomicBoolean isFirst = new AtomicBoolean(true);
    CompletableFuture<Void> released = new CompletableFuture<>();
    BackupTarget hanging =
        Proxies.of(
            BackupTarget.class,
            null,
            (method, args) -> {
              if (method.getName().equals("write") && isFirst.getAndSet(false)) {
                released.join();
              }
              return method.invoke(target.folder, args);
            });
    try (ReplicatedStore threaded = InMemoryStore.create()) {
      ScheduledBackups backups =
          threaded.maintenance().scheduleBackups(hanging, o -> o.every(Duration.ofSeconds(1)));

      await().until(() -> backups.status().made() > 0);

      assertThat(backups.status().failed()).isPositive();
      released.complete(null);
    }
  }

  @Test
  void schedule_whenTheTargetFails_raisesTheAlarmAndRetries() throws Exception {
    ScheduledBackups backups = start();
    List<String> good = target.list();
    target.isFull = true;
    clock.advance(HOUR);

    BackupStatus failed = backups.status();
    assertThat(failed.lastFailure()).contains("No space left on device");
    assertThat(alarms()).containsExactly(Alarm.NO_BACKUP);
    assertThat(store.cluster().health().members().get(0).report().orElseThrow().alarms())
        .containsExactly(Alarm.NO_BACKUP);
    assertThat(target.list()).isEqualTo(good);
    clock.advance(HOUR.multipliedBy(2));
    assertThat(backups.status().isLate()).isTrue();

    target.isFull = false;
    clock.advance(Duration.ofMinutes(16));
    assertThat(backups.status().lastFailure()).isEmpty();
    assertThat(backups.status().isLate()).isFalse();
    assertThat(alarms()).isEmpty();
  }

  @Test
  void schedule_whenOldBackupsCannotBeDeleted_takesNoExtraBackups() throws Exception {
    target.isLocked = true;
    ScheduledBackups backups = start();
    clock.advance(HOUR.multipliedBy(5));

    assertThat(backups.status().made()).isEqualTo(6);
    assertThat(alarms()).isEmpty();

    target.isLocked = false;
    clock.advance(HOUR);
    assertThat(target.list()).hasSize(3);
  }

  @Test
  void schedule_withChangesWhenTheTargetFails_waitsBetweenAttempts() {
    target.isFull = true;
    ScheduledBackups backups =
        store.maintenance().scheduleBackups(target, o -> o.incrementalEvery(Duration.ofMinutes(1)));

    clock.advance(HOUR);

    assertThat(backups.status().failed()).isBetween(4L, 5L);
  }

  @Test
  void schedule_whenBackupFailsVerification_keepsTheOlderOnes() throws Exception {
    start();
    clock.advance(HOUR.multipliedBy(2));
    List<String> good = target.list();
    target.isForgetful = true;

    clock.advance(HOUR.multipliedBy(3));

    assertThat(good).hasSize(3);
    assertThat(target.list()).isEqualTo(good);
    assertThat(alarms()).containsExactly(Alarm.NO_BACKUP);

    target.isLocked = true;
    clock.advance(HOUR);
    assertThat(lastFailure()).contains("is truncated");
  }

  /** A search for the newest backup would otherwise treat it as valid. */
  @Test
  void schedule_whenTheWrittenFileIsInvalid_deletesIt() throws Exception {
    start();
    List<String> good = target.list();

    target.failsLate = true;
    clock.advance(HOUR);
    assertThat(target.list()).isEqualTo(good);
    assertThat(lastFailure()).contains("Input/output error");

    target.failsLate = false;
    target.hasMixedThemUp = true;
    store.kv().put("k", "v");
    clock.advance(HOUR);
    assertThat(target.list()).isEqualTo(good);
    assertThat(lastFailure()).contains("differs from the one written");
  }

  private String lastFailure() {
    return store.monitoring().scheduledBackups().get(0).lastFailure().orElseThrow();
  }

  @Test
  void schedule_whenChangesCannotBeSaved_stillTakesFullBackups() {
    target.rejectsChanges = true;
    ScheduledBackups backups =
        store
            .maintenance()
            .scheduleBackups(target, o -> o.every(HOUR).incrementalEvery(Duration.ofMinutes(1)));
    clock.advance(Duration.ZERO);
    store.kv().put("k", "v");

    clock.advance(HOUR.multipliedBy(2));

    assertThat(backups.status().made()).isEqualTo(3);
    clock.advance(Duration.ofMinutes(1));
    assertThat(alarms()).containsExactly(Alarm.NO_BACKUP);

    target.rejectsChanges = false;
    clock.advance(Duration.ofMinutes(1));
    assertThat(alarms()).isEmpty();
  }

  /** Otherwise the damage would go unnoticed until a restore. */
  @Test
  void schedule_whenChangesFailVerification_savesThemAgain() throws Exception {
    store
        .maintenance()
        .scheduleBackups(target, o -> o.every(HOUR).incrementalEvery(Duration.ofMinutes(1)));
    clock.advance(Duration.ofMinutes(2));
    List<String> good = target.list();
    target.isForgetful = true;

    store.kv().put("k", "v");
    clock.advance(Duration.ofMinutes(2));

    assertThat(target.list()).isEqualTo(good);
    assertThat(alarms()).containsExactly(Alarm.NO_BACKUP);

    target.isForgetful = false;
    clock.advance(HOUR);
    assertThat(target.list()).hasSizeGreaterThan(good.size());
    assertThat(alarms()).isEmpty();
  }

  /** Otherwise backups would stop silently. */
  @Test
  void check_threadCreationFails_checksAgain() {
    StarvedExecutor executor = new StarvedExecutor();
    List<String> checks = new ArrayList<>();
    ClusterState follower =
        Proxies.of(
            ClusterState.class,
            null,
            (method, args) -> {
              checks.add(method.getName());
              return Role.FOLLOWER;
            });
    LocalState state =
        TestState.open(new InMemoryStorage(), clock, StoreLimits.DEFAULT, new StandaloneHost() {});
    BackupJob job =
        new BackupJob(
            new BackupCreator(state, null, follower, HOUR),
            follower,
            clock,
            target,
            BackupSchedule.DEFAULT,
            executor,
            () -> {});
    executor.failNext(1);
    job.start();
    assertThatCode(() -> clock.advance(Duration.ZERO)).doesNotThrowAnyException();
    assertThat(checks).isEmpty();

    clock.advance(HOUR);

    assertThat(checks).contains("role");
    assertThat(job.status().isLate()).isFalse();
    job.close();
    state.close();
  }

  @Test
  void schedule_toTargetThatBlocks_doesNotKeepTheStoreFromClosing() {
    CountDownLatch begun = new CountDownLatch(1);
    BackupTarget blocking =
        new BackupTarget() {
          @Override
          public List<String> list() {
            return List.of();
          }

          @Override
          public void write(String name, Content content) throws IOException {
            begun.countDown();
            try {
              new CountDownLatch(1).await();
            } catch (InterruptedException e) {
              throw new IOException(e);
            }
          }

          @Override
          public InputStream read(String name) {
            return InputStream.nullInputStream();
          }

          @Override
          public void delete(String name) {}
        };
    try (ReplicatedStore threaded = InMemoryStore.create()) {
      threaded.maintenance().scheduleBackups(blocking, o -> o);
      await().until(() -> begun.getCount() == 0);
    }
    await()
        .until(() ->
            Thread.getAllStackTraces().keySet().stream()
                .noneMatch(thread -> thread.getName().startsWith("replistore-scheduled-backup")));
  }
}
