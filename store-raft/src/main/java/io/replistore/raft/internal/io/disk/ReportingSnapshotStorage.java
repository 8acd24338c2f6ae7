package io.replistore.raft.internal.io.disk;

import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.StorageException;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.store.storage.DurableFiles;
import io.replistore.core.internal.store.storage.FileRetries;
import io.replistore.raft.internal.io.jraft.RetryingSnapshotStorage;
import io.replistore.raft.internal.io.jraft.SnapshotSizes;
import io.replistore.raft.shaded.alipay.sofa.jraft.error.RaftError;
import io.replistore.raft.shaded.alipay.sofa.jraft.option.NodeOptions;
import io.replistore.raft.shaded.alipay.sofa.jraft.option.RaftOptions;
import io.replistore.raft.shaded.alipay.sofa.jraft.option.SnapshotCopierOptions;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.SnapshotThrottle;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.snapshot.Snapshot;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.snapshot.SnapshotCopier;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotCopier;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotWriter;
import io.replistore.raft.shaded.alipay.sofa.jraft.util.Utils;
import java.io.IOException;
import java.io.Writer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The snapshot directory, extended to report why a snapshot cannot be created or completed, or the
 * newest one cannot be opened. jraft discards the cause and stops the member.
 */
class ReportingSnapshotStorage extends RetryingSnapshotStorage {
  private static final Log log = Slf4jLog.of(ReportingSnapshotStorage.class);

  private final Path directory;
  private final RaftOptions options;
  private final @Nullable SnapshotThrottle throttle;
  private final Consumer<StoreException> onFailure;

  private final SnapshotAdmission admission;

  /** Fetches the size of the snapshot that is being received. */
  private volatile LongSupplier incomingBytes = () -> 0;

  /** The most recent incoming snapshot. */
  private volatile @Nullable ReceivedSnapshot received;

  ReportingSnapshotStorage(NodeOptions options, Consumer<StoreException> onFailure) {
    this(options, new SnapshotAdmission(Path.of(options.getSnapshotUri())), onFailure);
  }

  ReportingSnapshotStorage(
      NodeOptions options, SnapshotAdmission admission, Consumer<StoreException> onFailure) {
    super(
        options.getSnapshotUri(),
        options.getSnapshotTempUri(),
        options.getRaftOptions(),
        FileRetries.SYSTEM);
    this.directory = Path.of(options.getSnapshotUri());
    this.options = options.getRaftOptions();
    this.throttle = options.getSnapshotThrottle();
    this.onFailure = onFailure;
    this.admission = admission;
  }

  /**
   * Checks that the newest snapshot opens. jraft would continue without it. If it holds the
   * cluster's initial state, a joining member would then get the log but not that state.
   */
  @Override
  public boolean init(@Nullable Void nothing) {
    if (!super.init(null)) {
      throw new StorageException(
          "cannot create or clean up the snapshot directory " + directory, whyNot());
    }
    if (getLastSnapshotIndex() > 0 && !isNewestReadable()) {
      throw openFailure();
    }
    return true;
  }

  private boolean isNewestReadable() {
    try (SnapshotReader newest = open()) {
      return newest != null && newest.load() != null;
    } catch (IOException | RuntimeException e) {
      // jraft's parser throws several unchecked types for a damaged name, length or message.
      return false;
    }
  }

  private StoreException openFailure() {
    Path index =
        directory
            .resolve(Snapshot.JRAFT_SNAPSHOT_PREFIX + getLastSnapshotIndex())
            .resolve(Snapshot.JRAFT_SNAPSHOT_META_FILE);
    try {
      Files.readAllBytes(index);
    } catch (NoSuchFileException e) {
      return new CorruptionException("snapshot metadata file is missing: " + index);
    } catch (IOException e) {
      return new StorageException("cannot read the snapshot metadata file", e);
    }
    return new CorruptionException("snapshot metadata file is corrupt: " + index);
  }

