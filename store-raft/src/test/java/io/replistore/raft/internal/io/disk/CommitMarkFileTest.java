package io.replistore.raft.internal.io.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.raft.internal.common.wire.ClusterId;
import io.replistore.raft.internal.io.jraft.AppliedEntry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CommitMarkFileTest {
  private static final DirectoryIdentity OWNER =
      new DirectoryIdentity("orders", "a", 0, 0).with(new ClusterId(7, true)).with(3);
  private static final List<AppliedEntry> MARKS =
      List.of(new AppliedEntry(10, 1), new AppliedEntry(20, 4));

  @TempDir Path directory;

  @BeforeEach
  void save() {
    CommitMarkFile file = new CommitMarkFile(directory, () -> OWNER);
    file.save(List.of(new AppliedEntry(1, 1), new AppliedEntry(2, 2), new AppliedEntry(3, 3)));
    file.save(MARKS);
    file.close();
    file.save(List.of());
  }

  @Test
  void load_returnsTheLastMarksBeforeTheClose() {
    assertThat(load(OWNER)).isEqualTo(MARKS);
  }

  @Test
  void load_afterARestoreARecoveryOrARepair_returnsNothing() {
    assertThat(load(OWNER.with(new ClusterId(9, true)))).isEmpty();
    assertThat(load(OWNER.with(4))).isEmpty();
  }

  @Test
  void load_anyByteIsDamagedOrMissing_returnsNothing() throws IOException {
    Path file = directory.resolve(CommitMarkFile.PATH);
    byte[] intact = Files.readAllBytes(file);
    for (int i = 0; i < intact.length; i++) {
      byte[] damaged = intact.clone();
      damaged[i] ^= 1;
      Files.write(file, damaged);
      assertThat(load(OWNER)).isEmpty();
      Files.write(file, Arrays.copyOf(intact, i));
      assertThat(load(OWNER)).isEmpty();
    }
  }

  @Test
  void save_dataDirectoryWasDeleted_doesNotCreateIt() {
    Path deleted = directory.resolve("deleted");

    new CommitMarkFile(deleted, () -> OWNER).save(MARKS);

    assertThat(deleted).doesNotExist();
  }

  private List<AppliedEntry> load(DirectoryIdentity reader) {
    return new CommitMarkFile(directory, () -> reader).load();
  }
}
