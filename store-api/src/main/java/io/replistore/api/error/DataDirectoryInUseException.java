package io.replistore.api.error;

import java.nio.file.Path;

/** The data directory is locked by another open store; nothing was opened. */
public final class DataDirectoryInUseException extends RequestException {
  private static final long serialVersionUID = 1L;

  private final transient Path directory;

  /** Reports that {@code directory} is locked by another store. */
  public DataDirectoryInUseException(Path directory) {
    super(
        "the data directory is in use by another open store; close that one, or choose another"
            + " directory: "
            + directory);
    this.directory = directory;
  }

  /** Returns the directory that was given. */
  public Path directory() {
    return directory;
  }
}
