package io.replistore.raft.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.internal.recipes.Proxies;
import io.replistore.core.internal.store.storage.DurableFiles;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.common.context.PauseGate;
import io.replistore.raft.internal.io.MemberEnvironment;
import io.replistore.raft.internal.io.jraft.MemberDisk;
import io.replistore.raft.internal.io.jraft.NodeProgress;
import io.replistore.raft.internal.io.memory.MemoryDisk;
import io.replistore.raft.internal.io.transport.inprocess.InProcessNetwork;
import io.replistore.raft.shaded.alipay.sofa.jraft.JRaftServiceFactory;
import io.replistore.raft.shaded.alipay.sofa.jraft.core.BallotBox;
import io.replistore.raft.shaded.alipay.sofa.jraft.core.FSMCallerImpl;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.LogEntry;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.LogId;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.LogManager;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.LogStorage;
import io.replistore.raft.testing.TestCluster;
import io.replistore.raft.testing.TestMember;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A starting member does not reread log entries that its state already contains. */
class SkipAppliedTest {
  private static final int WRITES = 100;

  @TempDir Path directory;

  @Test
  void open_stateContainsTheLog_readsFewEntries() {
    AtomicInteger reads = new AtomicInteger();
    MemberDisk disk = countingReads(new MemoryDisk(directory), reads);
    openAndWrite(disk);
    reads.set(0);

    openAndWrite(disk);

    assertThat(reads).hasValueLessThan(WRITES / 2);
  }

  private static void openAndWrite(MemberDisk disk) {
    RaftStoreConfig config =
        RaftStoreConfig.builder()
            .clusterName("skip-applied")
            .self("a", "127.0.0.1:1")
            .peers("a=127.0.0.1:1")
            .dataDirectory(Path.of("unused"))
            .build();
    RaftMember member =
        RaftMember.open(
            config, MemberEnvironment.on(disk, new InProcessNetwork(1), new PauseGate()));
    try {
      for (int i = 0; i < WRITES; i++) {
        member.store().kv().put("k", Integer.toString(i));
      }
    } finally {
      member.store().close();
    }
  }

  private static MemberDisk countingReads(MemberDisk disk, AtomicInteger reads) {
    return Proxies.of(
        MemberDisk.class,
        disk,
        (method, args) -> {
          Object result = Proxies.call(disk, method, args);
          return result instanceof JRaftServiceFactory storages
              ? countingReads(storages, reads)
              : result;
        });
  }

  private static JRaftServiceFactory countingReads(
      JRaftServiceFactory storages, AtomicInteger reads) {
    return Proxies.of(
        JRaftServiceFactory.class,
        storages,
        (method, args) -> {
          Object result = Proxies.call(storages, method, args);
          return result instanceof LogStorage log ? countingReads(log, reads) : result;
        });
  }

  private static LogStorage countingReads(LogStorage log, AtomicInteger reads) {
    return Proxies.of(
        LogStorage.class,
        log,
        (method, args) -> {
          if (method.getName().equals("getEntry")) {
            reads.incrementAndGet();
          }
          return Proxies.call(log, method, args);
        });
  }

  /** As after a crash in which the log lost entries that only the others had synced. */
  @Test
  void open_logLacksAppliedEntries_fetchesThemFromPeers() throws IOException {
    try (TestCluster cluster =
        TestCluster.open(o -> o.directory(directory).awaitTimeout(Duration.ofMinutes(1)))) {
      write(cluster);
      TestMember leader = cluster.leader();
      TestMember member =
          cluster.members().stream().filter(m -> !m.equals(leader)).findFirst().orElseThrow();
      Path files = directory.resolve(member.name());
      List<String> parts = List.of("log", "IDENTITY");
      member.stop();
      for (String part : parts) {
        copy(files.resolve(part), directory.resolve("old-" + part));
      }
      member.restart();
      write(cluster);
      member.stop();
      for (String part : parts) {
        DurableFiles.deleteTree(files.resolve(part));
        copy(directory.resolve("old-" + part), files.resolve(part));
      }

      member.restart();
      write(cluster);

      assertThat(member.store().metrics().log().entries())
          .isEqualTo(cluster.leader().store().metrics().log().entries());
    }
  }

  private static void write(TestCluster cluster) {
    for (int i = 0; i < WRITES; i++) {
      cluster.leader().store().kv().put("k", Integer.toString(i));
    }
    cluster.awaitConverged();
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> walk = Files.walk(from)) {
      for (Path path : walk.toList()) {
        Files.copy(path, to.resolve(from.relativize(path).toString()));
      }
    }
  }

  @Test
  void skipApplied_logHasNoSuchEntry_skipsNothing() {
    assertThat(partsWith(null).skipApplied(7, 2)).isZero();
  }

  /** The applied entry replaced it, but a crash prevented the log write. */
  @Test
  void skipApplied_logHasAConflictingEntry_skipsNothing() {
    LogEntry other = new LogEntry(EntryType.ENTRY_TYPE_DATA);
    other.setId(new LogId(7, 1));

    assertThat(partsWith(other).skipApplied(7, 2)).isZero();
  }

  /** A node that fails if it is made to skip entries. */
  private static NodeProgress partsWith(@Nullable LogEntry entry) {
    LogManager log = Proxies.of(LogManager.class, null, (method, args) -> entry);
    return new NodeProgress(new BallotBox(), new FSMCallerImpl(), log);
  }
}
