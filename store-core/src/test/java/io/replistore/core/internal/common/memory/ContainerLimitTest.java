package io.replistore.core.internal.common.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ContainerLimitTest {
  @TempDir private Path root;

  private void write(String file, String line) throws IOException {
    Files.createDirectories(root.resolve(file).getParent());
    Files.writeString(root.resolve(file), line + "\n");
  }

  @Test
  void read_noFilesOrNoLimit_isNone() throws IOException {
    assertThat(ContainerLimit.read(root)).isEqualTo(ContainerLimit.NONE);

    write("sys/fs/cgroup/memory.max", "max");
    write("sys/fs/cgroup/memory/memory.limit_in_bytes", "9223372036854771712");

    assertThat(ContainerLimit.read(root)).isEqualTo(ContainerLimit.NONE);
  }

  @Test
  void read_version1() throws IOException {
    write("sys/fs/cgroup/memory/memory.limit_in_bytes", "1000");

    assertThat(ContainerLimit.read(root)).isEqualTo(1000);
  }

  @Test
  void read_nestedGroups_isTheLowestLimit() throws IOException {
    write("proc/self/cgroup", "0::/system.slice/app.service");
    write("sys/fs/cgroup/memory.max", "3000");
    write("sys/fs/cgroup/system.slice/memory.max", "1000");
    write("sys/fs/cgroup/system.slice/app.service/memory.max", "2000");

    assertThat(ContainerLimit.read(root)).isEqualTo(1000);
  }
}
