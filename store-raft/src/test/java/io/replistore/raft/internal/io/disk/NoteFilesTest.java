package io.replistore.raft.internal.io.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.error.StorageException;
import io.replistore.core.internal.common.duty.DutyKind;
import io.replistore.core.internal.store.members.ClusterVersion;
import io.replistore.raft.internal.common.notes.Note;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class NoteFilesTest {
  @TempDir Path root;
  private NoteFiles notes;

  /** A file with {@code text} and {@code checksum}, and spaces up to {@code bytesMin}. */
  private record Stored(String path, String text, String checksum, int bytesMin) {
    String content() {
      return text + checksum + " ".repeat(Math.max(0, bytesMin - (text + checksum).length()));
    }
  }

  /** Other releases read these files after an upgrade or a rollback, so no row may change. */
  private static Stored stored(Note note) {
    return switch (note) {
      case DIVERGED -> new Stored("meta/DIVERGED", "why", "", 0);
      case CLONED -> new Stored("meta/CLONED", "why", "", 0);
      case REPLACED -> new Stored("meta/REPLACED", "why", "", 0);
      case WITNESS -> new Stored("meta/WITNESS", "", "", 0);
      case DISPUTED -> new Stored("meta/DISPUTED", "", "", 0);
      case REPAIRS -> new Stored("REPAIRS", "1\n2\n", "", 0);
      case UPGRADE ->
          new Stored(
              "staging/UPGRADE", "format=5\nseconds=9\n", "checksum=crc32c:54cd2d00:19\n", 0);
      case DUTIES ->
          new Stored("staging/DUTIES", "SNAPSHOT 1 1 0\n", "checksum=crc32c:0f468d30:15\n", 2048);
      case OVERLAP -> new Stored("staging/OVERLAP", "PT5S\n", "checksum=crc32c:f14fa5bf:5\n", 2048);
      case CHECK -> new Stored("staging/CHECK", "1 2\n", "checksum=crc32c:46ceb588:4\n", 2048);
      case SESSIONS ->
          new Stored("staging/SESSIONS", "lock\nprocess\n", "checksum=crc32c:b32f5022:13\n", 0);
      case SHRUNK -> new Stored("staging/SHRUNK", "", "", 0);
      case RATIO -> new Stored("staging/RATIO", "3.5 1024\n", "checksum=crc32c:016ade6e:9\n", 0);
    };
  }

  @BeforeEach
  void open() throws IOException {
    Files.createDirectory(root.resolve("meta"));
    notes = new NoteFiles(root);
  }

  @ParameterizedTest
  @EnumSource
  void note_hasItsBytes_survivesAStart_andCanBeDeleted(Note note) throws IOException {
    Stored stored = stored(note);
    Path file = root.resolve(stored.path());
    assertThat(notes.read(note)).isEmpty();

    notes.write(note, stored.text());
    Staging.clear(root, ClusterVersion.V0_4);

    assertThat(Files.readString(file)).isEqualTo(stored.content());
    assertThat(new NoteFiles(root).read(note)).contains(stored.text());
    notes.delete(note);
    assertThat(file).doesNotExist();
  }

  @Test
  void longestStateOfDuties_fitsIntoTheSpaceThatTheFirstReadAllocates() throws IOException {
    Path file = root.resolve(Note.DUTIES.path());
    assertThat(notes.read(Note.DUTIES)).isEmpty();
    long allocated = Files.size(file);
    String longest =
        Stream.of(DutyKind.values())
            .map(kind -> kind + (" " + Long.MIN_VALUE).repeat(3) + "\n")
            .collect(Collectors.joining());
    notes.write(Note.DUTIES, longest);
    assertThat(notes.read(Note.DUTIES)).contains(longest);
    notes.write(Note.DUTIES, "short\n");
    assertThat(notes.read(Note.DUTIES)).contains("short\n");
    assertThat(file).hasSize(allocated);
  }

  @ParameterizedTest
  @EnumSource(names = {"UPGRADE", "DUTIES"})
  void noteWithAChecksum_damagedOrUnreadable_countsAsMissing(Note note) throws IOException {
    Path file = root.resolve(note.path());
    notes.write(note, "one\n");
    Files.writeString(file, Files.readString(file).replace("one", "two"));
    assertThat(notes.read(note)).isEmpty();

    Files.delete(file);
    Files.createDirectory(file);
    assertThat(notes.read(note)).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void write_dataDirectoryWasDeleted_namesTheFile_andDoesNotCreateTheDirectory(Note note) {
    Path deleted = root.resolve("deleted");

    assertThatThrownBy(() -> new NoteFiles(deleted).write(note, ""))
        .isInstanceOf(StorageException.class)
        .hasMessageContaining(deleted.resolve(note.path()).toString());
    assertThat(deleted).doesNotExist();
  }

  @Test
  void closed_overwritesNothing() {
    notes.write(Note.DUTIES, "early\n");
    notes.close();
    notes.write(Note.DUTIES, "late\n");
    assertThat(notes.read(Note.DUTIES)).contains("early\n");
  }
}
