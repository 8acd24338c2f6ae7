package io.replistore.core.internal.store.backup.format;

import io.replistore.api.Revision;
import io.replistore.api.backup.BackupHeader;
import io.replistore.api.cluster.MemberId;
import io.replistore.core.internal.store.codec.StoreMeta;
import io.replistore.core.internal.store.mvcc.StateCopy;
import java.time.Instant;
import java.util.Optional;

/** Builds the headers of new backups. */
public final class BackupHeaders {
  public static final String RELEASE =
      Optional.ofNullable(BackupHeaders.class.getPackage().getImplementationVersion())
          .orElse("unreleased");

  private BackupHeaders() {}

  /** The header of a backup of {@code state} taken by {@code member}. */
  public static BackupHeader of(
      StateCopy state, String cluster, MemberId member, boolean withHistory, Instant now) {
    StoreMeta meta = state.meta();
    Revision revision = Revision.of(meta.revision());
    return new BackupHeader(
        BackupFormat.VERSION,
        cluster,
        clusterId(state.members().clusterId()),
        member,
        revision,
        withHistory ? meta.lastCompaction() : Optional.of(revision),
        meta.size().latestBytes(),
        now,
        RELEASE);
  }

  /** Formats a cluster ID for a backup header; 0 means none. */
  public static Optional<String> clusterId(long id) {
    return id == 0 ? Optional.empty() : Optional.of(String.format("%016x", id));
  }

  /** A copy of {@code header} for a file that ends at an earlier revision. */
  public static BackupHeader endingAt(long revision, BackupHeader header) {
    return spanning(header.compactRevision(), Revision.of(revision), header);
  }

  /** A copy of {@code header} for a file with a different revision range. */
  public static BackupHeader spanning(Optional<Revision> from, Revision to, BackupHeader header) {
    return new BackupHeader(
        header.format(),
        header.cluster(),
        header.clusterId(),
        header.member(),
        to,
        from,
        header.liveBytes(),
        header.createdAt(),
        header.release());
  }
}
