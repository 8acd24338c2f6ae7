package io.replistore.core.internal.store.backup;

import io.replistore.api.Revision;
import io.replistore.api.backup.ArchivedCluster;
import io.replistore.api.backup.BackupHeader;
import io.replistore.api.error.CompactedException;
import io.replistore.api.error.FutureRevisionException;
import io.replistore.api.error.InvalidBackupException;
import io.replistore.api.error.InvalidBackupException.Problem;
import io.replistore.api.error.StoreException;
import io.replistore.core.internal.store.backup.BackupCatalog.Unreadable;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The scheduled backup files that share one cluster ID.
 *
 * @param files the files, highest revision first; at least one
 * @param unreadable files that may have the same cluster ID; they cause an error only if needed
 */
public record ArchiveFiles(List<ArchiveFile> files, List<Unreadable> unreadable) {
  /**
   * Changes that an incremental backup builds on, but that are in no file.
   *
   * @param after the last revision before the gap; 0 if no file precedes it
   * @param through the last revision in the gap
   * @param nextFile the incremental backup that follows the gap
   */
  public record Gap(Revision after, Revision through, String nextFile) {
    public String text() {
      return after.equals(Revision.ZERO)
          ? "the full backup before " + nextFile + " is missing"
          : "the file with revisions %s to %s is missing before %s"
              .formatted(after.next(), through, nextFile);
    }
  }

  public ArchivedCluster summary() {
    List<ArchiveFile> timeline = timeline();
    ArchiveFile newest = files.getFirst();
    return new ArchivedCluster(
        newest.clusterId(),
        timeline.getLast().time(),
        timeline.getFirst().time(),
        newest.revision(),
        newest.header().liveBytes());
  }

  private List<ArchiveFile> timeline() {
    return BackupTimeline.of(files, file -> true);
  }

  Revision oldest() {
    return files.getLast().revision();
  }

  /** Whether this cluster was restored or recovered. No other reaches such revisions. */
  boolean isRestored() {
    return oldest().value() >= RevisionJump.after(0);
  }

  /**
   * Whether this cluster was restored or recovered, and its history starts after {@code revision}.
   */
  public boolean startsAfter(Revision revision) {
    return isRestored()
        && files.stream()
            .allMatch(
                file -> file.header().compactRevision().filter(revision::isBefore).isPresent());
  }

  /**
   * The newest revision.
   *
   * @throws StoreException if a newer file cannot be read
   */
  public Revision newest() {
    requireReadable(timeline().getFirst().name().time(), Instant.MAX);
    return files.getFirst().revision();
  }

  /** Throws if an unreadable file was started after {@code from} and no later than {@code to}. */
  private void requireReadable(Instant from, Instant to) {
    for (Unreadable file : unreadable) {
      if (file.name().time().isAfter(from) && !file.name().time().isAfter(to)) {
        throw file.failure();
      }
    }
  }

  /**
   * The last file started at or before {@code time}. Files whose timestamps contradict the order of
   * revisions, or lie in the future, are skipped.
   */
  public Optional<ArchiveFile> lastAt(Instant time, Instant now) {
    Instant limit = time.isAfter(now) ? time : now;
    return BackupTimeline.of(files, file -> !file.time().isAfter(limit)).stream()
        .filter(file -> !file.time().isAfter(time))
        .findFirst();
  }

  /**
   * The revision of {@link #lastAt}, which must be present.
   *
   * @throws StoreException if a later file before {@code time} is unreadable
   */
  public Revision revisionAt(Instant time, Instant now) {
    ArchiveFile last = lastAt(time, now).orElseThrow();
    requireReadable(last.name().time(), time);
    return last.revision();
  }

  /** The gaps before incremental backups, oldest first. */
  public List<Gap> gaps() {
    List<Gap> gaps = new ArrayList<>();
    Revision reached = Revision.ZERO;
    for (ArchiveFile file : byStart()) {
      if (!file.isFull() && start(file).isAfter(reached)) {
        gaps.add(new Gap(reached, start(file), file.name().text()));
      }
      reached = Collections.max(List.of(reached, file.revision()));
    }
    return gaps;
  }

  /** The files in the order in which they build on each other. */
  private List<ArchiveFile> byStart() {
    return files.stream()
        .sorted(Comparator.comparing(ArchiveFiles::start).thenComparing(file -> !file.isFull()))
        .toList();
  }

