package io.replistore.raft.internal.data.snapshot;

import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.threads.Tasks;
import io.replistore.core.internal.store.apply.StateMachine;
import io.replistore.raft.internal.data.snapshot.SnapshotCounts.Step;
import io.replistore.raft.internal.io.jraft.AppliedEntry;
import io.replistore.raft.shaded.alipay.sofa.jraft.Closure;
import io.replistore.raft.shaded.alipay.sofa.jraft.Status;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import io.replistore.raft.shaded.alipay.sofa.jraft.error.RaftError;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import java.io.IOException;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Saves the state machine as a snapshot, and loads it from one. Runs on the apply thread of the
 * member, except that another thread computes the checksums when a snapshot is saved.
 *
 * @param onFailure gets the description and cause of a failure after which this member must stop
 * @param beforeLoad gets a snapshot's last index before the snapshot replaces the data
 */
public record SnapshotTransfers(
    StateMachine machine,
    SnapshotReads reads,
    SnapshotCounts counts,
    BiConsumer<String, @Nullable Throwable> onFailure,
    LongConsumer beforeLoad) {
  private static final Log log = Slf4jLog.of(SnapshotTransfers.class);

  /** Saves a snapshot, and calls {@code done} when it is complete or has failed. */
  public void save(SnapshotWriter writer, Closure done) {
    try {
      SnapshotMeta meta = writer.getCurrentMeta();
      counts.onSaving(meta.getLastIncludedIndex());
      counts.at(Step.SAVE);
      skipTo(meta);
      machine.saveSnapshot(SnapshotFiles.directory(writer));
      counts.at(Step.COPIED);
      // After the snapshot, older entries are removed from the log. So their effects must be
      // durable in the data of this member.
      machine.flush();
      counts.at(Step.FLUSHED);
    } catch (RuntimeException | Error e) {
      done.run(new Status(RaftError.EIO, "cannot save a snapshot"));
      onFailure.accept("cannot save a snapshot", e);
      return;
    }
    Tasks.executeOrRun(reads.executor(), () -> finishSave(writer, done));
  }

  private void finishSave(SnapshotWriter writer, Closure done) {
    Status status = new Status(RaftError.EIO, "cannot read the files of a snapshot");
    try {
      if (reads.complete(() -> list(writer))) {
        counts.at(Step.LISTED);
        status = Status.OK();
      } else {
        status = new Status(RaftError.ESHUTDOWN, "the member is closing");
      }
    } catch (IOException | StoreException e) {
      onFailure.accept("cannot read the files of a snapshot", e);
    } finally {
      // The closure must always be called, otherwise the node could neither take another snapshot
      // nor be closed.
      done.run(status);
      counts.at(Step.REPORTED);
    }
  }

  private void list(SnapshotWriter writer) throws IOException {
    // The order matters: a file corrupted between the two steps must not get a matching checksum.
    SnapshotFiles.addAll(writer);
    machine.verifySnapshot(SnapshotFiles.directory(writer));
  }

  /**
   * Loads a snapshot unless the data is already newer. Returns false if loading failed, or was
   * aborted because the member is closing; the next start then loads it.
   */
  public boolean load(SnapshotReader reader) {
    boolean isInstalled = counts.hasStarted();
    try {
      return loadOpen(reader);
    } finally {
      if (isInstalled) {
        // jraft only closes the snapshot that it loads at startup. Without this call, the files of
        // this one would stay until the node is closed.
        close(reader);
      }
    }
  }

  private static void close(SnapshotReader reader) {
    try {
      reader.close();
    } catch (IOException e) {
      log.warn("cannot close a loaded snapshot path={}", reader.getPath(), e);
    }
  }

  private boolean loadOpen(SnapshotReader reader) {
    SnapshotMeta meta = reader.load();
    if (meta == null) {
      onFailure.accept(
          "cannot load a snapshot", new CorruptionException("snapshot metadata is missing"));
      return false;
    }
    try {
      SnapshotFiles.verifyMeta(reader, meta);
      if (machine.appliedIndex() >= meta.getLastIncludedIndex()) {
        new AppliedEntry(machine.appliedIndex(), machine.appliedTerm())
            .requireSameLog(
                "the snapshot", meta.getLastIncludedIndex(), meta.getLastIncludedTerm());
        return true;
      }
      counts.at(Step.VERIFY);
      if (!reads.verify(reader)) {
        return false;
      }
      beforeLoad.accept(meta.getLastIncludedIndex());
      counts.at(Step.RESTORE);
      machine.loadSnapshot(SnapshotFiles.directory(reader));
      skipTo(meta);
      counts.at(Step.RESTORED);
      counts.onLoaded(meta.getLastIncludedIndex());
      return true;
    } catch (IOException | RuntimeException | Error e) {
      onFailure.accept("cannot load a snapshot", e);
      return false;
    }
  }

  /**
   * Moves the applied index to the end of the snapshot, whose last entries may belong to Raft
   * itself.
   */
  private void skipTo(SnapshotMeta meta) {
    if (machine.appliedIndex() < meta.getLastIncludedIndex()) {
      machine.skip(meta.getLastIncludedIndex(), meta.getLastIncludedTerm());
    }
  }
}
