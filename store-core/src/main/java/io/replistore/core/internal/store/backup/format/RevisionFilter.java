package io.replistore.core.internal.store.backup.format;

import io.replistore.api.Bytes;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Filters a stream of versions to the keys that existed at a revision. Not thread-safe. */
public final class RevisionFilter implements AutoCloseable {
  private final Supplier<@Nullable KeyVersion> versions;
  private final Bytes start;
  private final long revision;
  private final Closing source;

  /** The last key that was returned or found deleted; initially empty. */
  private Bytes decided = Bytes.empty();

  /** Closes the underlying source. */
  interface Closing extends AutoCloseable {
    @Override
    void close();
  }

  /**
   * Reads from {@code versions}, which supplies them in key order, newest first, and null at the
   * end. Keys below {@code start} are skipped.
   */
  public RevisionFilter(
      Supplier<@Nullable KeyVersion> versions, Bytes start, long revision, Closing source) {
    this.versions = versions;
    this.start = start;
    this.revision = revision;
    this.source = source;
  }

  /** The next key as it was at the revision; null after the last one. */
  public @Nullable KeyVersion next() {
    for (KeyVersion version = versions.get(); version != null; version = versions.get()) {
      boolean isOver = version.key().equals(decided) || version.key().compareTo(start) < 0;
      if (version.mod() > revision || isOver) {
        continue;
      }
      decided = version.key();
      if (!version.deleted()) {
        return version;
      }
    }
    return null;
  }

  @Override
  public void close() {
    source.close();
  }
}
