package io.replistore.core.internal.store.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileRetriesTest {
  @TempDir Path root;

  private final List<Long> pauses = new ArrayList<>();
  private final FileRetries retries = new FileRetries(300, pauses::add);

  @Test
  void run_fileIsReleased_succeeds() throws IOException {
    List<IOException> failures =
        List.of(
            new FileSystemException("f", null, "it is being used by another process"),
            new AccessDeniedException("f"),
            new DirectoryNotEmptyException("d"));

    String result =
        retries.run(() -> {
          if (pauses.size() < failures.size()) {
            throw failures.get(pauses.size());
          }
          return "done";
        });

    assertThat(result).isEqualTo("done");
    assertThat(pauses).containsExactly(1L, 2L, 4L);
  }

  @Test
  void delete_keepsFailing_throwsAfterTheTimeout() throws IOException {
    Files.createFile(root.resolve("file"));

    assertThatThrownBy(() -> retries.delete(root)).isInstanceOf(DirectoryNotEmptyException.class);
    assertThat(pauses).containsExactly(1L, 2L, 4L, 8L, 16L, 32L, 64L, 100L, 100L);
  }

  @Test
  void move_fileIsMissing_throwsAtOnce() {
    assertThatThrownBy(() -> retries.move(root.resolve("a"), root.resolve("b")))
        .isInstanceOf(NoSuchFileException.class);
    assertThat(pauses).isEmpty();
  }

  @Test
  void delete_interrupted_throwsTheFailureAndKeepsTheInterrupt() throws IOException {
    Files.createFile(root.resolve("file"));
    FileRetries endless = new FileRetries(Long.MAX_VALUE, Thread::sleep);

    Thread.currentThread().interrupt();
    try {
      assertThatThrownBy(() -> endless.delete(root)).isInstanceOf(DirectoryNotEmptyException.class);
    } finally {
      assertThat(Thread.interrupted()).isTrue();
    }
  }
}
