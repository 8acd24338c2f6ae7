package io.replistore.core.internal.engine.backup;

import io.replistore.api.backup.BackupSchedule;
import io.replistore.api.backup.BackupStatus;
import io.replistore.api.backup.BackupTarget;
import io.replistore.api.backup.ScheduledBackups;
import io.replistore.api.cluster.Alarm;
import io.replistore.core.internal.common.threads.DaemonThreads;
import io.replistore.core.internal.engine.state.ClusterState;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.store.backup.TimedTarget;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;

/** The scheduled backups of a member. */
public final class BackupJobs implements AutoCloseable {
  /** Each call that is stalled and ignores interrupts occupies one thread until it returns. */
  private static final int TARGET_THREADS = 8;

  private final LocalState state;
  private final BackupCreator creator;
  private final ClusterState cluster;
  private final List<BackupJob> jobs = new CopyOnWriteArrayList<>();
  private volatile boolean isClosed;

  public BackupJobs(LocalState state, BackupCreator creator, ClusterState cluster) {
    this.state = state;
    this.creator = creator;
    this.cluster = cluster;
    state
        .alarmSources()
        .raiseWhen(Alarm.NO_BACKUP, () -> jobs.stream().anyMatch(BackupJob::needsAttention));
    state
        .alarmSources()
        .reportPredecessor(
            () -> jobs.stream().flatMap(job -> job.predecessor().stream()).findFirst());
  }

  public ScheduledBackups start(BackupTarget target, BackupSchedule schedule) {
    state.serving().checkNotStopped();
    BackupJob job =
        state.threads().dispatcher().hasThreads()
            ? withThread(target, schedule)
            : withoutThread(target, schedule);
    jobs.add(job);
    job.start();
    if (isClosed) {
      job.close();
    }
    return job;
  }

  /** A target may block indefinitely, so each job has its own threads. */
  private BackupJob withThread(BackupTarget target, BackupSchedule schedule) {
    ExecutorService pool = DaemonThreads.pool("replistore-scheduled-backup", 1);
    ExecutorService calls = DaemonThreads.pool("replistore-scheduled-backup-io", TARGET_THREADS);
    return new BackupJob(
        creator,
        cluster,
        state.ticker(),
        new TimedTarget(target, calls, TimedTarget.timeoutFor(schedule.every())),
        schedule,
        pool,
        () -> {
          jobs.removeIf(BackupJob::isClosed);
          pool.shutdownNow();
          DaemonThreads.close(pool);
          calls.shutdownNow();
          DaemonThreads.close(calls);
        });
  }

  private BackupJob withoutThread(BackupTarget target, BackupSchedule schedule) {
    return new BackupJob(
        creator,
        cluster,
        state.ticker(),
        target,
        schedule,
        state.threads().dispatcher(),
        () -> jobs.removeIf(BackupJob::isClosed));
  }

  public List<BackupStatus> status() {
    return jobs.stream().map(BackupJob::status).toList();
  }

  public List<BackupTarget> targets() {
    return jobs.stream().map(BackupJob::target).toList();
  }

  /** Stops all jobs. */
  @Override
  public void close() {
    isClosed = true;
    jobs.forEach(BackupJob::close);
  }
}
