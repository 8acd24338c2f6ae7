package io.replistore.core.internal.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.NeedsProcesses;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The heap usage of writes and views is bounded, regardless of the number of keys. */
@NeedsProcesses
class SmallHeapTest {
  @TempDir private Path directory;

  @Test
  void deleteAndRevoke_moreThanTheHeapHolds_succeedAndAreWatched() throws Exception {
    Process member = start(SmallHeapMember.class);
    try (var output = member.inputReader()) {
      // One revision per put, one for the delete and one for the revoke; an empty store is at 1.
      int revision = 2 * SmallHeapMember.KEYS + 3;
      int previous = 2 * SmallHeapMember.KEYS;
      assertThat(output.readLine()).isEqualTo(revision + " " + previous);
      assertThat(member.waitFor()).isZero();
    } finally {
      member.destroyForcibly().waitFor();
    }
  }

  @Test
  void view_largerThanTheHeap_isRejectedBeforeItExhaustsMemory() throws Exception {
    Process member = start(SmallHeapView.class);
    try (var output = member.inputReader()) {
      assertThat(output.readLine()).contains("LimitExceededException", "half of the heap");
      assertThat(member.waitFor()).isZero();
    } finally {
      member.destroyForcibly().waitFor();
    }
  }

  private Process start(Class<?> program) throws IOException {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    return new ProcessBuilder(
            java,
            SmallHeapMember.HEAP,
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            program.getName(),
            directory.toString())
        .redirectError(ProcessBuilder.Redirect.INHERIT)
        .start();
  }
}
