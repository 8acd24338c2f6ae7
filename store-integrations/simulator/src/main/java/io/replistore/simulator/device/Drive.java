package io.replistore.simulator.device;

import io.replistore.simulator.runtime.CodeHooks;
import io.replistore.simulator.runtime.Task;
import io.replistore.simulator.runtime.TaskGroup;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rocksdb.AbstractImmutableNativeReference;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/** The size, the latency and the faults of one machine's disk. Its files are real. */
public final class Drive implements TaskGroup.Disk {
  private static final long SYNC_NANOS_MIN = 100_000;

  /** The usual upper limit of a sync. */
  public static final long SYNC_NANOS_MAX = 2_000_000;

  /** For {@link #failOneSync}: no sync fails. */
  public static final long NEVER = -1;

  private static final long HANG_POLL_NANOS = 50_000_000;

  /** Why writes fail. */
  public enum Failure {
    FULL("No space left on device", Status.SubCode.NoSpace),
    BROKEN("Input/output error", Status.SubCode.None);

    private final String text;
    private final Status.SubCode code;

    Failure(String text, Status.SubCode code) {
      this.text = text;
      this.code = code;
    }
  }

  /** An open database, and how much of its write-ahead log is durable. */
  private static final class Database {
    private final RocksDB db;
    private final Path directory;
    private long writtenBytes;
    private long syncedBytes;

    /** What it has received without a write-ahead log since its last flush. */
    private long bufferedBytes;

    Database(RocksDB db) {
      this.db = db;
      this.directory = Path.of(db.getName());
    }
  }

  private final Random random;
  private final PageCache cache;
  private final DurableState durable = new DurableState();
  private final List<AutoCloseable> resources = new ArrayList<>();
  private final List<Database> databases = new ArrayList<>();
  private final Map<String, Boolean> pausedMerges = new HashMap<>();
  private long syncNanosMax = SYNC_NANOS_MAX;
  private @Nullable Failure failure;
  private @Nullable Volume volume;
  private long readNanosMax;
  private boolean isCacheCold;
  private long writeNanosMax;
  private long hangNanos = NEVER;
  private @Nullable Task hanging;
  private int processes;
  private int boots;
  private int failedWrites;
  private int earlierFailedWrites;
  private boolean isDamaged;
  private List<String> losses = List.of();
  private Runnable syncListener = () -> {};

  Drive(Random random, PageCache cache) {
    this.random = random;
    this.cache = cache;
  }

  /**
   * Declares that the test has damaged, deleted or replaced its files. From now on its member may
   * report damage, and no power failure takes back what was written so far.
   */
  public void markDamaged() {
    isDamaged = true;
    durable.clear();
    PageCache.quietly(() -> cache.flush(this));
  }

  /** Its member relies on {@code path} from now on, so no power failure may change that. */
  void expectDurable(Path path) {
    PageCache.quietly(() -> durable.add(path));
  }

  /** What the last power failure has changed in spite of {@link #expectDurable}. */
  List<String> losses() {
    return losses;
  }

  public boolean isDamaged() {
    return isDamaged;
  }

  public void setSyncNanosMax(long nanos) {
    syncNanosMax = Math.max(nanos, SYNC_NANOS_MIN + 1);
  }

  public void setFailure(@Nullable Failure failure) {
    this.failure = failure;
  }

  /**
   * Gives the files under {@code root} a volume, of which other programs take {@code foreignBytes}.
   */
  public void setSize(Path root, long bytes, long foreignBytes) {
    volume = new Volume(root, bytes, foreignBytes);
  }

  /** Null while the drive has no size. */
  @Nullable Volume volume() {
    return volume;
  }

  /** Whether the member has paused the merges of a column family, by its name. */
  Map<String, Boolean> pausedMerges() {
    return pausedMerges;
  }

  OptionalLong freeBytes() {
    return volume == null
        ? OptionalLong.empty()
        : OptionalLong.of(failure == Failure.FULL ? 0 : volume.freeBytes());
  }

  private @Nullable Failure writeFailure() {
    return failure == null && volume != null && volume.isFull() ? Failure.FULL : failure;
  }

