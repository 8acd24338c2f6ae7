package io.replistore.core.internal.engine;

import io.replistore.api.Revision;
import io.replistore.api.backup.BackupOptions;
import io.replistore.api.backup.BackupResult;
import io.replistore.api.backup.BackupSchedule;
import io.replistore.api.backup.BackupTarget;
import io.replistore.api.backup.ScheduledBackups;
import io.replistore.api.maintenance.Maintenance;
import io.replistore.api.maintenance.StoreHash;
import io.replistore.core.internal.engine.backup.BackupCreator;
import io.replistore.core.internal.engine.backup.BackupJobs;
import io.replistore.core.internal.engine.request.LocalReader;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.store.codec.StoreMeta;
import io.replistore.core.internal.store.mvcc.StateCopy;
import io.replistore.core.internal.store.mvcc.StoreHasher;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.UnaryOperator;

/** The maintenance operations of this member. */
final class EngineMaintenance implements Maintenance {
  private final LocalState state;
  private final LocalReader reader;
  private final BackupCreator creator;
  private final BackupJobs jobs;

  EngineMaintenance(LocalState state, LocalReader reader, BackupCreator creator, BackupJobs jobs) {
    this.state = state;
    this.reader = reader;
    this.creator = creator;
    this.jobs = jobs;
  }

  @Override
  public ScheduledBackups scheduleBackups(
      BackupTarget target, UnaryOperator<BackupSchedule> schedule) {
    return jobs.start(
        Objects.requireNonNull(target, "target"), schedule.apply(BackupSchedule.DEFAULT));
  }

  @Override
  public BackupResult backup(Path file, UnaryOperator<BackupOptions> options) {
    return creator.write(file, options.apply(BackupOptions.DEFAULT));
  }

  @Override
  public BackupResult backup(OutputStream out, UnaryOperator<BackupOptions> options) {
    return creator.write(Objects.requireNonNull(out, "out"), options.apply(BackupOptions.DEFAULT));
  }

  @Override
  public StoreHash hash(Revision revision) {
    state.serving().check();
    try (StateCopy copy = state.store().copy()) {
      return hash(copy, revision);
    } catch (RuntimeException e) {
      state.store().onFailure(e);
      throw e;
    }
  }

  private StoreHash hash(StateCopy copy, Revision revision) {
    long hash = StoreHasher.hash(copy, revision.value(), () -> state.checkReadable(copy));
    StoreMeta meta = copy.meta();
    return new StoreHash(reader.header(meta.revision()), revision, meta.lastCompaction(), hash);
  }
}
