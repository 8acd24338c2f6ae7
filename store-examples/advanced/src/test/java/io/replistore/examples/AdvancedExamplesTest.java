package io.replistore.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.replistore.core.CapturedOutput;
import io.replistore.core.NamedPorts;
import java.io.File;
import java.net.DatagramSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("sockets")
class AdvancedExamplesTest {
  @Test
  void gatewayExample_main_servesAClientInAnotherLanguage() {
    boolean isInstalled =
        Stream.of(System.getenv("PATH").split(File.pathSeparator))
            .anyMatch(path -> Files.isExecutable(Path.of(path, "node")));
    assumeTrue(isInstalled, "Node.js is not installed");
    assertThat(CapturedOutput.ofMain(GatewayExample::main))
        .containsExactlyInAnyOrder(
            "Java received an order: 3 apples",
            "Node ordered 3 apples",
            "Node got the bill: 3 apples, 6 euros");
  }

  @Test
  void outboxExample_main_commitsEachItemOnce(@TempDir Path directory) {
    try (DatagramSocket ports = NamedPorts.take(7440)) {
      assertThat(
              CapturedOutput.ofMain(args ->
                  assertThatNoException()
                      .isThrownBy(() -> OutboxExample.main(new String[] {directory.toString()}))))
          .containsExactly(
              "started: {a=4, b=4, c=4}",
              "restarted a: {a=4, b=4, c=4}",
              "restarted b: {a=4, b=4, c=4}",
              "restarted c: {a=4, b=4, c=4}",
              "killed c: {a=6, b=6}",
              "400 items, lost: 0, committed twice: 0");
    }
  }

  @Test
  void clientExample_main_workersOutliveTheirMember(@TempDir Path directory) {
    try (DatagramSocket ports = NamedPorts.take(7450)) {
      assertThat(
              CapturedOutput.ofMain(args ->
                  assertThatNoException()
                      .isThrownBy(() -> ClientExample.main(new String[] {directory.toString()}))))
          .containsExactly(
              "partitions: {w1=6, w2=6}",
              "registered: [w1, w2]",
              "killed a, the member that both workers use",
              "registered: [w1, w2]",
              "200 items, lost: 0, committed twice: 0",
              "workers kept their partitions: true");
    }
  }
}