  public void setReadNanosMax(long nanos) {
    readNanosMax = nanos;
  }

  /** Whether a lookup that RocksDB's memory can answer is as slow as a read. */
  public void setCacheCold(boolean isCold) {
    isCacheCold = isCold;
  }

  public void setWriteNanosMax(long nanos) {
    writeNanosMax = nanos;
  }

  /** The next sync to end hangs for {@code nanos} and fails, unless this is called again first. */
  public void failOneSync(long nanos) {
    hangNanos = nanos;
    hanging = null;
  }

  /** {@code listener} runs on the syncing thread, before the sync takes its time. */
  public void setSyncListener(Runnable listener) {
    syncListener = listener;
  }

  /** How many writes have failed since the process started. */
  public int failedWrites() {
    return failedWrites;
  }

  /** How many writes have failed in all lives of the process. */
  public int allFailedWrites() {
    return earlierFailedWrites + failedWrites;
  }

  @Override
  public void write() throws IOException {
    check(writeFailure());
  }

  private void check(@Nullable Failure cause) throws IOException {
    if (cause != null) {
      failedWrites++;
      throw new IOException(cause.text);
    }
  }

  @Override
  public void sync() throws IOException {
    check(awaitSync());
  }

  /** Returns why the sync fails, if it does. */
  private @Nullable Failure awaitSync() {
    Task me = Task.active();
    if (me != null) {
      syncListener.run();
      me.delay(random.nextLong(SYNC_NANOS_MIN, syncNanosMax));
      if (hangNanos != NEVER && hanging == null && hang(me)) {
        return Failure.BROKEN;
      }
    }
    return writeFailure();
  }

  /** Returns false if the fault has ended meanwhile. */
  private boolean hang(Task me) {
    hanging = me;
    long left = hangNanos;
    hangNanos = NEVER;
    for (; left > 0 && me.equals(hanging); left -= HANG_POLL_NANOS) {
      me.delay(Math.min(left, HANG_POLL_NANOS));
    }
    boolean fails = me.equals(hanging);
    if (fails) {
      hanging = null;
    }
    return fails;
  }

  public boolean isHanging() {
    return hanging != null;
  }

  void awaitRead() {
    await(readNanosMax);
  }

  void awaitCache() {
    await(isCacheCold ? readNanosMax : 0);
  }

  /** Delays a write that only reaches memory, as when the page cache or a write buffer is full. */
  void awaitWrite() {
    await(writeNanosMax);
  }

  private void await(long nanosMax) {
    Task me = Task.active();
    if (me != null && nanosMax > 0) {
      me.delay(random.nextLong(nanosMax));
    }
  }

  @Override
  @SuppressWarnings("ReferenceEquality")
  public void opened(AutoCloseable resource) {
    resources.removeIf(Drive::isClosed);
    databases.removeIf(database -> isClosed(database.db));
    if (resources.stream().noneMatch(known -> known == resource)) {
      resources.add(resource);
      if (resource instanceof RocksDB db) {
        databases.add(new Database(db));
      }
    }
  }

  private static boolean isClosed(AutoCloseable resource) {
    return resource instanceof AbstractImmutableNativeReference handle
        ? !handle.isOwningHandle()
        : resource instanceof FileChannel channel && !channel.isOpen();
  }

  void checkNativeWrite() throws RocksDBException {
    checkNative(writeFailure());
  }

  private void checkNative(@Nullable Failure cause) throws RocksDBException {
    if (cause != null) {
      failedWrites++;
      throw new RocksDBException(
          "IO error: " + cause.text, new Status(Status.Code.IOError, cause.code, cause.text));
    }
  }

  /** Precedes a native call that syncs by itself. */
  void beginNativeSync() throws RocksDBException {
    checkNative(awaitSync());
    databases.forEach(database -> database.syncedBytes = database.writtenBytes);
  }

  /** Follows a native call that has written files. */
  void endNativeSync() throws RocksDBException {
    awaitBackgroundWork();
    if (volume != null) {
      volume.measure();
    }
    for (Database database : databases) {
      if (!isClosed(database.db)
          && database.db.getAggregatedLongProperty("rocksdb.num-entries-active-mem-table") == 0) {
        database.bufferedBytes = 0;
      }
    }
  }

