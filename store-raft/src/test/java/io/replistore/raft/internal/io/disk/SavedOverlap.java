package io.replistore.raft.internal.io.disk;

import io.replistore.raft.internal.common.notes.Note;
import java.nio.file.Path;
import java.time.Duration;

/** Saves a test the wait of an empty instance for its name. */
public final class SavedOverlap {
  private SavedOverlap() {}

  /** Makes a closed data directory look as if its instance had waited for {@code time}. */
  public static void set(Path directory, Duration time) {
    new NoteFiles(directory).write(Note.OVERLAP, time + "\n");
  }
}
