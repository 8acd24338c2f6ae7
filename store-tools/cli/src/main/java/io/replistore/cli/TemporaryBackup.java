package io.replistore.cli;

import io.replistore.api.error.StorageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A file for a backup that only one command needs. Closing deletes it. */
record TemporaryBackup(Path path) implements AutoCloseable {
  TemporaryBackup() {
    this(RandomFile.temporaryPath());
  }

  @Override
  public void close() {
    try {
      Files.deleteIfExists(path);
    } catch (IOException e) {
      throw new StorageException("cannot delete " + path, e);
    }
  }
}