  /** Follows a write without a write-ahead log. */
  @SuppressWarnings("ReferenceEquality")
  void onBuffered(RocksDB db, long bytes) {
    for (Database database : databases) {
      database.bufferedBytes += database.db == db ? bytes : 0;
    }
  }

  @SuppressWarnings("ReferenceEquality")
  long bufferedBytes(RocksDB db) {
    return databases.stream()
        .filter(database -> database.db == db)
        .mapToLong(database -> database.bufferedBytes)
        .sum();
  }

  /** Follows an append to a write-ahead log. Until it is synced, a crash tears it. */
  @SuppressWarnings("ReferenceEquality")
  void onAppended(RocksDB db, long bytes, boolean syncs) throws RocksDBException {
    if (volume != null) {
      volume.onAppended(bytes);
    }
    for (Database database : List.copyOf(databases)) {
      if (database.db == db) {
        database.writtenBytes += bytes;
        long end = database.writtenBytes;
        if (syncs) {
          checkNative(awaitSync());
          database.syncedBytes = Math.max(database.syncedBytes, end);
        }
      }
    }
  }

  /** Precedes a native call that fills and syncs {@code directory}, but not its parent. */
  void beginNativeDirectory(String directory) {
    PageCache.quietly(() -> {
      Path path = Path.of(directory);
      if (Files.isDirectory(path)) {
        cache.syncedNatively(path);
      } else if (Files.isDirectory(path.toAbsolutePath().resolveSibling(""))) {
        cache.creating(path).run();
      }
    });
  }

  /** Waits for RocksDB's own threads, so that their timing does not affect the run. */
  void awaitBackgroundWork() throws RocksDBException {
    for (Database database : databases) {
      if (!isClosed(database.db)) {
        database.db.pauseBackgroundWork();
        database.db.continueBackgroundWork();
      }
    }
  }

  /**
   * Releases what a killed process has left open, and tears the writes that it has not synced.
   *
   * @return how many bytes were lost
   */
  public long crash() {
    databases.removeIf(database -> isClosed(database.db));
    try {
      while (!resources.isEmpty()) {
        resources.removeLast().close();
      }
      long lost = 0;
      for (Database database : databases) {
        lost += tear(database.directory, database.writtenBytes - database.syncedBytes);
      }
      return lost;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (Exception e) {
      throw new IllegalStateException("cannot release the files of a killed process", e);
    } finally {
      processes++;
      databases.clear();
      cache.closeAll(this);
      earlierFailedWrites += failedWrites;
      failedWrites = 0;
    }
  }

  /** Changes with each power failure. */
  String bootId() {
    return "boot-" + boots;
  }

  /** Changes whenever the process ends. */
  String processId() {
    return "process-" + processes;
  }

  /** Follows {@link #crash}, and returns whether unsynced changes to files were lost. */
  public boolean losePower() {
    boots++;
    CodeHooks.beginQuiet();
    try {
      durable.beforePowerFailure();
      boolean hasLost = cache.losePower(this, random);
      losses = durable.findLosses();
      return hasLost;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      CodeHooks.endQuiet();
    }
  }

  private long tear(Path directory, long unsyncedBytes) throws IOException {
    if (unsyncedBytes == 0 || !Files.isDirectory(directory)) {
      return 0;
    }
    Optional<Path> log;
    try (Stream<Path> files = Files.list(directory)) {
      log = files.filter(file -> file.toString().endsWith(".log")).max(Comparator.naturalOrder());
    }
    if (log.isEmpty() || random.nextInt(4) == 0) {
      return 0;
    }
    CodeHooks.beginQuiet(); // A write of the test would make the file's directories durable.
    try (FileChannel channel = FileChannel.open(log.get(), StandardOpenOption.WRITE)) {
      long lost = Math.min(channel.size(), 1 + random.nextLong(unsyncedBytes));
      channel.truncate(channel.size() - lost);
      return lost;
    } finally {
      CodeHooks.endQuiet();
    }
  }
}
