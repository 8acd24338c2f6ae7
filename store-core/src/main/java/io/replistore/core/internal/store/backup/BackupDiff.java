package io.replistore.core.internal.store.backup;

import io.replistore.api.backup.BackupDifference;
import io.replistore.core.internal.store.backup.format.KeyVersion;
import io.replistore.core.internal.store.backup.format.RevisionFilter;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Iterates over two backups in step and finds the keys that differ. Not thread-safe. */
public final class BackupDiff implements AutoCloseable {
  private final RevisionFilter before;
  private final RevisionFilter after;
  private @Nullable KeyVersion old;
  private @Nullable KeyVersion changed;

  /** Compares both from their current positions, and takes over closing them. */
  public BackupDiff(RevisionFilter before, RevisionFilter after) {
    this.before = before;
    this.after = after;
    try {
      this.old = before.next();
      this.changed = after.next();
    } catch (RuntimeException | Error e) {
      close();
      throw e;
    }
  }

  /** The next key that differs, or null at the end. */
  public @Nullable BackupDifference next() {
    while (old != null || changed != null) {
      KeyVersion one = old;
      KeyVersion other = changed;
      int order = compare(one, other);
      if (order <= 0) {
        old = before.next();
      }
      if (order >= 0) {
        changed = after.next();
      }
      if (order != 0) {
        return order < 0 ? difference(one, null) : difference(null, other);
      }
      // Whether a version has its TTL depends on the file.
      if (one != null && other != null && !one.withTtl(0).equals(other.withTtl(0))) {
        return difference(one, other);
      }
    }
    return null;
  }

  /** Compares by key. Null marks the end of a backup and sorts last. */
  private static int compare(@Nullable KeyVersion one, @Nullable KeyVersion other) {
    if (one == null || other == null) {
      return one == null ? 1 : -1;
    }
    return one.key().compareTo(other.key());
  }

  private static BackupDifference difference(
      @Nullable KeyVersion old, @Nullable KeyVersion changed) {
    KeyVersion any = old == null ? changed : old;
    if (any == null) {
      throw new IllegalStateException("both versions are null");
    }
    return new BackupDifference(
        any.key(),
        Optional.ofNullable(old).map(KeyVersion::toKeyValue),
        Optional.ofNullable(changed).map(KeyVersion::toKeyValue));
  }

  @Override
  public void close() {
    try (RevisionFilter one = before;
        RevisionFilter other = after) {
      old = null;
      changed = null;
    }
  }
}
