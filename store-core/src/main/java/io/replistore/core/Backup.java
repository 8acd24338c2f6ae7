package io.replistore.core;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.backup.BackupDifference;
import io.replistore.api.backup.BackupHeader;
import io.replistore.api.backup.BackupSummary;
import io.replistore.api.error.CompactedException;
import io.replistore.api.error.FutureRevisionException;
import io.replistore.api.error.InvalidBackupException;
import io.replistore.api.error.StorageException;
import io.replistore.core.internal.store.backup.BackupDiff;
import io.replistore.core.internal.store.backup.format.BackupContents;
import io.replistore.core.internal.store.backup.format.BackupReader;
import io.replistore.core.internal.store.backup.format.BackupSource;
import io.replistore.core.internal.store.backup.format.KeyVersion;
import io.replistore.core.internal.store.backup.format.RevisionFilter;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.Spliterator;
import java.util.Spliterators.AbstractSpliterator;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * Reads a backup without a store. Each call reads the file again, so it must exist as long as this
 * object is used. Only the returned streams need to be closed.
 *
 * <pre>{@code
 * Backup backup = Backup.open(Path.of("/backup/orders"));
 * System.out.println(backup.verify()); // reads all of it
 * System.out.println(backup.get("/config/rate").map(KeyValue::valueUtf8));
 * }</pre>
 *
 * <p>The methods throw {@link InvalidBackupException} if they detect that the backup is damaged,
 * and {@link StorageException} if it cannot be read. Thread-safe.
 */
public final class Backup {
  private final BackupSource source;
  private final BackupContents contents;

  private Backup(BackupSource source) {
    this.source = source;
    this.contents = BackupContents.open(source);
  }

  /** Provides the bytes of a backup that is not a plain file, for example an encrypted one. */
  @FunctionalInterface
  public interface Source {
    /** Opens a new stream over the original bytes of the backup. The caller closes it. */
    InputStream open() throws IOException;
  }

  /**
   * Opens the backup in {@code file}.
   *
   * @throws InvalidBackupException if it is not a backup, is truncated, or was written by a newer
   *     release
   * @throws StorageException if it cannot be read
   */
  public static Backup open(Path file) {
    return new Backup(BackupSource.file(file));
  }

  /**
   * Opens the backup that {@code source} provides. Each key lookup reads it from the beginning.
   *
   * @param name the name of the backup in error messages
   * @throws InvalidBackupException if it is not a backup, or was written by a newer release
   * @throws StorageException if it cannot be read
   */
  public static Backup open(String name, Source source) {
    Objects.requireNonNull(name, "name");
    Objects.requireNonNull(source, "source");
    return new Backup(BackupSource.of(name, source::open));
  }

  /**
   * Reads a whole incremental backup, as written by schedules with {@code incrementalEvery}, and
   * verifies its integrity. {@link BackupArchive} assembles full backups from such files.
   *
   * @throws InvalidBackupException if it is damaged, or is not an incremental backup
   */
  public static BackupSummary verifyChanges(Path file) {
    try (BackupReader reader = BackupReader.openChanges(BackupSource.file(file))) {
      return reader.finish();
    }
  }

  /** The source of the backup's bytes. */
  BackupSource source() {
    return source;
  }

  /** The header: where and when the backup was made, and which revisions it holds. */
  public BackupHeader header() {
    return contents.header();
  }

  /** Reads the whole backup, and verifies its integrity. */
  public BackupSummary verify() {
    return contents.verify();
  }

  /** The entry of {@code key} at the revision of the backup; empty if it did not exist. */
  public Optional<KeyValue> get(Bytes key) {
    return get(key, header().revision());
  }

  /** As {@link #get(Bytes)}, for the UTF-8 encoding of {@code key}. */
  public Optional<KeyValue> get(String key) {
    return get(Bytes.utf8(key));
  }

  /**
   * The entry of {@code key} at {@code revision}; empty if it did not exist.
   *
   * @throws CompactedException if that revision is older than the history of the backup
   * @throws FutureRevisionException if that revision is newer than the backup
   */
  public Optional<KeyValue> get(Bytes key, Revision revision) {
    try (RevisionFilter keys = contents.keys(key, revision)) {
      return Optional.ofNullable(keys.next())
          .filter(found -> found.key().equals(key))
          .map(KeyVersion::toKeyValue);
    }
  }

  /**
   * The keys in {@code range}, in order. Close the stream; only a small part of the backup is in
   * memory at a time.
   */
  public Stream<KeyValue> entries(KeyRange range) {
    return entries(range, header().revision());
  }

  /**
   * The keys in {@code range} as they were at {@code revision}, in order. Close the stream.
   *
   * @throws CompactedException if that revision is older than the history of the backup
   * @throws FutureRevisionException if that revision is newer than the backup
   */
  public Stream<KeyValue> entries(KeyRange range, Revision revision) {
    RevisionFilter keys = contents.keys(range.start(), revision);
    return stream(() -> nextIn(range, keys)).map(KeyVersion::toKeyValue).onClose(keys::close);
  }

  private static @Nullable KeyVersion nextIn(KeyRange range, RevisionFilter keys) {
    KeyVersion next = keys.next();
    return next != null && range.contains(next.key()) ? next : null;
  }

  /**
   * The keys that differ in {@code later}, in order. A key differs if its value, its revisions or
   * its lease do. Close the stream.
   */
  public Stream<BackupDifference> differences(Backup later) {
    RevisionFilter before = contents.keys(Bytes.empty(), header().revision());
    try {
      RevisionFilter after = later.contents.keys(Bytes.empty(), later.header().revision());
      BackupDiff differences = new BackupDiff(before, after);
      return stream(differences::next).onClose(differences::close);
    } catch (RuntimeException | Error e) {
      before.close();
      throw e;
    }
  }

  /**
   * A lazy, ordered stream of what {@code next} returns until it returns null. It is never split,
   * because the part for another thread would first have to be read into memory.
   */
  private static <T> Stream<T> stream(Supplier<@Nullable T> next) {
    return StreamSupport.stream(
        new AbstractSpliterator<T>(Long.MAX_VALUE, Spliterator.ORDERED | Spliterator.NONNULL) {
          @Override
          public boolean tryAdvance(Consumer<? super T> action) {
            T element = next.get();
            if (element != null) {
              action.accept(element);
            }
            return element != null;
          }

          @Override
          public @Nullable Spliterator<T> trySplit() {
            return null;
          }
        },
        false);
  }
}
