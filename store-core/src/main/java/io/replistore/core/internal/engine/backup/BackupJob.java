package io.replistore.core.internal.engine.backup;

import io.replistore.api.backup.BackupSchedule;
import io.replistore.api.backup.BackupStatus;
import io.replistore.api.backup.BackupSummary;
import io.replistore.api.backup.BackupTarget;
import io.replistore.api.backup.ScheduledBackups;
import io.replistore.api.cluster.Role;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.duty.Duty;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.threads.Tasks;
import io.replistore.core.internal.engine.state.ClusterState;
import io.replistore.core.internal.store.backup.ArchiveFile;
import io.replistore.core.internal.store.backup.BackupName;
import io.replistore.core.internal.store.backup.CheckedFiles;
import io.replistore.core.time.Ticker;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Takes backups on a schedule while this member is the leader. A new leader reads the time of the
 * last backup from the target, so no state needs to be replicated.
 */
final class BackupJob implements ScheduledBackups {
  private static final Log log = Slf4jLog.of(BackupJob.class);

  /** The longest interval between checks of whether a backup is due and this member leads. */
  private static final Duration CHECK_INTERVAL_MAX = Duration.ofMinutes(1);

  private static final int CHECKS_PER_BACKUP = 10;

  /** The longest retry delay after a failure. */
  private static final Duration RETRY_MAX = Duration.ofMinutes(15);

  private static final int RETRIES_PER_BACKUP = 4;

  /** A corruption check starts this long before a backup; at most a quarter of the schedule. */
  private static final Duration CHECK_LEAD_MAX = Duration.ofMinutes(15);

  /**
   * How long a backup that is due waits for a check; also at most a quarter of the schedule. Short,
   * because each new leader begins this wait again.
   */
  private static final Duration CHECK_WAIT_MAX = Duration.ofSeconds(10);

  /** Lets the task that requested the check finish before the next one starts. */
  private static final Duration WAKE_DELAY = Duration.ofMillis(10);

  /** A cluster gets its ID within moments of its first election. */
  private static final Duration ID_POLL_INTERVAL = Duration.ofMillis(100);

  private final BackupCreator creator;
  private final ClusterState cluster;
  private final Ticker ticker;
  private final BackupTarget target;
  private final BackupSchedule schedule;
  private final Duration interval;
  private final Executor executor;
  private final Runnable whenClosed;
  private final AtomicBoolean isRunning = new AtomicBoolean();

  /** Written by the running task. */
  private volatile BackupProgress progress = BackupProgress.NONE;

  // Confined to the running task, down to "hasFailed".
  private final IncrementalBackupJob changes;
  private final ClusterBackupFilter ownFiles;

  /** Whether the last attempt at a full backup failed. */
  private boolean hasFailed;

  /** The corruption check that the next full backup waits for; null if none is due. */
  private @Nullable CompletableFuture<Void> check;

  private boolean hasCheckedAhead;
  private long checkDeadlineNanos;
  private volatile Ticker.@Nullable Timer next;
  private volatile boolean isClosed;

  /**
   * Does nothing until {@link #start} is called.
   *
   * @param executor runs the blocking work
   * @param whenClosed shuts the executor down
   */
  BackupJob(
      BackupCreator creator,
      ClusterState cluster,
      Ticker ticker,
      BackupTarget target,
      BackupSchedule schedule,
      Executor executor,
      Runnable whenClosed) {
    this.creator = creator;
    this.cluster = cluster;
    this.ticker = ticker;
    this.target = target;
    this.schedule = schedule;
    this.executor = executor;
    this.whenClosed = whenClosed;
    this.ownFiles = new ClusterBackupFilter(target, creator, cluster);
    this.changes =
        new IncrementalBackupJob(creator, ticker, target, schedule, () -> newName(false));
    this.interval =
        Stream.of(
                schedule.every().dividedBy(CHECKS_PER_BACKUP).plusNanos(1),
                schedule.incrementalEvery().orElse(CHECK_INTERVAL_MAX),
                CHECK_INTERVAL_MAX)
            .min(Comparator.naturalOrder())
            .orElseThrow();
  }

  /** Starts the periodic check. */
  void start() {
    scheduleCheck(Duration.ZERO);
    // No member leads at its first check, and with frequent restarts, none lives until its second.
    for (long seconds = 1; seconds < interval.toSeconds(); seconds *= 2) {
      ticker.schedule(Duration.ofSeconds(seconds), this::checkEarly);
    }
  }

