package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.core.LoopbackPorts;
import io.replistore.core.NeedsProcesses;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Most of the startup time is class loading, which only a new JVM shows. */
@NeedsProcesses
class StartupTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final String READY = "ready";

  @Test
  void startAndFirstRequests_loadFewClasses_andNoneThatIsKnownToBeSlow(@TempDir Path temp)
      throws Exception {
    Path output = temp.resolve("output");
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-verbose:class",
                "-Dorg.slf4j.simpleLogger.defaultLogLevel=error",
                "-cp",
                System.getProperty("java.class.path"),
                StartupTest.class.getName(),
                temp.toString(),
                "127.0.0.1:" + LoopbackPorts.free(),
                "127.0.0.1:" + LoopbackPorts.free())
            .redirectOutput(output.toFile())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    try {
      assertThat(process.waitFor()).isZero();
    } finally {
      process.destroyForcibly();
    }

    List<String> loaded = Files.readAllLines(output);
    assertThat(loaded).anyMatch(line -> line.contains("AppendEntriesResponse"));
    assertThat(loaded)
        .filteredOn(
            line -> line.matches(".*\\.(DescriptorProtos|DefaultChannelId|PoolArena|Meter) .*"))
        .isEmpty();
    // Without the warm-up, these requests load more than 200 classes.
    assertThat(loaded.stream().dropWhile(line -> !line.equals(READY)))
        .as("the classes that the first requests load")
        .isNotEmpty()
        .filteredOn(line -> line.matches(".* io.replistore.(api|core)\\..*"))
        .hasSizeLessThan(50);
    assertThat(loaded.stream().dropWhile(line -> !line.equals(READY)))
        .as("the codecs' type switches, which take milliseconds to generate")
        .noneMatch(line -> line.matches(".*\\.(Op|Command|Outcome)Codec\\$\\$TypeSwitch.*"));
  }

  /** Starts two members and makes the first requests. */
  public static void main(String[] args) {
    String[] addresses = {args[1], args[2]};
    ReplicatedStore store = open(0, addresses, Path.of(args[0]));
    open(1, addresses, Path.of(args[0]));
    store.cluster().awaitReady(TIMEOUT);
    System.out.println(READY);
    store.kv().put("key", "value");
    store.kv().get("key");
    store.coordination().lock("lock").lock(TIMEOUT).close();
    Runtime.getRuntime().halt(0); // Closing would save a snapshot, which needs the descriptors.
  }

  private static ReplicatedStore open(int self, String[] addresses, Path directory) {
    return RaftStore.open(
        RaftStoreConfig.builder()
            .clusterName("startup")
            .self("m" + self, addresses[self])
            .peers("m0=" + addresses[0], "m1=" + addresses[1])
            .requestTimeout(TIMEOUT)
            .dataDirectory(directory.resolve("m" + self))
            .build());
  }
}
