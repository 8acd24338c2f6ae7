package io.replistore.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.replistore.core.NeedsPrograms;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Clients in other languages, if they are installed, against three members; with {@code -Poutside}.
 * Each runs a script in {@code src/test/clients}, which also passes with etcd.
 */
@NeedsPrograms
@Tag("third-party")
class OtherClientsTest {
  /** The system's Python, which sees the system's packages. */
  private static final String PYTHON = "/usr/bin/python3";

  @TempDir static Path directory;

  private static ServerCluster cluster;

  @BeforeAll
  static void open() throws Exception {
    cluster = ServerCluster.open(directory);
  }

  @AfterAll
  static void close() {
    if (cluster != null) {
      cluster.close();
    }
  }

  /** Runs the script, if running {@code program} with {@code probe} finds the client. */
  private static void run(String client, String program, List<String> probe, String script)
      throws Exception {
    Map<String, String> environment =
        Map.of("NODE_PATH", System.getProperty("replistore.node.modules", ""));
    ProcessBuilder found = new ProcessBuilder(program, probe.get(0), probe.get(1));
    found.environment().putAll(environment);
    boolean isInstalled = ServerCluster.isInstalled(program) && found.start().waitFor() == 0;
    assumeTrue(isInstalled, client + " is not installed");

    List<String> command = new ArrayList<>(List.of(program, "src/test/clients/" + script));
    command.addAll(cluster.endpoints());
    assertThat(cluster.run(environment, command)).endsWith("passed\n");
  }

  @Test
  void etcd3ForNode() throws Exception {
    run("etcd3 for Node", "node", List.of("-e", "require('etcd3')"), "etcd3.js");
  }

  @Test
  void patroni() throws Exception {
    run("Patroni", PYTHON, List.of("-c", "import patroni.dcs.etcd3"), "patroni_store.py");
  }

  @Test
  void etcd3gw() throws Exception {
    run("etcd3gw", PYTHON, List.of("-c", "import etcd3gw"), "etcd3gw_keys.py");
  }
}