  private void checkEarly() {
    if (!isClosed) {
      if (!progress.isInCharge()) {
        wake();
      }
      reportFirstBackup();
    }
  }

  /** Until the target has a backup, nothing in it shows a new leader how long one has been due. */
  private void reportFirstBackup() {
    BackupProgress now = progress;
    Duty duty = creator.firstBackup();
    if (now.newest().isPresent()) {
      duty.onIdle();
    } else if (now.isInCharge()) {
      duty.setInterval(schedule.every());
      now.lastFailure().ifPresent(duty::setReason);
      duty.onDue();
    } else {
      duty.onPaused();
    }
  }

  private void scheduleCheck(Duration delay) {
    next = ticker.schedule(delay, this::check);
    if (isClosed) {
      cancelCheck();
    }
  }

  private void cancelCheck() {
    Ticker.Timer timer = next;
    if (timer != null) {
      timer.cancel();
    }
  }

  /** Runs on the ticker thread, so it must not block. */
  private void check() {
    wake();
    scheduleCheck(interval);
    reportFirstBackup();
  }

  private void wake() {
    if (!isClosed && isRunning.compareAndSet(false, true)) {
      Tasks.executeOrRetry(executor, ticker, this::run, () -> {}); // rejected only after close()
    }
  }

  private void run() {
    try {
      if (cluster.role() != Role.LEADER) {
        progress = progress.notInCharge();
        check = null;
        return;
      }
      if (!progress.isInCharge()) {
        becomeResponsible();
      }
      if (creator.awaitsClusterId()) {
        // A backup without the ID would look like one of another cluster, and block a restore.
        ticker.schedule(ID_POLL_INTERVAL, this::wake);
        return;
      }
      if (creator.dataCheck().isDisputed()) {
        // Retention would replace the last backups that are known to be correct.
        check = null;
        if (isDue() || !hasFailed) {
          onFailure(new UnavailableException("members hold different data (alarm CORRUPT)"));
        }
        return;
      }
      ownFiles.recheckPredecessor();
      boolean isNeeded = keepChanges();
      if (check != null || isDue() || (isNeeded && !hasFailed)) {
        backUpAfterCheck();
      } else {
        prepareBackup();
      }
    } catch (IOException | RuntimeException | Error e) {
      onFailure(e);
      freeSpace();
    } finally {
      isRunning.set(false);
    }
  }

  /**
   * Takes an incremental backup if one is due, and returns whether a full backup is needed instead.
   * A failure neither postpones nor triggers a full backup.
   */
  private boolean keepChanges() {
    try {
      boolean isChange = changes.isDue() && !hasFailed;
      boolean isNeeded = changes.run();
      if (isChange) {
        progress = progress.recovered(); // any recorded failure was an incremental backup's
      }
      return isNeeded;
    } catch (IOException | RuntimeException | Error e) {
      recordFailure(e, progress.dueNanos());
      freeSpace();
      return false;
    }
  }

  /** Gives the check of a large store its time before the backup is due, instead of afterwards. */
  private void prepareBackup() {
    long leftNanos = progress.dueNanos() - ticker.nanos();
    if (!hasCheckedAhead && leftNanos <= atMostAQuarter(CHECK_LEAD_MAX)) {
      hasCheckedAhead = true;
      var _ = creator.dataCheck().compare();
    }
    if (leftNanos < interval.toNanos()) {
      ticker.schedule(Duration.ofNanos(Math.max(0, leftNanos)), this::wake);
    }
  }

  private long atMostAQuarter(Duration limit) {
    return Math.min(limit.toNanos(), schedule.every().toNanos() / 4);
  }

  /**
   * Requests a corruption check, and takes the backup once the wait for it is over. A member that
   * differs from the majority stops when the check ends. Incremental backups continue meanwhile.
   */
  private void backUpAfterCheck() throws IOException {
    if (check == null) {
      check = creator.dataCheck().compare();
      long waitNanos = atMostAQuarter(CHECK_WAIT_MAX);
      checkDeadlineNanos = ticker.nanos() + waitNanos;
      if (!check.isDone()) {
        var _ = check.thenRun(() -> ticker.schedule(WAKE_DELAY, this::wake));
        ticker.schedule(Duration.ofNanos(waitNanos), this::wake);
      }
    }
    boolean isChecked = check.isDone();
    if (!isChecked && ticker.nanos() - checkDeadlineNanos < 0 && !status().isLate()) {
      return;
    }
    check = null;
    if (creator.dataCheck().isDisputed()) {
      return;
    }
    if (isChecked) {
      deleteOld(createBackup());
    } else {
      // The data may still prove wrong, so this backup replaces no older one until the next is due.
      freeSpace();
      createBackup();
    }
    hasFailed = false;
    hasCheckedAhead = false;
  }