  @Override
  protected LocalSnapshotWriter newWriter(String path, RaftOptions options) {
    return new Writer(path, this, options) {
      // Writes the metadata, and moves the snapshot into place.
      @Override
      public void close(boolean keepDataOnError) throws IOException {
        try {
          super.close(keepDataOnError);
        } catch (IOException e) {
          onFailure.accept(new StorageException("cannot complete a snapshot", e));
          throw e;
        }
      }
    };
  }

  /** Creates a writer for a local snapshot. */
  @Override
  public @Nullable SnapshotWriter create() {
    return reported(super.create(true));
  }

  /** Creates a writer for an incoming snapshot, if that fits. */
  @Override
  public @Nullable SnapshotWriter create(boolean fromEmpty) {
    SnapshotWriter begun = reported(super.create(fromEmpty));
    // In this order, because creating deletes what an earlier transfer has left.
    if (begun == null || !admission.admits(incomingBytes)) {
      return null;
    }
    ReceivedSnapshot next = new ReceivedSnapshot(begun.getPath(), this, options);
    received = next;
    return reported(next.init(null) ? next : null);
  }

  @Override
  public @Nullable SnapshotCopier startToCopyFrom(String uri, SnapshotCopierOptions from) {
    if (admission.isPaused()) {
      return null;
    }
    incomingBytes = () -> SnapshotSizes.fetch(uri, from);
    Copier copier = new Copier();
    copier.setStorage(this);
    copier.setSnapshotThrottle(throttle);
    if (!copier.init(uri, from)) {
      return null;
    }
    copier.start();
    return copier;
  }

  /**
   * Fetches a snapshot from another member. If it cannot be moved into place, jraft opens the
   * previous snapshot and would continue as if that were the new one.
   */
  private final class Copier extends LocalSnapshotCopier {
    /**
     * jraft would stop the member after an I/O error, and discard the cause. A failed transfer has
     * changed nothing here, so the leader retries it like any other.
     */
    @Override
    public void setError(int code, String format, Object... args) {
      boolean isOfDisk = code == RaftError.EIO.getNumber();
      super.setError(isOfDisk ? RaftError.EAGAIN.getNumber() : code, format, args);
      if (isOfDisk && !admission.isPaused()) {
        IOException cause = whyTransferFailed();
        log.warn(
            "snapshot transfer failed and will be retried because={}",
            cause == null ? getErrorMsg() : StoreException.describe(cause));
      }
    }

    @Override
    public void setError(RaftError error, String format, Object... args) {
      setError(error.getNumber(), format, args);
    }

    @Override
    public @Nullable SnapshotReader getReader() {
      SnapshotReader opened = super.getReader();
      if (opened != null) {
        admission.onReceived();
      }
      ReceivedSnapshot sent = received;
      if (opened == null || sent == null || sent.getSnapshotIndex() == getLastSnapshotIndex()) {
        return opened;
      }
      Utils.closeQuietly(opened);
      return null;
    }
  }

  private @Nullable SnapshotWriter reported(@Nullable SnapshotWriter writer) {
    if (writer == null) {
      onFailure.accept(new StorageException("cannot create a snapshot", whyNot()));
    }
    return writer;
  }

  /** The error of this member's disk, after which transfers back off; null if the disk works. */
  @Nullable IOException whyTransferFailed() {
    IOException cause = whyNot();
    // Closing the member interrupts the probe, which is no fault of the disk.
    if (cause != null && !(cause instanceof ClosedByInterruptException)) {
      admission.onWriteFailure(cause);
    }
    return cause;
  }

  /** Writes a probe file and returns the error; null if the write succeeds. */
  private @Nullable IOException whyNot() {
    Path probe = directory.resolve("probe");
    try {
      try {
        Files.writeString(probe, "can this be written?");
        DurableFiles.syncFile(probe);
      } finally {
        FileRetries.SYSTEM.delete(probe);
      }
      return null;
    } catch (IOException e) {
      return e;
    }
  }
}
