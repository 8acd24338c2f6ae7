package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.DataLostException;
import io.replistore.core.NeedsSockets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * One of three members has lost data that it acknowledged. The cluster was closed twice; the older
 * copy is from the first close.
 */
@NeedsSockets
class RaftStoreLostDataTest {
  private static final String MEMBER = "a";

  @TempDir static Path root;

  private static TcpCluster cluster;

  @BeforeAll
  static void writeSomething() throws IOException {
    cluster =
        TcpCluster.open(root.resolve("live"), 3, o -> o.requestTimeout(Duration.ofMinutes(1)));
    write("1");
    cluster.close();
    TestFiles.copyAll(root.resolve("live"), root.resolve("older"));
    cluster.startAll();
    write("2");
    cluster.close();
    TestFiles.copyAll(root.resolve("live"), root.resolve("newest"));
  }

  private static void write(String value) {
    for (int i = 0; i < 20; i++) {
      cluster.any().kv().put("k", value);
    }
  }

  @BeforeEach
  void restoreFiles() throws IOException {
    TestFiles.deleteAll(root.resolve("live"));
    TestFiles.copyAll(root.resolve("newest"), root.resolve("live"));
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private static Path part(String member, String name) {
    return cluster.directory(member).resolve(name);
  }

  private static void replaceByOlder(String member, String part) throws IOException {
    TestFiles.deleteAll(part(member, part));
    TestFiles.copyAll(root.resolve("older").resolve(member).resolve(part), part(member, part));
  }

  private static void assertRejected(String message) {
    for (int i = 0; i < 2; i++) {
      assertThatThrownBy(() -> cluster.start(MEMBER))
          .isInstanceOf(DataLostException.class)
          .hasMessageContaining(message)
          .hasMessageContaining("with an empty one");
    }
  }

  private static void assertAllServe() {
    cluster.startAll();
    for (ReplicatedStore store : cluster.all()) {
      assertThat(store.kv().get("k").utf8()).isEqualTo("2");
      assertThat(store.kv().get("k").keyValue().version()).isEqualTo(40);
    }
  }

  @Test
  void open_onlyTheIdentityIsLeft_isRejected() throws IOException {
    for (String part : List.of("log", "meta", "snapshot", "state")) {
      TestFiles.deleteAll(part(MEMBER, part));
    }

    assertRejected("the Raft log is missing");
  }

  @Test
  void open_voteIsMissing_isRejected() throws IOException {
    TestFiles.deleteAll(part(MEMBER, "meta"));

    assertRejected("the vote file is missing");
  }

  @Test
  void open_olderVote_isRejected() throws IOException {
    replaceByOlder(MEMBER, "meta");

    assertRejected("this member had reached term");
  }

  /** Also restores the older state, which would otherwise be ahead of the log. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void open_olderLog_isRejected(boolean withTheData) throws IOException {
    replaceByOlder(MEMBER, "log");
    if (withTheData) {
      replaceByOlder(MEMBER, "state");
    }

    assertRejected("the Raft log ends at");
  }

  @Test
  void open_logCannotBeRead_isRejected() throws IOException {
    Path wal = newestWal(MEMBER);
    byte[] bytes = Files.readAllBytes(wal);
    bytes[bytes.length / 2] ^= 1;
    Files.write(wal, bytes);

    for (int i = 0; i < 2; i++) {
      assertThatThrownBy(() -> cluster.start(MEMBER)).isInstanceOf(CorruptionException.class);
    }
  }

  /**
   * A write torn by a power failure was never acknowledged, and the state can be rebuilt from the
   * log.
   */
  @Test
  void open_logIsTornOrStateIsMissing_recovers() throws IOException {
    Path wal = newestWal(MEMBER);
    byte[] bytes = Files.readAllBytes(wal);
    byte[] torn = Arrays.copyOf(bytes, bytes.length + 3);
    torn[bytes.length] = 1;
    Files.write(wal, torn);
    TestFiles.deleteAll(part("b", "state"));
    replaceByOlder("c", "state");

    assertAllServe();
  }

  private static Path newestWal(String member) throws IOException {
    try (Stream<Path> files = Files.list(part(member, "log"))) {
      return files
          .filter(file -> file.toString().endsWith(".log"))
          .filter(file -> file.toFile().length() > 0)
          .max(Comparator.naturalOrder())
          .orElseThrow();
    }
  }
}