  private boolean isDue() {
    return ticker.nanos() - progress.dueNanos() >= 0;
  }

  private void becomeResponsible() throws IOException {
    hasFailed = false;
    hasCheckedAhead = false;
    long now = ticker.nanos();
    progress = progress.inCharge(now, Optional.empty(), Duration.ZERO, schedule.every());
    List<ArchiveFile> files = ownFiles.list();
    changes.resumeAfter(files);
    Optional<Instant> newest =
        files.stream().filter(ArchiveFile::isFull).findFirst().map(ArchiveFile::time);
    Duration age = newest.map(this::age).orElse(Duration.ZERO);
    progress = progress.inCharge(now, newest, age, schedule.every());
  }

  /**
   * The age of a backup, capped once it is late. A backup dated far in the future counts as due;
   * otherwise every new leader would postpone the next one.
   */
  private Duration age(Instant begun) {
    Duration longest = schedule.every().multipliedBy(begun.isAfter(time()) ? 1 : 3);
    Duration age = Duration.between(begun, time()).abs();
    return age.compareTo(longest) < 0 ? age : longest;
  }

  private Instant time() {
    return Instant.ofEpochMilli(ticker.epochMillis());
  }

  private BackupName newName(boolean isWhole) {
    return ownFiles.newName(time(), isWhole);
  }

  private BackupName createBackup() throws IOException {
    long begun = ticker.nanos();
    ownFiles.listNames(); // Listing may have failed when this member became leader.
    BackupName name = newName(true);
    BackupSummary made =
        CheckedFiles.write(
            target, name.text(), out -> creator.write(out, schedule.options()).summary());
    progress = progress.succeeded(begun, name.time(), schedule.every());
    changes.onBackup(made.header());
    ownFiles.onCreated(name);
    log.info("backup completed name={} revision={}", name.text(), made.revision());
    return name;
  }

  /** A failure here does not affect the new backup; deletion is retried after the next one. */
  private void deleteOld(BackupName made) {
    try {
      ownFiles.deleteExpired(schedule, made);
    } catch (IOException | RuntimeException e) {
      if (!isClosed) {
        log.warn("cannot delete old backups cluster={}", cluster.name(), e);
      }
    }
  }

  /**
   * Also runs after any failure, because targets have no common way to report that they are full.
   */
  private void freeSpace() {
    try {
      if (!isClosed) {
        ownFiles.deleteExpired(schedule);
      }
    } catch (IOException | RuntimeException | Error e) {
      log.warn("cannot delete old backups cluster={}", cluster.name(), e);
    }
  }

  /** Delays the next attempt, even if incremental backups are blocked until it succeeds. */
  private void onFailure(Throwable cause) {
    hasFailed = true;
    Duration retry = schedule.every().dividedBy(RETRIES_PER_BACKUP);
    retry = retry.compareTo(RETRY_MAX) < 0 ? retry : RETRY_MAX;
    recordFailure(cause, ticker.nanos() + retry.toNanos());
  }

  private void recordFailure(Throwable cause, long dueNanos) {
    if (!isClosed) {
      progress = progress.failed(StoreException.describe(cause), dueNanos);
      log.warn("scheduled backup failed; will retry cluster={}", cluster.name(), cause);
    }
  }

  @Override
  public BackupStatus status() {
    return progress.status(ticker.nanos(), schedule.every(), creator.firstBackup().isOverdue());
  }

  BackupTarget target() {
    return target;
  }

  boolean isClosed() {
    return isClosed;
  }

  /** Describes backups of an earlier cluster that were not restored. Only the leader checks. */
  Optional<String> predecessor() {
    return ownFiles.predecessor().filter(found -> progress.isInCharge()).map(Predecessor::describe);
  }

  /** Whether the job needs an operator's attention. */
  boolean needsAttention() {
    BackupStatus status = status();
    return status.isLate() || (status.isInCharge() && status.lastFailure().isPresent());
  }

  @Override
  public void close() {
    if (!isClosed) {
      isClosed = true;
      cancelCheck();
      whenClosed.run();
    }
  }
}
