package io.replistore.api.error;

import java.nio.file.Path;

/**
 * The data on disk has a format that this release cannot read, for example because a newer release
 * has written it. Nothing was opened or changed.
 */
public final class UnsupportedFormatException extends RequestException {
  private static final long serialVersionUID = 1L;

  private final transient Path directory;
  private final int found;
  private final int supported;

  /** Reports that {@code directory} has format version {@code found}. */
  public UnsupportedFormatException(Path directory, int found, int supported) {
    super(
        "the data has format version "
            + found
            + "; this release reads up to "
            + supported
            + ": "
            + directory);
    this.directory = directory;
    this.found = found;
    this.supported = supported;
  }

  /** Reports that the part of the data called {@code what} has format version {@code found}. */
  public UnsupportedFormatException(String what, int found, int supported) {
    super(
        what
            + " has format version "
            + found
            + "; this release reads up to "
            + supported
            + ", and a newer release has written it");
    this.directory = Path.of("");
    this.found = found;
    this.supported = supported;
  }

  /** Returns the directory that was given; empty if the exception is about a part of the data. */
  public Path directory() {
    return directory;
  }

  /** Returns the format version on disk. */
  public int found() {
    return found;
  }

  /** Returns the newest format version that this release reads. */
  public int supported() {
    return supported;
  }
}
