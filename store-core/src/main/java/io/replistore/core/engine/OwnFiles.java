package io.replistore.core.engine;

import io.replistore.api.backup.BackupTarget;
import io.replistore.api.error.InvalidBackupException;
import io.replistore.api.error.StorageException;
import io.replistore.core.backup.BackupName;
import io.replistore.core.backup.format.BackupReader;
import io.replistore.core.backup.format.BackupSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Distinguishes this cluster's backup files from those of other clusters with the same name, such
 * as a lost cluster or a trial one. Their backups may be the only copies. Not thread-safe.
 */
final class OwnFiles {
  private static final Logger log = LoggerFactory.getLogger(OwnFiles.class);

  private final BackupTarget target;
  private final Supplier<Optional<String>> founding;

  /** Cached results, because rereading every file could be slow. */
  private final Map<BackupName, Boolean> known = new HashMap<>();

  /** Selects the files in {@code target} that have the cluster ID {@code founding}. */
  OwnFiles(BackupTarget target, Supplier<Optional<String>> founding) {
    this.target = target;
    this.founding = founding;
  }

  /** This cluster's files among {@code files}, which must be the complete listing. */
  List<BackupName> among(List<BackupName> files) {
    known.keySet().retainAll(files);
    return files.stream().filter(this::contains).toList();
  }

  boolean contains(BackupName file) {
    return Boolean.TRUE.equals(known.computeIfAbsent(file, this::isOwn));
  }

  /** Null if the file cannot be read at the moment. */
  private @Nullable Boolean isOwn(BackupName file) {
    BackupSource source = BackupSource.of(file.text(), () -> target.read(file.text()));
    try {
      return BackupReader.headerOf(source).founding().equals(founding.get());
    } catch (InvalidBackupException e) {
      return false; // The owner is unknown.
    } catch (StorageException e) {
      log.debug("cannot read a file in the backup target", e);
      return null;
    }
  }
}