  private static Revision start(ArchiveFile file) {
    return file.fileHeader().after().orElse(file.revision());
  }

  /**
   * The full backup and the incremental backups needed to restore {@code revision}.
   *
   * @throws FutureRevisionException if the revision is newer than all files
   * @throws InvalidBackupException if a required file is missing
   * @throws CompactedException if the revision was not archived, or is no longer retained
   * @throws StoreException if a required file is unreadable
   */
  public List<ArchiveFile> partsOf(Revision revision) {
    if (revision.isAfter(files.getFirst().revision())) {
      throw new FutureRevisionException(revision, newest());
    }
    List<ArchiveFile> parts = findParts(revision);
    if (!parts.isEmpty()) {
      return parts;
    }
    requireReadable(Instant.MIN, Instant.MAX); // The revision may be in an unreadable file.
    requireNoGap(revision);
    Revision next =
        fullBackups()
            .map(ArchiveFile::header)
            .map(header -> header.compactRevision().orElse(header.revision()))
            .filter(revision::isBefore)
            .min(Comparator.naturalOrder())
            .orElse(files.getFirst().revision());
    throw new CompactedException(revision, next);
  }

  /** Throws at the first gap between {@code revision} and the full backup before it. */
  private void requireNoGap(Revision revision) {
    Revision base =
        fullBackups()
            .map(ArchiveFile::revision)
            .filter(revision::isAfter)
            .findFirst()
            .orElse(Revision.ZERO);
    for (Gap gap : gaps()) {
      if (!gap.after().isBefore(base) && gap.after().isBefore(revision)) {
        String remedy =
            gap.after().equals(Revision.ZERO) ? "" : ", or assemble revision " + gap.after();
        throw new InvalidBackupException(
            "of revision " + revision,
            Problem.INCOMPLETE,
            gap.text() + "; put it back into the target" + remedy);
      }
    }
  }

  /** These files without the damaged one called {@code name}, if {@code revision} needs no more. */
  public Optional<ArchiveFiles> without(String name, Revision revision) {
    List<ArchiveFile> rest = files.stream().filter(it -> !it.source().name().equals(name)).toList();
    return Optional.of(new ArchiveFiles(rest, unreadable))
        .filter(others -> rest.size() < files.size() && !others.findParts(revision).isEmpty());
  }

  /**
   * The files that list the leases of {@code revision}, oldest first: the last at or before it and
   * the first at or after it. If those do not list all leases, the last earlier file that does is
   * needed too, and {@code base}, whose newest versions have no TTL of their own.
   *
   * @param base the full backup that the revision is assembled from
   */
  public List<ArchiveFile> around(Revision revision, ArchiveFile base) {
    Comparator<ArchiveFile> order = Comparator.comparing(ArchiveFile::revision);
    List<ArchiveFile> earlier =
        files.stream().filter(file -> !file.revision().isAfter(revision)).toList();
    return Stream.of(
            Optional.of(base).filter(file -> file.fileHeader().hasTtls()),
            earlier.stream().filter(file -> file.fileHeader().listsAllLeases()).max(order),
            earlier.stream().max(order),
            files.stream().filter(file -> !file.revision().isBefore(revision)).min(order))
        .flatMap(Optional::stream)
        .distinct()
        .sorted(order)
        .toList();
  }

  private List<ArchiveFile> findParts(Revision revision) {
    return fullBackups()
        .map(backup -> partsAfter(backup, revision))
        .filter(parts -> !parts.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  /**
   * The chain of files that starts with {@code backup}; empty if it does not reach {@code
   * revision}.
   */
  private List<ArchiveFile> partsAfter(ArchiveFile backup, Revision revision) {
    BackupHeader header = backup.header();
    if (header.isReadableAt(revision)) {
      return List.of(backup);
    }
    if (header.revision().isAfter(revision)) {
      return List.of();
    }
    List<ArchiveFile> parts = new ArrayList<>(List.of(backup));
    Revision reached = header.revision();
    for (ArchiveFile file : byStart()) {
      if (!file.isFull() && !start(file).isAfter(reached) && file.revision().isAfter(reached)) {
        parts.add(file);
        reached = file.revision();
      }
      if (!reached.isBefore(revision)) {
        return List.copyOf(parts);
      }
    }
    return List.of();
  }

  private Stream<ArchiveFile> fullBackups() {
    return files.stream().filter(ArchiveFile::isFull);
  }
}
