package io.replistore.core.internal.store.storage.rocksdb;

import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.DataDirectoryInUseException;
import io.replistore.api.error.MemoryExhaustedException;
import io.replistore.api.error.StorageException;
import io.replistore.api.error.StoreException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/** Converts exceptions of RocksDB and of the file system to exceptions of the store. */
public final class RocksDbFailures {
  /** The texts of Windows and of Wine. The same call also fails without a permission. */
  private static final Pattern WINDOWS_LOCKED =
      Pattern.compile("Failed to create lock file: .*(used by another process|Sharing violation)");

  /** The texts for a lost CURRENT file and a truncated manifest, which have no status code. */
  private static final Pattern INCOMPLETE =
      Pattern.compile("does not exist \\(create_if_missing|Column family not found");

  private RocksDbFailures() {}

  /** Translates a failure to open the database in {@code directory}. */
  public static StoreException opening(Path directory, Exception e) {
    if (isLocked(e)) {
      return new DataDirectoryInUseException(directory);
    }
    String what = "the storage cannot be opened: " + directory;
    return isDamage(e) ? new CorruptionException(what, e) : withoutDamage(what, e);
  }

  /** Translates a failure of the open database in {@code directory}. */
  public static StoreException of(Path directory, Exception e) {
    return isDamage(e)
        ? new CorruptionException("the storage is corrupt: " + directory, e)
        : withoutDamage("the storage failed: " + directory, e);
  }

  static StoreException of(Path directory, IOException e) {
    return e instanceof NoSuchFileException
        ? new CorruptionException("the storage is missing a file: " + directory, e)
        : new StorageException("the storage failed: " + directory, e);
  }

  /**
   * Whether RocksDB has found wrong or missing data. A call that RocksDB rejects proves neither.
   */
  private static boolean isDamage(Exception e) {
    return hasCode(e, Status.Code.Corruption)
        || hasCode(e, Status.Code.NotFound)
        || (hasCode(e, Status.Code.IOError) && !isDiskFailure(e) && !cannotCreateFile(e))
        || (hasCode(e, Status.Code.InvalidArgument) && INCOMPLETE.matcher(message(e)).find());
  }

  private static StoreException withoutDamage(String what, Exception e) {
    if (isOutOfMemory(e)) {
      return new MemoryExhaustedException(what, e);
    }
    return hasCode(e, Status.Code.IOError)
        ? new StorageException(what, e)
        : StoreException.unexpected(what, e);
  }

  /**
   * Whether this is a disk failure. A missing file is no disk failure: the file was deleted.
   * RocksDB has a subcode for a missing file, but its Java API does not.
   */
  private static boolean isDiskFailure(Exception e) {
    return hasCode(e, Status.Code.IOError)
        && e instanceof RocksDBException failure
        && failure.getStatus().getSubCode() != Status.SubCode.Undefined;
  }

  /**
   * Whether a new file could not be created, as in a deleted directory. The open files are intact
   * then, and may be the last copy of the data. RocksDB has no status code for this failure.
   */
  private static boolean cannotCreateFile(Exception e) {
    return hasCode(e, Status.Code.IOError)
        && message(e).contains("While open a file for appending");
  }

  private static boolean isOutOfMemory(Exception e) {
    return e instanceof RocksDBException failure
        && failure.getStatus() != null
        && failure.getStatus().getSubCode() == Status.SubCode.MemoryLimit;
  }

  static boolean isCompressionMissing(Exception e) {
    return hasCode(e, Status.Code.InvalidArgument)
        && message(e).contains("is not linked with the binary");
  }

  /** Whether this or another process holds the lock. RocksDB has no status code for a held lock. */
  private static boolean isLocked(Exception e) {
    String message = message(e);
    return hasCode(e, Status.Code.IOError)
        && (message.contains("While lock file")
            || message.contains("lock hold by current process")
            || WINDOWS_LOCKED.matcher(message).find());
  }

  private static boolean hasCode(Exception e, Status.Code code) {
    return e instanceof RocksDBException failure
        && failure.getStatus() != null
        && failure.getStatus().getCode() == code;
  }

  private static String message(Exception e) {
    return String.valueOf(e.getMessage());
  }
}
