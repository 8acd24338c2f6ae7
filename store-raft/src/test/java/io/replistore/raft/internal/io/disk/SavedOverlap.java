package io.replistore.raft.internal.io.disk;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;

/** Saves a test the wait of an empty instance for its name. */
public final class SavedOverlap {
  private SavedOverlap() {}

  /** Makes a closed data directory look as if its instance had waited for {@code time}. */
  public static void set(Path directory, Duration time) {
    try {
      new DutyFile(directory.resolve("staging"), DutyFile.OVERLAP).save(time + "\n");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
