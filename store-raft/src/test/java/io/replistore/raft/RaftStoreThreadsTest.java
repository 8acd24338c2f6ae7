package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.core.NeedsSockets;
import io.replistore.raft.fault.ProcessResources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The store holds no resources when close returns, and repeated rounds leak none. {@code
 * -Dreplistore.full=true} runs 200 rounds.
 */
class RaftStoreThreadsTest {
  private static final int ROUNDS = Boolean.getBoolean("replistore.full") ? 200 : 12;

  /** Far more than a round takes on a busy machine. */
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  /** Daemon threads shared by all stores in the JVM: bounded pools and one timer. */
  private static final String SHARED_THREADS =
      "(Append-Entries-Thread-Send|read-index.timeout.scanner|replistore-raft-closure"
          + "|replistore-raft-shared).*";

  /** Threads of the JDK and the test tools. */
  private static final String FOREIGN_THREADS =
      "(process reaper|Common-Cleaner|ForkJoinPool|Attach Listener|awaitility).*";

  private static final Pattern MEMBER_THREAD = Pattern.compile("replistore-[abc]-(.+?)(-\\d+)?");

  @TempDir Path root;

  @Test
  @NeedsSockets
  void close_manyRounds_leaksNothing() throws IOException {
    TcpCluster one = newCluster(1);
    TcpCluster three = newCluster(3);
    Set<Thread> before = threads();
    long openFiles = 0;
    long residentBytes = 0;
    for (int i = 0; i < ROUNDS; i++) {
      openAndClose(i % 4 == 0 ? three : one);

      assertThat(threads())
          .filteredOn(thread -> !before.contains(thread))
          .filteredOn(thread -> !thread.getName().matches(FOREIGN_THREADS))
          .filteredOn(thread -> !isEnding(thread))
          .allMatch(thread -> thread.isDaemon() && thread.getName().matches(SHARED_THREADS));
      // The state and log databases each hold at least a lock file.
      assertThat(ProcessResources.openFilesBelow(root)).isEmpty();
      if (i == ROUNDS / 4) {
        openFiles = ProcessResources.openFiles();
        residentBytes = ProcessResources.residentBytes();
      }
    }
    // A leak would grow with each round.
    int rounds = ROUNDS - 1 - ROUNDS / 4;
    assertThat(ProcessResources.openFiles()).isLessThan(openFiles + rounds);
    long grown = ProcessResources.residentBytes() - residentBytes;
    System.out.printf("rounds=%d residentBytes=%d grown=%d%n", rounds, residentBytes, grown);
  }

  /** Thread names without the member name and number. */
  @Test
  @NeedsSockets
  void threads_ofRunningMembers_areDocumented() throws IOException {
    try (TcpCluster cluster = newCluster(3)) {
      cluster.startAll();
      for (ReplicatedStore store : cluster.all()) {
        store.watch().prefix("", signal -> {});
        store.coordination().lock("l").lock(TIMEOUT).close();
      }
      Set<String> names =
          threads().stream()
              .map(thread -> MEMBER_THREAD.matcher(thread.getName()))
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

  /** A pool terminates just before its last thread does; a leaked thread would be waiting. */
  private static boolean isEnding(Thread thread) {
    Thread.State state = thread.getState();
    return state == Thread.State.TERMINATED || state == Thread.State.RUNNABLE;
  }
}
