package io.replistore.core.internal.recipes.config.stored;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The index of a history. Older versions are computed by undoing diffs, starting from the newest
 * one, so a small change of a large configuration needs little space.
 *
 * @param seenAt a revision at which the store had the newest version
 * @param digest the {@link Fingerprint#digest} of that version
 * @param copy its values, if they are small. They bridge changes that no view has observed
 * @param emptySince when the {@code HistorySweeper} first found no values, or {@link
 *     Authorship#NO_TIME}
 * @param versions oldest first; never empty
 */
public record HistoryHead(
    Revision seenAt, Bytes digest, Optional<Bytes> copy, long emptySince, List<Version> versions) {

  private static final int DIFF_BYTES_MAX = 512 << 10;
  private static final int COPY_BYTES_MAX = 16 << 10;

  /**
   * An entry of the index.
   *
   * @param bytes the size of its diff; 0 if that is not stored
   * @param isMerged whether it combines several writes, and so has no single author
   */
  public record Version(Revision revision, long bytes, boolean isMerged, Authorship author) {
    Version withoutDiff() {
      return new Version(revision, 0, isMerged, author);
    }
  }

  /** A history that has only {@code first}. */
  public static HistoryHead startingAt(StoredValues first, Fingerprint fingerprint) {
    Revision revision = first.entries().isEmpty() ? first.revision() : first.newestPut();
    return of(first, fingerprint, List.of(new Version(revision, 0, false, Authorship.UNKNOWN)), 0);
  }

  public static HistoryHead of(
      StoredValues newest, Fingerprint fingerprint, List<Version> versions, long copyBytesMax) {

    Optional<Bytes> copy =
        fingerprint.bytes() <= copyBytesMax
            ? Optional.of(
                ConfigDiff.between(newest.content(), ConfigContent.EMPTY)
                    .encode(Fields.Layout.BINARY))
            : Optional.empty();
    return new HistoryHead(
        newest.revision(), fingerprint.digest(), copy, Authorship.NO_TIME, versions);
  }

  public Version newest() {
    return versions.getLast();
  }

  public boolean endsWith(ConfigContent content) {
    return digest.equals(Fingerprint.of(content).digest());
  }

  public Optional<ConfigContent> copiedContent() {
    return copy.flatMap(ConfigDiff::decode).map(deletion -> deletion.undo(ConfigContent.EMPTY));
  }

  /** The version that {@code diff} makes of the newest one, resulting in {@code now}. */
  public Version next(ConfigDiff diff, long bytes, StoredValues now, Authorship author) {
    // A delete leaves no revision, except in the key that a validated change puts with it.
    Revision marked = now.modRevision(now.prefix());
    Revision deleted = marked.isAfter(seenAt) ? marked : now.revision();
    Set<Revision> writes =
        diff.edits().stream()
            .map(edit ->
                edit.after().isEmpty()
                    ? deleted
                    : now.modRevision(now.prefix().concat(edit.name())))
            .collect(Collectors.toSet());
    return new Version(Collections.max(writes), bytes, writes.size() > 1, author);
  }

  /** Appends {@code version}, and drops the oldest ones that exceed the bounds. */
  public HistoryHead with(
      Version version,
      StoredValues now,
      Fingerprint fingerprint,
      StoreLimits limits,
      int versionsMax) {
    int bytesMax =
        Math.min(DIFF_BYTES_MAX, Math.min(limits.valueBytesMax(), limits.requestBytesMax()) / 2);
    List<Version> kept = new ArrayList<>(versions);
    kept.add(version);
    while (kept.size() > versionsMax || kept.stream().mapToLong(Version::bytes).sum() > bytesMax) {
      Version oldest = kept.remove(0);
      if (oldest.bytes() > 0) {
        kept.add(0, oldest.withoutDiff()); // a revert to it needs only the later diffs
      }
    }
    return of(now, fingerprint, kept, Math.min(COPY_BYTES_MAX, bytesMax / 4));
  }

  public HistoryHead withAuthors(Map<Revision, Authorship> authors) {
    List<Version> attributed =
        versions.stream()
            .map(one ->
                one.isMerged()
                    ? one
                    : new Version(
                        one.revision(),
                        one.bytes(),
                        false,
                        authors.getOrDefault(one.revision(), one.author())))
            .toList();
    return new HistoryHead(seenAt, digest, copy, emptySince, attributed);
  }

  /** Notes that the store still had the newest version at {@code revision}. */
  public HistoryHead alsoSeenAt(Revision revision) {
    return revision.isAfter(seenAt)
        ? new HistoryHead(revision, digest, copy, emptySince, versions)
        : this;
  }

  public HistoryHead withEmptySince(long epochMillis) {
    return new HistoryHead(seenAt, digest, copy, epochMillis, versions);
  }

  public Bytes encode(Fields.Layout layout) {
    Fields out = new Fields(layout).add(seenAt.value()).add(digest).add(copy).add(emptySince);
    for (Version version : versions) {
      Authorship author = version.author();
      out.add(version.revision().value()).add(version.bytes()).add(version.isMerged());
      out.add(author.epochMillis())
          .add(Bytes.utf8(author.instance()))
          .add(Bytes.utf8(author.user()));
    }
    return out.toBytes();
  }

  /** Empty if it is damaged, or was copied from a store with higher revisions. */
  public static Optional<HistoryHead> decode(KeyValue stored) {
    return Fields.decode(
            stored.value(),
            in ->
                new HistoryHead(
                    Revision.of(in.getLong()),
                    Fields.read(in),
                    Fields.readOptional(in),
                    in.getLong(),
                    readVersions(in)))
        .filter(head -> head.seenAt().isBefore(stored.modRevision()));
  }

  private static List<Version> readVersions(ByteBuffer in) {
    List<Version> versions = new ArrayList<>();
    do {
      versions.add(
          new Version(
              Revision.of(in.getLong()),
              in.getLong(),
              in.get() != 0,
              new Authorship(in.getLong(), Fields.read(in).utf8(), Fields.read(in).utf8())));
    } while (in.hasRemaining());
    return versions;
  }
}
