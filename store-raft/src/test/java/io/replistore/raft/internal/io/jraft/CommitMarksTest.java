package io.replistore.raft.internal.io.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.raft.internal.io.memory.MemoryDisk;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A log is written as the terms of its entries, one digit each; 0 is an entry that a snapshot has
 * truncated.
 */
class CommitMarksTest {
  private final MemoryDisk disk = new MemoryDisk(Path.of("unused"));

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "the log ends with the applied entry, 11122, 11122, 5",
    "the log has uncommitted entries, 111, 11122, 3",
    "the log had not stored all applied entries, 11122, 1112, 4",
    "the log ends in an earlier term, 11123, 11, 2",
    "the log has a tail that was not truncated yet, 11333, 11222, 2",
    "the log has more entries of a term than were committed, 11333, 11111, 2",
    "the log begins after the mark, 111, 00002, 0",
    "the log is empty, 111, '', 0",
    "the log ends before the oldest mark's term, 123456, 1, 0",
  })
  void findCommitted_onlyNamesEntriesThatWereApplied(
      String name, String applied, String log, long expected) {
    apply(applied);

    assertThat(findCommitted(log)).isEqualTo(expected);
  }

  @Test
  void crashDuringTheReplay_keepsTheLaterMarks() {
    apply("11122");

    apply("11");

    assertThat(findCommitted("11122")).isEqualTo(5);
  }

  private void apply(String log) {
    CommitMarks marks = new CommitMarks(disk.commitMarks());
    for (int index = 1; index <= log.length(); index++) {
      marks.add(index, termOf(log, index));
      marks.save();
    }
  }

  private long findCommitted(String log) {
    return new CommitMarks(disk.commitMarks())
        .findCommitted(log.length(), index -> termOf(log, index));
  }

  private static long termOf(String log, long index) {
    return index == 0 ? 0 : log.charAt((int) index - 1) - '0';
  }
}
