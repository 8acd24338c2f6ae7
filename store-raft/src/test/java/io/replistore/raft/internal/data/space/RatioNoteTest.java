package io.replistore.raft.internal.data.space;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.raft.internal.io.disk.NoteFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RatioNoteTest {
  private static final long MIB = 1 << 20;
  private static final Consumer<Situation> COMPRESSED = s -> s.data(100).alone().latest = 800;

  @TempDir Path root;

  @Test
  void ratio_survivesARestart_unlessTheFilesHaveGrown() {
    RatioNote note = afterRestart(COMPRESSED);

    assertThat(note.quotaFor(120 * MIB).ratio()).isEqualTo(8);
    assertThat(note.quotaFor(130 * MIB)).isEqualTo(DiskQuota.NONE);
  }

  @Test
  void ratio_ofUnmergedFiles_isNotRecorded() {
    RatioNote note = afterRestart(COMPRESSED.andThen(s -> s.compacted = 1));

    assertThat(note.quotaFor(100 * MIB)).isEqualTo(DiskQuota.NONE);
  }

  @Test
  void ratio_onALargeVolume_isNotRecorded() {
    afterRestart(COMPRESSED.andThen(s -> s.free = 100_000));

    assertThat(root).isEmptyDirectory();
  }

  private RatioNote afterRestart(Consumer<Situation> situation) {
    new RatioNote(new NoteFiles(root)).record(Situation.planAfter(List.of(situation)));
    return new RatioNote(new NoteFiles(root));
  }
}
