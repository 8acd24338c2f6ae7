package io.replistore.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.core.InMemoryStore;
import io.replistore.gateway.EtcdGateway;
import io.replistore.gateway.GatewayConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Applications that depend on the installed artifacts, each in a JVM of its own. */
class OutsideTheBuildIT {
  @TempDir Path root;

  @Test
  void consumer_dependencyTree_isOurModulesAndThreeOthers() throws IOException {
    assertThat(tree("consumer"))
        .containsExactlyInAnyOrder(
            "io.replistore:store-raft",
            "io.replistore:store-core",
            "io.replistore:store-api",
            "io.replistore:store-raft-kernel",
            "org.slf4j:slf4j-api",
            "org.rocksdb:rocksdbjni",
            "com.github.ben-manes.caffeine:caffeine",
            "org.slf4j:slf4j-nop");
    assertThat(Programs.jars("consumer")).hasSize(8);
  }

  @Test
  void inMemory_dependencyTree_hasNeitherRocksDbNorRaft() throws IOException {
    assertThat(tree("inmemory"))
        .containsExactlyInAnyOrder(
            "io.replistore:store-core",
            "io.replistore:store-api",
            "org.slf4j:slf4j-api",
            "com.github.ben-manes.caffeine:caffeine",
            "org.slf4j:slf4j-nop");
  }

  @Test
  void client_runtimeJars_areSevenAndAtMost20Megabytes() throws IOException {
    List<Path> jars = Programs.jars("client", "target/runtime-classpath");

    assertThat(jars)
        .map(jar -> jar.getFileName().toString().replaceFirst("-\\d.*", ""))
        .containsExactlyInAnyOrder(
            "store-client",
            "store-core",
            "store-api",
            "store-gateway-kernel",
            "slf4j-api",
            "caffeine",
            "slf4j-nop");
    assertThat(jars.stream().mapToLong(jar -> jar.toFile().length()).sum())
        .isBetween(1L, 20_000_000L);
  }

  @Test
  void client_nextToUnshadedGrpcAndNetty_works() throws Exception {
    try (ReplicatedStore store = InMemoryStore.create();
        EtcdGateway gateway =
            EtcdGateway.open(store, GatewayConfig.builder().listen("127.0.0.1:0").build())) {
      String port = Integer.toString(gateway.addresses().get(0).getPort());

      String printed = Programs.run("client", "example.Worker", port);

      assertThat(printed).endsWith("client: done\n");
      assertThat(store.kv().get("/jobs/nightly").utf8()).isEqualTo("done");
    }
  }

  private static List<String> tree(String project) throws IOException {
    try (Stream<String> lines = Files.lines(Programs.directory(project).resolve("target/tree"))) {
      return lines
          .skip(1)
          .map(line -> line.replaceFirst("^[^a-z]*([^:]*:[^:]*):.*", "$1"))
          .toList();
    }
  }

  @Test
  void consumer_threeMembers_workAndLeaveTheHostUnchanged() throws Exception {
    String printed = Programs.run("consumer", "example.Consumer", root.toString());
    assertThat(printed).endsWith("consumer: done\n").doesNotContain("sun.misc.Unsafe");
    report(printed);
  }

  @Test
  void inMemory_withoutRocksDbAndRaft_works() throws Exception {
    String printed = Programs.run("inmemory", "example.InMemory");
    assertThat(printed).endsWith("inmemory: done\n");
  }

  /** The opened packages are for the host's Hessian, which otherwise prints many stack traces. */
  @ParameterizedTest
  @ValueSource(strings = {"theirs-first", "ours-first"})
  void coexistence_anotherRaftInTheJvm_neitherAffectsTheOther(String order) throws Exception {
    String printed =
        Programs.run(
            "coexistence",
            "--add-opens=java.base/java.lang=ALL-UNNAMED",
            "example.Coexistence",
            root.toString(),
            order);
    assertThat(printed).endsWith("coexistence: done\n");
    report(printed);
  }

  private static void report(String printed) {
    printed
        .lines()
        .filter(line -> line.matches("(consumer|coexistence): .*"))
        .forEach(System.out::println);
  }
}
