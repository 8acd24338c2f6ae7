package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.raft.fault.ProcessFigures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What is left the moment close returns: nothing of the store, and no more after many rounds, of
 * which there are 200 with {@code -Dreplistore.full=true}.
 */
class RaftStoreThreadsTest {
  private static final int ROUNDS = Boolean.getBoolean("replistore.full") ? 200 : 12;

  /** Far more than a round takes on a machine that does other things as well. */
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  /** Daemons that all stores of the JVM share: pools of a bounded size, and one timer. */
  private static final String OF_THE_JVM =
      "(Append-Entries-Thread-Send|read-index.timeout.scanner|replistore-raft-closure"
          + "|replistore-raft-shared).*";

  /** What the JDK and the tools of the tests have. */
  private static final String OF_OTHERS =
      "(process reaper|Common-Cleaner|ForkJoinPool|Attach Listener|awaitility).*";

  private static final Pattern OF_A_MEMBER = Pattern.compile("replistore-[abc]-(.+?)(-\\d+)?");

  @TempDir Path root;

  @Test
  @Tag("slow")
  void close_manyRounds_leavesNothing() throws IOException {
    TcpCluster one = newCluster(1);
    TcpCluster three = newCluster(3);
    Set<Thread> before = threads();
    long openFiles = 0;
    long residentBytes = 0;
    for (int i = 0; i < ROUNDS; i++) {
      openAndClose(i % 4 == 0 ? three : one);

      assertThat(threads())
          .filteredOn(thread -> !before.contains(thread))
          .filteredOn(thread -> !thread.getName().matches(OF_OTHERS))
          .filteredOn(thread -> !isEnding(thread))
          .allMatch(thread -> thread.isDaemon() && thread.getName().matches(OF_THE_JVM));
      // Each database, of the data and of the log, holds a lock file at least.
      assertThat(ProcessFigures.openFilesBelow(root)).isEmpty();
      if (i == ROUNDS / 4) {
        openFiles = ProcessFigures.openFiles();
        residentBytes = ProcessFigures.residentBytes();
      }
    }
    // A round that left something would leave it so many times.
    int rounds = ROUNDS - 1 - ROUNDS / 4;
    assertThat(ProcessFigures.openFiles()).isLessThan(openFiles + rounds);
    long grown = ProcessFigures.residentBytes() - residentBytes;
    System.out.printf("rounds=%d residentBytes=%d grown=%d%n", rounds, residentBytes, grown);
  }

  /** By their names, without that of the member and the number. */
  @Test
  void threads_ofMembersAtWork_standInTheDocumentation() throws IOException {
    try (TcpCluster cluster = newCluster(3)) {
      cluster.startAll();
      for (ReplicatedStore store : cluster.all()) {
        store.watch().prefix("", signal -> {});
        store.coordination().lock("l").lock(TIMEOUT).close();
      }
      Set<String> names =
          threads().stream()
              .map(thread -> OF_A_MEMBER.matcher(thread.getName()))
              .filter(Matcher::matches)
              .map(name -> name.group(1))
              .collect(Collectors.toSet());

      assertThat(names).contains("clock", "completer", "dispatch", "network", "raft-timer");
      assertThat(documented()).containsAll(names);
    }
  }

  /** All words of the first column. */
  private static Set<String> documented() throws IOException {
    return Files.readString(Path.of("../docs/internals/threads-and-memory.md"))
        .lines()
        .dropWhile(line -> !line.startsWith("| thread |"))
        .takeWhile(line -> line.startsWith("|"))
        .flatMap(line -> Stream.of(line.split("\\|")[1].split("[ ,]+")))
        .collect(Collectors.toSet());
  }

  private TcpCluster newCluster(int size) {
    return new TcpCluster(
        root.resolve("of" + size),
        size,
        o -> o.electionTimeout(Duration.ofMillis(300)).requestTimeout(TIMEOUT));
  }

  private static void openAndClose(TcpCluster cluster) {
    try (cluster) {
      cluster.startAll();
      cluster.any().kv().put("k", "v");
      cluster.all().forEach(store -> store.kv().get("k"));
    }
  }

  private static Set<Thread> threads() {
    return Thread.getAllStackTraces().keySet();
  }

  /** A pool has ended a moment before its last thread has: one that is left would wait. */
  private static boolean isEnding(Thread thread) {
    Thread.State state = thread.getState();
    return state == Thread.State.TERMINATED || state == Thread.State.RUNNABLE;
  }
}
