package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.StoreException;
import io.replistore.core.NeedsProcesses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A JVM calls {@code System.exit} during writes. */
@NeedsProcesses
class ExitTest {
  private static final int EXIT_CODE = 7;
  private static final String ABANDONED = "abandoned";
  private static final String CLOSED = "closed";

  @TempDir Path directory;

  @Test
  void exit_whileWriting_returnsTheExitCodeAndKeepsAcknowledgedWrites() throws Exception {
    Path output = directory.resolve("output");
    List<Integer> ports = TcpCluster.freePorts(2);
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Dorg.slf4j.simpleLogger.defaultLogLevel=error",
                "-cp",
                System.getProperty("java.class.path"),
                Exiting.class.getName(),
                directory.toString(),
                ports.get(0).toString(),
                ports.get(1).toString())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      assertThat(process.waitFor()).as(Files.readString(output)).isEqualTo(EXIT_CODE);
    } finally {
      process.destroyForcibly();
    }

    assertThat(Files.readString(output)).endsWith(CLOSED + System.lineSeparator());
    try (ReplicatedStore store = open(directory, ABANDONED, ports.get(0))) {
      assertThat(store.kv().get("before").exists()).isTrue();
    }
    try (ReplicatedStore store = open(directory, CLOSED, ports.get(1))) {
      assertThat(store.kv().get("before").exists()).isTrue();
      assertThat(store.kv().get("during").exists()).isTrue();
    }
  }

  /**
   * RocksDB collects statistics on a thread that is never stopped. During exit it reads destroyed
   * objects and crashes the process.
   */
  @Test
  void open_allDatabases_disablePeriodicStatistics() throws IOException {
    open(directory, CLOSED, TcpCluster.freePorts(1).get(0)).close();

    for (String database : List.of("log", "state")) {
      assertThat(statisticsPeriods(directory.resolve(CLOSED).resolve(database)))
          .as(database)
          .containsOnly("stats_dump_period_sec=0", "stats_persist_period_sec=0");
    }
  }

  /** The options as persisted by RocksDB. */
  private static List<String> statisticsPeriods(Path database) throws IOException {
    List<String> periods = new ArrayList<>();
    try (Stream<Path> files = Files.walk(database)) {
      for (Path file : files.filter(each -> each.toString().contains("OPTIONS-")).toList()) {
        for (String line : Files.readAllLines(file)) {
          if (line.contains("stats_") && line.contains("_period_sec=")) {
            periods.add(line.strip());
          }
        }
      }
    }
    return periods;
  }

  private static ReplicatedStore open(Path parent, String name, int port) {
    return RaftStore.open(
        RaftStoreConfig.builder()
            .clusterName(name)
            .self("a", "127.0.0.1:" + port)
            .requestTimeout(Duration.ofMinutes(1))
            .dataDirectory(parent.resolve(name))
            .rocksDbMemoryBytes(16 << 20)
            .build());
  }

  /** The child process. It leaves one store open and closes the other in a shutdown hook. */
  static final class Exiting {
    private static final int WRITERS = 4;
    private static final int PUTS_BEFORE = 20;
    private static final int VALUE_BYTES = 20_000;

    private Exiting() {}

    public static void main(String[] args) throws InterruptedException {
      Path parent = Path.of(args[0]);
      ReplicatedStore abandoned = open(parent, ABANDONED, Integer.parseInt(args[1]));
      ReplicatedStore closed = open(parent, CLOSED, Integer.parseInt(args[2]));
      Runtime.getRuntime().addShutdownHook(new Thread(() -> writeAndClose(closed)));
      for (ReplicatedStore store : List.of(abandoned, closed)) {
        CountDownLatch written = new CountDownLatch(PUTS_BEFORE);
        for (int i = 0; i < WRITERS; i++) {
          Thread writer = new Thread(() -> write(store, written));
          writer.setDaemon(true);
          writer.start();
        }
        written.await();
        store.kv().put("before", "v");
      }
      System.exit(EXIT_CODE);
    }

    private static void write(ReplicatedStore store, CountDownLatch written) {
      Random random = new Random(1);
      byte[] value = new byte[VALUE_BYTES];
      try {
        while (true) {
          random.nextBytes(value);
          store.kv().put(Bytes.utf8("k" + random.nextInt(PUTS_BEFORE)), Bytes.of(value));
          written.countDown();
        }
      } catch (StoreException e) {
        // The store was closed.
      }
    }

    private static void writeAndClose(ReplicatedStore store) {
      store.kv().put("during", "v");
      store.close();
      System.out.println(CLOSED);
    }
  }
}
