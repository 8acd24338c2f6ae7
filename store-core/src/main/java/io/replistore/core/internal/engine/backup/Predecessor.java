package io.replistore.core.internal.engine.backup;

import static java.util.stream.Collectors.groupingBy;

import io.replistore.core.internal.store.backup.ArchiveFile;
import io.replistore.core.internal.store.backup.RevisionJump;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The newest backup of an earlier cluster with this name, whose data this cluster lacks because it
 * was bootstrapped empty.
 */
record Predecessor(ArchiveFile newest) {
  /**
   * Requires evidence of all parts: this cluster has an ID and was neither restored nor recovered,
   * and the other has another ID, was written to, and has made no backup since this one's first.
   *
   * @param files all files with the cluster's name
   * @param first when the oldest known backup of this cluster was started
   */
  static Optional<Predecessor> find(
      List<ArchiveFile> files, Optional<String> id, long revision, Instant first) {
    if (id.isEmpty() || revision >= RevisionJump.after(0)) {
      return Optional.empty();
    }
    Comparator<ArchiveFile> byTime = Comparator.comparing(ArchiveFile::time);
    return files.stream()
        .filter(file -> file.header().clusterId().isPresent() && !file.clusterId().equals(id.get()))
        .collect(groupingBy(ArchiveFile::clusterId))
        .values()
        .stream()
        .map(ofOne -> Collections.max(ofOne, byTime))
        .filter(last -> last.revision().value() > 1 && last.time().isBefore(first))
        .max(byTime)
        .map(Predecessor::new);
  }

  String describe() {
    return ("this cluster was bootstrapped empty, but its backup target has %s of the other"
            + " cluster ID %s, at revision %s. If the current data is right, move that cluster's"
            + " backups away. If they hold data that this cluster has lost, stop all members, move"
            + " their data directories and the later backups away, and start them with"
            + " replistore.restore-from (restoreFrom)")
        .formatted(newest.name().text(), newest.clusterId(), newest.revision());
  }
}
