package io.replistore.raft.internal.common.notes;

import io.replistore.api.error.StorageException;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/** Notes on the heap, whose writes can fail. */
public final class FakeNotes implements Notes {
  private final Map<Note, String> texts = new EnumMap<>(Note.class);

  public boolean isUnwritable;

  @Override
  public Optional<String> read(Note note) {
    return Optional.ofNullable(texts.get(note));
  }

  @Override
  public void write(Note note, String text) {
    if (isUnwritable) {
      throw new StorageException("no space left", null);
    }
    texts.put(note, text);
  }

  @Override
  public void delete(Note note) {
    texts.remove(note);
  }
}
