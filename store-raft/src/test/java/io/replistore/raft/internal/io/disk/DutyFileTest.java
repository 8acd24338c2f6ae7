package io.replistore.raft.internal.io.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.internal.common.duty.DutyKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DutyFileTest {
  @TempDir Path directory;

  @Test
  void longestState_fitsIntoTheSpaceThatTheFirstLoadAllocates() throws IOException {
    DutyFile file = new DutyFile(directory);
    assertThat(file.load()).isEmpty();
    long allocated = Files.size(directory.resolve(DutyFile.NAME));
    String longest =
        Stream.of(DutyKind.values())
            .map(kind -> kind + (" " + Long.MIN_VALUE).repeat(3) + "\n")
            .collect(Collectors.joining());
    file.save(longest);
    assertThat(file.load()).isEqualTo(longest);
    file.save("short\n");
    assertThat(file.load()).isEqualTo("short\n");
    assertThat(directory.resolve(DutyFile.NAME)).hasSize(allocated);
  }

  @Test
  void damagedFile_isIgnored() throws IOException {
    new DutyFile(directory).save("SNAPSHOT 1 1 0\n");
    Path path = directory.resolve(DutyFile.NAME);
    Files.writeString(path, Files.readString(path).replace("SNAPSHOT 1", "SNAPSHOT 9"));
    assertThat(new DutyFile(directory).load()).isEmpty();
  }

  @Test
  void closed_writesNothing() throws IOException {
    DutyFile file = new DutyFile(directory);
    file.close();
    file.save("late\n");
    assertThat(directory).isEmptyDirectory();
  }
}
