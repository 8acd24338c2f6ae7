package io.replistore.core.backup;

import io.replistore.api.Revision;
import io.replistore.api.backup.BackupHeader;
import io.replistore.api.backup.BackupTarget;
import io.replistore.api.error.CompactedException;
import io.replistore.api.error.FutureRevisionException;
import io.replistore.api.error.InvalidBackupException;
import io.replistore.api.error.StorageException;
import io.replistore.api.error.StoreException;
import io.replistore.core.backup.format.BackupReader;
import io.replistore.core.backup.format.BackupSource;
import io.replistore.core.backup.format.Heading;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The scheduled backup files that share one cluster ID.
 *
 * @param files the readable files, newest first
 * @param unreadable files that may have the same cluster ID; they cause an error only if needed
 */
public record ArchiveFiles(List<File> files, List<Unreadable> unreadable) {
  /**
   * A readable file.
   *
   * @param time when writing started
   * @param heading its header
   * @param source its location
   */
  public record File(Instant time, Heading heading, BackupSource source) {
    private Revision revision() {
      return heading.header().revision();
    }

    private boolean isWhole() {
      return heading.after().isEmpty();
    }
  }

  /**
   * A file that is corrupt, or was deleted after it was listed.
   *
   * @param time when writing started
   * @param failure why it cannot be read
   */
  public record Unreadable(Instant time, StoreException failure) {}

  /**
   * Reads the files of {@code cluster} in {@code target} and groups them by cluster ID, the most
   * recent cluster first.
   *
   * @throws StoreException if files exist but none is readable
   */
  public static List<ArchiveFiles> read(BackupTarget target, String cluster) throws IOException {
    List<File> files = new ArrayList<>();
    List<Unreadable> unreadable = new ArrayList<>();
    for (BackupName name : BackupName.of(cluster, target.list())) {
      BackupSource source = BackupSource.of(name.text(), () -> target.read(name.text()));
      try (BackupReader reader = BackupReader.openAny(source)) {
        files.add(new File(name.time(), reader.heading(), source));
      } catch (InvalidBackupException | StorageException e) {
        unreadable.add(new Unreadable(name.time(), e));
      }
    }
    if (files.isEmpty() && !unreadable.isEmpty()) {
      throw unreadable.get(0).failure();
    }
    Stream<Optional<String>> foundings = files.stream().map(ArchiveFiles::founding).distinct();
    return foundings
        .map(one -> files.stream().filter(file -> founding(file).equals(one)).toList())
        .map(some -> new ArchiveFiles(some, unreadable))
        .toList();
  }

  private static Optional<String> founding(File file) {
    return file.heading().header().founding();
  }

  /**
   * The newest revision.
   *
   * @throws StoreException if a newer file cannot be read
   */
  public Revision newest() {
    requireReadable(files.get(0).time(), Instant.MAX);
    return newestRead();
  }

  private Revision newestRead() {
    return files.stream().map(File::revision).max(Comparator.naturalOrder()).orElseThrow();
  }

  /** Throws if an unreadable file was started after {@code from} and no later than {@code to}. */
  private void requireReadable(Instant from, Instant to) {
    for (Unreadable file : unreadable) {
      if (file.time().isAfter(from) && !file.time().isAfter(to)) {
        throw file.failure();
      }
    }
  }

  /**
   * The revision of the last file started at or before {@code time}.
   *
   * @throws StoreException if that file is unreadable
   */
  public Optional<Revision> revisionAt(Instant time) {
    Optional<File> last = files.stream().filter(file -> !file.time().isAfter(time)).findFirst();
    last.ifPresent(file -> requireReadable(file.time(), time));
    return last.map(File::revision);
  }

  /**
   * The full backup and the incremental backups needed to restore {@code revision}.
   *
   * @throws FutureRevisionException if the revision is newer than all files
   * @throws CompactedException if the files do not contain the revision, or no longer do
   * @throws StoreException if a required file is unreadable
   */
  public List<File> partsOf(Revision revision) {
    if (revision.isAfter(newestRead())) {
      throw new FutureRevisionException(revision, newest());
    }
    List<File> backups = files.stream().filter(File::isWhole).toList();
    for (File backup : backups) {
      List<File> parts = partsAfter(backup, revision);
      if (!parts.isEmpty()) {
        return parts;
      }
    }
    requireReadable(Instant.MIN, Instant.MAX); // The revision may be in an unreadable file.
    Revision next =
        backups.stream()
            .map(backup -> backup.heading().header())
            .map(header -> header.compactRevision().orElse(header.revision()))
            .filter(revision::isBefore)
            .min(Comparator.naturalOrder())
            .orElse(newestRead());
    throw new CompactedException(revision, next);
  }

  /**
   * The files that hold the leases of {@code revision}: the last at or before it and the first at
   * or after it. Only a lease that was granted and ended between the two is in neither.
   */
  public List<File> around(Revision revision) {
    Comparator<File> order = Comparator.comparing(File::revision);
    Optional<File> before =
        files.stream().filter(file -> !file.revision().isAfter(revision)).max(order);
    Optional<File> after =
        files.stream().filter(file -> !file.revision().isBefore(revision)).min(order);
    return Stream.of(before, after).flatMap(Optional::stream).distinct().toList();
  }

  /**
   * The chain of files that starts with {@code backup}; empty if it does not reach {@code
   * revision}.
   */
  private List<File> partsAfter(File backup, Revision revision) {
    BackupHeader header = backup.heading().header();
    if (header.isReadableAt(revision)) {
      return List.of(backup);
    }
    if (header.revision().isAfter(revision)) {
      return List.of();
    }
    List<File> parts = new ArrayList<>(List.of(backup));
    Revision reached = header.revision();
    for (File changes : changes()) {
      boolean isNext = !changes.heading().after().orElseThrow().isAfter(reached);
      if (isNext && changes.revision().isAfter(reached)) {
        parts.add(changes);
        reached = changes.revision();
      }
      if (!reached.isBefore(revision)) {
        return parts;
      }
    }
    return List.of();
  }

  private List<File> changes() {
    return files.stream()
        .filter(file -> !file.isWhole())
        .sorted(Comparator.comparing(File::revision))
        .toList();
  }
}
