package io.replistore.core.internal.engine.backup;

import io.replistore.api.Revision;
import io.replistore.api.backup.BackupHeader;
import io.replistore.api.backup.BackupOptions;
import io.replistore.api.backup.BackupResult;
import io.replistore.api.backup.BackupSummary;
import io.replistore.api.error.BackupFailedException;
import io.replistore.api.kv.ReadConsistency;
import io.replistore.core.internal.common.duty.Duty;
import io.replistore.core.internal.common.duty.DutyKind;
import io.replistore.core.internal.common.health.DataCheck;
import io.replistore.core.internal.engine.request.LocalReader;
import io.replistore.core.internal.engine.state.ClusterState;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.frontend.BlockingCalls;
import io.replistore.core.internal.store.backup.BackupFile;
import io.replistore.core.internal.store.backup.StoredChanges;
import io.replistore.core.internal.store.backup.StoredState;
import io.replistore.core.internal.store.backup.ThrottledOutput;
import io.replistore.core.internal.store.backup.format.BackupContent;
import io.replistore.core.internal.store.backup.format.BackupHeaders;
import io.replistore.core.internal.store.backup.format.BackupWriter;
import io.replistore.core.internal.store.backup.format.FileHeader;
import io.replistore.core.internal.store.mvcc.StateCopy;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Takes backups of this member's copy of the store. */
public final class BackupCreator {
  private final LocalState state;
  private final LocalReader reader;
  private final ClusterState cluster;
  private final Duration defaultTimeout;

  public BackupCreator(
      LocalState state, LocalReader reader, ClusterState cluster, Duration defaultTimeout) {
    this.state = state;
    this.reader = reader;
    this.cluster = cluster;
    this.defaultTimeout = defaultTimeout;
  }

  public BackupResult write(Path file, BackupOptions options) {
    awaitReady(options);
    try {
      return BackupFile.write(file, out -> copy(out, options));
    } catch (IOException e) {
      throw new BackupFailedException(file.toString(), e);
    }
  }

  public BackupResult write(OutputStream out, BackupOptions options) {
    awaitReady(options);
    try {
      return copy(out, options);
    } catch (IOException e) {
      throw new BackupFailedException("the given stream", e);
    }
  }

  /** Waits until this member has applied every previously acknowledged write. */
  private void awaitReady(BackupOptions options) {
    Duration timeout = options.timeout().orElse(defaultTimeout);
    BlockingCalls.forRead(reader.whenReady(ReadConsistency.LINEARIZABLE, timeout), timeout);
  }

  private BackupResult copy(OutputStream out, BackupOptions options) throws IOException {
    try (StateCopy copy = state.store().copy()) {
      BackupHeader header = header(copy, options.withHistory());
      long readableFrom = header.compactRevision().map(Revision::value).orElse(-1L);
      BackupSummary summary =
          write(
              FileHeader.of(header),
              copy,
              new StoredState(copy, readableFrom, state.memory()),
              out,
              options);
      return new BackupResult(reader.header(copy.meta().revision()), summary);
    }
  }

  /**
   * Writes one incremental backup with the changes after {@code previous}, up to the size limit of
   * a file.
   *
   * @param previous the header of the file that it builds on
   * @throws io.replistore.api.error.CompactedException if some of the changes were compacted
   * @throws NewClusterIdException if {@code previous} is from before the cluster got its ID
   */
  BackupSummary writeChanges(OutputStream out, BackupHeader previous, BackupOptions options)
      throws IOException {
    Revision after = previous.revision();
    awaitReady(options);
    try (StateCopy copy = state.store().copy()) {
      StoredChanges changes = StoredChanges.read(copy, after.value(), state.memory());
      BackupHeader header = BackupHeaders.endingAt(changes.revision(), header(copy, true));
      if (!header.clusterId().equals(previous.clusterId())) {
        throw new NewClusterIdException();
      }
      return write(new FileHeader(header, Optional.of(after)), copy, changes, out, options);
    }
  }

  /** A restore combines only files with the same cluster ID, so a full backup must come first. */
  static final class NewClusterIdException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    NewClusterIdException() {
      super("the cluster has got its ID since the last backup");
    }
  }

  Duty firstBackup() {
    return state.duties().get(DutyKind.FIRST_BACKUP);
  }

  /** The comparison of this member's data with that of the others. */
  DataCheck dataCheck() {
    return state.alarmSources().dataCheck();
  }

  Revision revision() {
    return Revision.of(state.store().revision());
  }

  /** False for a standalone store, which never gets one. */
  boolean awaitsClusterId() {
    return cluster.history(state.members().table().clusterId()) == 0;
  }

  /** The cluster ID in the format of backup headers. */
  Optional<String> clusterId() {
    return BackupHeaders.clusterId(state.members().table().clusterId());
  }

  private BackupHeader header(StateCopy copy, boolean withHistory) {
    return BackupHeaders.of(copy, cluster.name(), state.self(), withHistory, now());
  }

  private BackupSummary write(
      FileHeader fileHeader,
      StateCopy copy,
      BackupContent content,
      OutputStream out,
      BackupOptions options)
      throws IOException {
    OutputStream paced = new ThrottledOutput(out, options.bytesPerSecondMax());
    boolean hasThreads = state.threads().dispatcher().hasThreads();
    try {
      return BackupWriter.write(
          fileHeader, content, () -> state.checkReadable(copy), paced, hasThreads);
    } catch (RuntimeException e) {
      state.store().onFailure(e);
      throw e;
    }
  }

  private Instant now() {
    return Instant.ofEpochMilli(state.ticker().epochMillis());
  }
}
