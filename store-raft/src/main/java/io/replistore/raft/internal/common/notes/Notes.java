package io.replistore.raft.internal.common.notes;

import io.replistore.api.error.StorageException;
import java.util.Optional;

/**
 * Stores each {@link Note} of one member. The methods block, and throw {@link StorageException} if
 * the disk fails. Any thread, but only one at a time for each note.
 */
public interface Notes {
  /** The text that was written last; empty if the note is missing. */
  Optional<String> read(Note note);

  void write(Note note, String text);

  void delete(Note note);

  /** Creates or deletes a note without text. */
  default void mark(Note note, boolean isSet) {
    if (isSet) {
      write(note, "");
    } else {
      delete(note);
    }
  }
}
