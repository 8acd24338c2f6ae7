package io.replistore.core.internal.store.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** What is made durable, and in which order. */
class DurableFilesTest {
  @TempDir Path root;

  /** A power failure loses a directory and its content unless its parent was synced. */
  @Test
  void createDirectories_severalAreMissing_syncsTheParentOfEach() throws IOException {
    List<Path> synced = new ArrayList<>();
    Path deepest = root.resolve("var/orders/node-a");

    DurableFiles.createDirectories(
        deepest,
        Files::createDirectory,
        parent -> {
          try (var children = Files.list(parent)) {
            assertThat(children).hasSize(1);
          }
          synced.add(parent);
        });

    assertThat(synced).containsExactly(root, root.resolve("var"), root.resolve("var/orders"));
    assertThat(deepest).isDirectory();
  }

  @Test
  void createDirectories_alreadyExists_syncsNothing() throws IOException {
    List<Path> synced = new ArrayList<>();

    DurableFiles.createDirectories(root, Files::createDirectory, synced::add);

    assertThat(synced).isEmpty();
  }

  /**
   * Files that another process deletes concurrently cannot be walked. Paths over the system's
   * length limit fail the same way, but deterministically.
   */
  @Test
  @EnabledOnOs(OS.LINUX) // other systems have different limits
  void deleteTree_cannotBeWalked_throwsTheDeclaredException() throws IOException {
    Path upper = Files.createDirectories(root.resolve("upper").resolve(deepPath()));
    Files.createDirectories(root.resolve("lower").resolve(deepPath()));
    Path tooDeep = Files.move(root.resolve("lower"), upper.resolve("lower"));
    try {
      assertThatThrownBy(() -> DurableFiles.deleteTree(root.resolve("upper")))
          .isInstanceOf(IOException.class);
    } finally {
      Files.move(tooDeep, root.resolve("lower"));
    }
  }

  /** More than half the maximum path length. */
  private static String deepPath() {
    return ("d".repeat(200) + "/").repeat(12);
  }
}
