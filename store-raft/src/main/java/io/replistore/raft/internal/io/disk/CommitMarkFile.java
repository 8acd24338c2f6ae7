package io.replistore.raft.internal.io.disk;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.time.LogThrottle;
import io.replistore.core.internal.store.storage.DurableFiles;
import io.replistore.raft.internal.io.jraft.AppliedEntry;
import io.replistore.raft.internal.io.jraft.CommitMarks;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The file {@code staging/COMMITTED}, which older releases delete when they open the directory. The
 * file has three records, one per sector, and the newest valid record counts. Each save overwrites
 * the first record. A power failure can tear that write, so each sync copies the record to one of
 * the other two in turn.
 *
 * <pre>
 * cluster ID (8), incarnation (4), for each mark: index (8), term (8), or zeros; CRC32C (4)
 * </pre>
 *
 * <p>The logs of two clusters can have different entries with the same index and term. The marks
 * therefore count only for the cluster ID and the incarnation that have written them.
 */
final class CommitMarkFile implements CommitMarks.Storage {
  static final String PATH = "staging/COMMITTED";

  private static final Log log = Slf4jLog.of(CommitMarkFile.class);

  private static final int CHECKSUM_OFFSET = 12 + 16 * CommitMarks.COUNT_MAX;
  private static final int RECORD_BYTES = CHECKSUM_OFFSET + 4;
  private static final int SECTOR_BYTES = 512;
  private static final int RECORDS = 3;

  /** With the rounds of the control loop, this bounds what a power failure can take back. */
  private static final long SYNC_NANOS = Duration.ofSeconds(2).toNanos();

  private final Path root;
  private final Path file;
  private final Supplier<DirectoryIdentity> identity;
  private final LogThrottle warnings = new LogThrottle(System::nanoTime, Duration.ofMinutes(10));

  /** Separate from the monitor, so that a slow sync does not delay the apply thread. */
  private final ReentrantLock syncing = new ReentrantLock();

  @GuardedBy("this")
  private @Nullable FileChannel channel;

  @GuardedBy("syncing")
  private long syncedNanos = System.nanoTime();

  @GuardedBy("syncing")
  private long syncs;

  /** The last record, until the next sync. */
  private final AtomicReference<byte @Nullable []> unsynced = new AtomicReference<>();

  private volatile boolean isClosed;

  CommitMarkFile(Path root, Supplier<DirectoryIdentity> identity) {
    this.root = root;
    this.file = root.resolve(PATH);
    this.identity = identity;
  }

  @Override
  public List<AppliedEntry> load() {
    try (InputStream in = Files.newInputStream(file)) {
      List<AppliedEntry> newest = List.of();
      for (int i = 0; i < RECORDS; i++) {
        List<AppliedEntry> marks = decode(ByteBuffer.wrap(in.readNBytes(SECTOR_BYTES)));
        newest = lastIndex(marks) > lastIndex(newest) ? marks : newest;
      }
      return newest;
    } catch (NoSuchFileException e) {
      return List.of();
    } catch (IOException e) {
      warn(e);
      return List.of();
    }
  }

  private static long lastIndex(List<AppliedEntry> marks) {
    return marks.isEmpty() ? 0 : marks.getLast().index();
  }

  private List<AppliedEntry> decode(ByteBuffer in) {
    List<AppliedEntry> marks = new ArrayList<>();
    DirectoryIdentity owner = identity.get();
    if (in.limit() >= RECORD_BYTES
        && in.getInt(CHECKSUM_OFFSET) == checksum(in)
        && in.getLong() == owner.clusterId().id()
        && in.getInt() == owner.incarnation()) {
      while (in.position() < CHECKSUM_OFFSET && in.getLong(in.position()) != 0) {
        marks.add(new AppliedEntry(in.getLong(), in.getLong()));
      }
    }
    return marks;
  }

  private byte[] encode(List<AppliedEntry> marks) {
    DirectoryIdentity owner = identity.get();
    ByteBuffer out = ByteBuffer.allocate(RECORD_BYTES);
    out.putLong(owner.clusterId().id()).putInt(owner.incarnation());
    for (AppliedEntry mark : marks) {
      out.putLong(mark.index()).putLong(mark.term());
    }
    return out.putInt(CHECKSUM_OFFSET, checksum(out)).array();
  }

  private static int checksum(ByteBuffer bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes.slice(0, CHECKSUM_OFFSET));
    return (int) crc.getValue();
  }

  @Override
  public synchronized void save(List<AppliedEntry> marks) {
    if (isClosed) {
      return;
    }
    try {
      if (channel == null || !channel.isOpen()) {
        Staging.create(root);
        channel = FileChannel.open(file, CREATE, WRITE);
      }
      byte[] bytes = encode(marks);
      channel.write(ByteBuffer.wrap(bytes), 0);
      unsynced.set(bytes);
    } catch (IOException e) {
      warn(e);
    }
  }

  @Override
  public void syncIfDue() {
    if (!syncing.tryLock()) {
      return;
    }
    try {
      byte[] bytes = unsynced.get();
      if (bytes != null && !isClosed && System.nanoTime() - syncedNanos >= SYNC_NANOS) {
        syncedNanos = System.nanoTime();
        sync(bytes);
        unsynced.compareAndSet(bytes, null);
      }
    } catch (IOException e) {
      warn(e);
    } finally {
      syncing.unlock();
    }
  }

  @GuardedBy("syncing")
  private void sync(byte[] bytes) throws IOException {
    try (FileChannel copy = FileChannel.open(file, WRITE)) {
      copy.write(ByteBuffer.wrap(bytes), (1 + syncs % 2) * SECTOR_BYTES);
      copy.force(false);
    }
    if (syncs == 0) {
      Path staging = root.resolve(Staging.NAME);
      DurableFiles.syncDirectory(staging);
      DurableFiles.syncNameIfPossible(staging);
    }
    syncs++;
  }

  private void warn(IOException cause) {
    if (!isClosed && !Thread.currentThread().isInterrupted() && warnings.isDue()) {
      log.warn(
          "cannot use the record of the applied entries; after a crash, this member serves older data until it has a leader path={} reason={}",
          file,
          cause.toString());
    }
  }

  /** Ends all saving, because the path may now belong to another process. */
  synchronized void close() {
    isClosed = true;
    try {
      if (channel != null) {
        channel.close();
      }
    } catch (IOException e) {
      // Every write has reached the operating system.
    }
  }
}
