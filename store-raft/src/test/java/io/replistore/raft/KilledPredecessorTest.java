package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.HeldLock;
import io.replistore.core.NeedsProcesses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** {@code revokesPredecessorSessions} with a real process, kernel and file system. */
@NeedsProcesses
@EnabledOnOs(OS.LINUX)
class KilledPredecessorTest {
  private static final Duration WAIT = Duration.ofMinutes(1);

  @TempDir Path directory;

  @Test
  void holderIsKilled_itsSuccessorGetsTheLockLongBeforeTheTtl() throws Exception {
    Path data = directory.resolve("data");
    Path held = directory.resolve("held");
    String address = "127.0.0.1:" + TcpCluster.freePorts(1).get(0);
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                Holder.class.getName(),
                data.toString(),
                address,
                held.toString())
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("output").toFile())
            .start();
    Path sessions = data.resolve("staging/SESSIONS");
    try {
      await().atMost(WAIT).until(() -> Files.exists(held) && Files.size(sessions) > 0);
    } finally {
      process.destroyForcibly().waitFor();
    }

    try (ReplicatedStore store = open(data, address);
        HeldLock lock = store.coordination().lock("l").lock(WAIT)) {
      assertThat(lock.isHeld()).isTrue();
      assertThat(store.leases().list().leases()).hasSize(1);
    }
    assertThat(sessions).isEmptyFile();
  }

  private static ReplicatedStore open(Path data, String address) {
    return RaftStore.open(
        RaftStoreConfig.builder()
            .clusterName("killed")
            .self("a", address)
            .dataDirectory(data)
            .requestTimeout(WAIT)
            .sessionTtl(Duration.ofHours(1))
            .revokesPredecessorSessions()
            .rocksDbMemoryBytes(16 << 20)
            .build());
  }

  /** The child process. It holds the lock until it is killed, or its parent has ended. */
  static final class Holder {
    private Holder() {}

    public static void main(String[] args) throws IOException {
      try (ReplicatedStore store = open(Path.of(args[0]), args[1]);
          HeldLock lock = store.coordination().lock("l").lock(WAIT)) {
        Files.writeString(Path.of(args[2]), lock.token().toString());
        System.in.readAllBytes();
      }
    }
  }
}
