package io.replistore.api.error;

import java.nio.file.Path;

/** The data directory belongs to another cluster or member; nothing was opened or changed. */
public final class DataDirectoryMismatchException extends RequestException {
  private static final long serialVersionUID = 1L;

  private final transient Path directory;
  private final String expected;
  private final String found;

  /** Reports that {@code directory} belongs to {@code found} instead of {@code expected}. */
  public DataDirectoryMismatchException(Path directory, String expected, String found) {
    super("the data directory belongs to " + found + ", not to " + expected + ": " + directory);
    this.directory = directory;
    this.expected = expected;
    this.found = found;
  }

  /** Returns the directory that was given. */
  public Path directory() {
    return directory;
  }

  /** Returns the cluster or member that the directory should belong to. */
  public String expected() {
    return expected;
  }

  /** Returns the cluster or member that the directory belongs to. */
  public String found() {
    return found;
  }
}
