package io.replistore.examples;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.CapturedOutput;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DemoIT {
  private static final long THREAD_END_MILLIS_MAX = 5_000;

  @TempDir Path folder;

  @Test
  @Tag("processes")
  void run_folderWithLinks_isImportedAndAllChecksPass() throws Exception {
    Path tree = Files.createDirectories(folder.resolve("tree/below"));
    Path outside = Files.writeString(folder.resolve("outside"), "not ours");
    Files.writeString(tree.resolve("text"), "content");
    Files.write(tree.resolve("empty"), new byte[0]);
    // More than 1 MiB together, so that an empty member needs a snapshot, as with the JDK's files.
    Files.write(tree.resolve("first"), new byte[700_000]);
    Files.write(tree.resolve("second"), new byte[700_000]);
    Files.write(tree.resolve("large"), new byte[2 << 20]);
    Files.createSymbolicLink(tree.resolve("in"), Path.of("text"));
    Files.createSymbolicLink(tree.resolve("out"), outside);

    AtomicInteger status = new AtomicInteger(-1);
    List<String> lines =
        CapturedOutput.of(out -> status.set(Demo.run(out, folder.resolve("tree").toString())));

    assertThat(status).as("%s", lines).hasValue(0);
    assertThat(lines)
        .anyMatch(line -> line.contains("5 files with 1,400,014 bytes"))
        .anyMatch(
            line -> line.endsWith("skipped: link out of the tree (1), larger than a value (1)"))
        .anyMatch(line -> line.contains("is closed during writes"))
        .anyMatch(line -> line.contains("d holds all 5 files with 1,400,014 bytes, as on disk"));
    assertThat(lines.get(lines.size() - 1)).startsWith("All checks passed");
    assertThat(Path.of(dataDirectory(lines))).doesNotExist();
    assertThat(threadsThatKeepTheJvm()).isEmpty();
  }

  @Test
  @Tag("processes")
  void run_emptyFolder_reportsTheFailedChecks() {
    AtomicInteger status = new AtomicInteger(-1);
    List<String> lines = CapturedOutput.of(out -> status.set(Demo.run(out, folder.toString())));

    assertThat(status).hasValue(1);
    assertThat(lines.get(lines.size() - 1)).isEqualTo("FAILED: there was no file to import");
    assertThat(Path.of(dataDirectory(lines))).doesNotExist();
  }

  @Test
  void run_noFolder_showsUsage() {
    AtomicInteger status = new AtomicInteger(-1);
    List<String> lines =
        CapturedOutput.of(out -> status.set(Demo.run(out, folder.resolve("none").toString())));

    assertThat(status).hasValue(2);
    assertThat(lines).containsExactly("usage: Demo [FOLDER]");
  }

  private static String dataDirectory(List<String> lines) {
    String first = lines.get(0);
    return first.substring(first.lastIndexOf(' ') + 1);
  }

  /** Waits briefly for threads that are about to exit, such as those of the transport. */
  private static List<String> threadsThatKeepTheJvm() throws InterruptedException {
    List<String> names = new ArrayList<>();
    for (Thread thread : Thread.getAllStackTraces().keySet()) {
      if (!thread.isDaemon() && !thread.getName().equals("main")) {
        thread.join(THREAD_END_MILLIS_MAX);
        if (thread.isAlive()) {
          names.add(thread.getName());
        }
      }
    }
    return names;
  }
}
