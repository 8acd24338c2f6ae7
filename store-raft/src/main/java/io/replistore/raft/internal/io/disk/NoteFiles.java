package io.replistore.raft.internal.io.disk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import io.replistore.api.error.StorageException;
import io.replistore.core.internal.store.storage.DurableFiles;
import io.replistore.core.internal.store.storage.FileRetries;
import io.replistore.raft.internal.common.notes.Note;
import io.replistore.raft.internal.common.notes.Note.Content;
import io.replistore.raft.internal.common.notes.Note.Durability;
import io.replistore.raft.internal.common.notes.Notes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The notes in a data directory. */
public final class NoteFiles implements Notes {
  /** The size of a file that is overwritten in place. */
  private static final int FIXED_BYTES = 2_048;

  private static final int READ_BYTES_MAX = 1 << 20;

  private final Path root;

  /** The files that are overwritten in place, and whose names are durable. */
  private final Set<Note> named = ConcurrentHashMap.newKeySet();

  private volatile boolean isClosed;

  public NoteFiles(Path root) {
    this.root = root;
  }

  /** Also allocates a missing file of a fixed size, while the volume is likely to have space. */
  @Override
  public Optional<String> read(Note note) {
    try {
      if (Files.exists(fileOf(note))) {
        return switch (note.content()) {
          case EMPTY -> Optional.of("");
          case TEXT -> Optional.of(textOf(note));
          case CHECKSUMMED -> Checksums.unseal(textOf(note));
        };
      }
      if (note.durability() == Durability.IN_PLACE) {
        writeUnsynced(note, "");
      }
    } catch (IOException e) {
      // A note with a checksum may get lost. Its next write reports a failure that lasts.
      if (note.content() != Content.CHECKSUMMED) {
        throw new StorageException("cannot read " + fileOf(note), e);
      }
    }
    return Optional.empty();
  }

  private String textOf(Note note) throws IOException {
    try (InputStream in = Files.newInputStream(fileOf(note))) {
      return note.durability() == Durability.IN_PLACE
          ? new String(in.readNBytes(FIXED_BYTES), UTF_8).stripTrailing() + "\n"
          : new String(in.readNBytes(READ_BYTES_MAX), UTF_8);
    }
  }

  @Override
  public void write(Note note, String text) {
    try {
      switch (note.durability()) {
        case ATOMIC -> replace(note, text);
        case IN_PLACE -> overwrite(note, text);
        case SYNCED_NAME -> {
          writeUnsynced(note, text);
          DurableFiles.syncDirectory(directoryOf(note));
        }
        case UNSYNCED -> writeUnsynced(note, text);
      }
    } catch (IOException e) {
      throw new StorageException("cannot write " + fileOf(note), e);
    }
  }

  private void replace(Note note, String text) throws IOException {
    if (isStaged(note) && !Files.isDirectory(directoryOf(note))) {
      DurableFiles.syncNameIfPossible(Staging.create(root));
    }
    DurableFiles.replace(fileOf(note), encode(note, text).getBytes(UTF_8));
  }

  private void overwrite(Note note, String text) throws IOException {
    if (isClosed) {
      return;
    }
    writeUnsynced(note, text);
    DurableFiles.syncFile(fileOf(note));
    if (!named.contains(note)) {
      DurableFiles.syncDirectory(directoryOf(note));
      DurableFiles.syncNameIfPossible(directoryOf(note));
      named.add(note);
    }
  }

  void writeUnsynced(Note note, String text) throws IOException {
    if (isStaged(note)) {
      Staging.create(root);
    }
    String content = encode(note, text);
    if (note.durability() == Durability.IN_PLACE) {
      // A truncation would give up the file's space.
      String padding = " ".repeat(FIXED_BYTES - content.length());
      Files.writeString(fileOf(note), content + padding, CREATE, WRITE);
    } else {
      Files.writeString(fileOf(note), content);
    }
  }

  private static String encode(Note note, String text) {
    return note.content() == Content.CHECKSUMMED ? Checksums.seal(text) : text;
  }

  @Override
  public void delete(Note note) {
    try {
      FileRetries.SYSTEM.delete(fileOf(note));
      if (note.durability() != Durability.UNSYNCED) {
        DurableFiles.syncDirectory(directoryOf(note));
      }
      named.remove(note);
    } catch (IOException e) {
      throw new StorageException("cannot delete " + fileOf(note), e);
    }
  }

  private Path fileOf(Note note) {
    return root.resolve(note.path());
  }

  private Path directoryOf(Note note) {
    return fileOf(note).resolveSibling("");
  }

  private static boolean isStaged(Note note) {
    return note.path().startsWith(Staging.NAME);
  }

  /** Ends all overwriting in place, because the path may now belong to another process. */
  void close() {
    isClosed = true;
  }
}
