package io.replistore.raft.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.error.InvalidConfigException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The names and the directories of clusters. */
class ClusterDirectoryTest {
  @TempDir Path root;

  @Test
  void open_inMemory_hasAUniqueNameWhileItIsOpen() {
    ClusterDirectory one = ClusterDirectory.open(Optional.empty(), 3);
    try (ClusterDirectory other = ClusterDirectory.open(Optional.empty(), 3)) {
      assertThat(other.name()).isNotEqualTo(one.name());
      assertThat(other.address("a")).isNotEqualTo(one.address("a"));
    }
    one.close();
    one.close();
    try (ClusterDirectory next = ClusterDirectory.open(Optional.empty(), 3)) {
      assertThat(next.name()).isEqualTo(one.name());
    }
  }

  @Test
  void close_inMemory_removesTheDirectory() throws IOException {
    ClusterDirectory context = ClusterDirectory.open(Optional.empty(), 1);
    Path member = Files.createDirectory(context.directory("a"));
    Files.createFile(member.resolve("file"));

    context.close();

    assertThat(member.getParent()).doesNotExist();
  }

  @Test
  void close_onDisk_keepsTheDirectoryAndTheName() {
    String name;
    try (ClusterDirectory context = ClusterDirectory.open(Optional.of(root), 3)) {
      name = context.name();
    }
    try (ClusterDirectory context = ClusterDirectory.open(Optional.of(root), 3)) {
      assertThat(context.name()).isEqualTo(name);
    }
    assertThatThrownBy(() -> ClusterDirectory.open(Optional.of(root), 5))
        .isInstanceOf(InvalidConfigException.class);
  }
}
