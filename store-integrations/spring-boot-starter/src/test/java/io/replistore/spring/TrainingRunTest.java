package io.replistore.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.core.LoopbackPorts;
import io.replistore.core.NeedsProcesses;
import io.replistore.spring.internal.store.TrainingRun;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

@NeedsProcesses
class TrainingRunTest {
  private static final String EXIT = "-Dspring.context.exit=onRefresh";

  @TempDir Path directory;

  /** Writes a key while its beans are created. The arguments are its properties. */
  static final class Application {
    public static void main(String[] properties) {
      ReplistoreAutoConfigurationTest.RUNNER
          .withPropertyValues(properties)
          .withBean(Writer.class)
          .run(context -> assertThat(context).hasNotFailed());
      System.exit(1); // Spring should have halted the JVM.
    }
  }

  record Writer(ReplicatedStore store) implements InitializingBean {
    @Override
    public void afterPropertiesSet() {
      store.kv().put("written", "at startup");
    }
  }

  private String[] member() {
    return new String[] {
      "replistore.member=shop-0",
      "replistore.address=127.0.0.1:" + LoopbackPorts.free(),
      "replistore.request-timeout=1m",
      "replistore.data-directory=" + directory.resolve("data")
    };
  }

  private void runUntilRefresh(List<String> options, String... properties) throws Exception {
    ProcessBuilder java =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            EXIT,
            "-XX:TieredStopAtLevel=1",
            "-Djava.io.tmpdir=" + Files.createDirectories(directory.resolve("tmp")),
            "-cp",
            System.getProperty("java.class.path"));
    java.command().addAll(options);
    java.command().add(Application.class.getName());
    java.command().addAll(List.of(properties));
    Process process = java.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
  }

  @Test
  void trainingRun_withTheDeploymentsProperties_usesNeitherItsDirectoriesNorItsPeers()
      throws Exception {
    Path classes = directory.resolve("classes.lst");

    runUntilRefresh(
        List.of("-XX:DumpLoadedClassList=" + classes),
        "replistore.member=${POD_NAME}",
        "replistore.peers=${PEERS}",
        "replistore.gateway.listen=${POD_IP}:2379",
        "replistore.backup.directory=" + directory.resolve("backups"),
        "replistore.data-directory=" + directory.resolve("data"));

    assertThat(directory.resolve("data")).doesNotExist();
    assertThat(directory.resolve("backups")).doesNotExist();
    try (Stream<String> lines = Files.lines(classes)) {
      assertThat(lines.anyMatch(line -> line.startsWith("org/rocksdb/RocksDB"))).isTrue();
    }
  }

  /** Migration jobs use the same Spring property. */
  @Test
  void exitOnRefresh_withoutAnArchive_keepsItsWrites() throws Exception {
    String[] member = member();
    runUntilRefresh(List.of(), member);

    ReplistoreAutoConfigurationTest.RUNNER
        .withPropertyValues(member)
        .run(context ->
            assertThat(context.getBean(ReplicatedStore.class).kv().get("written").utf8())
                .isEqualTo("at startup"));
  }

  @Test
  void trainingRun_directoryWithData_isNotReplaced() throws Exception {
    Path data = Files.createDirectory(directory.resolve("data"));
    assertThat(TrainingRun.isUnused(data)).isTrue();

    Files.createFile(data.resolve("IDENTITY"));

    assertThat(TrainingRun.isUnused(data)).isFalse();
  }

  /** Spring's test context cache stops and restarts contexts, and beans keep their references. */
  @Test
  void stop_ofTheContext_leavesTheStoreOpen() {
    ApplicationContextRunner runner =
        ReplistoreAutoConfigurationTest.RUNNER.withPropertyValues(member());
    runner.run(context -> {
      ReplicatedStore store = context.getBean(ReplicatedStore.class);
      context.stop();
      store.kv().put("a", "1");
      context.start();

      assertThat(store.kv().get("a").utf8()).isEqualTo("1");
    });
  }
}
