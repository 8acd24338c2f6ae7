package io.replistore.examples.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.replistore.core.LoopbackPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real processes of the packaged service are started, killed, updated and stopped. */
class ServiceClusterIT {
  private final ServiceClient client = new ServiceClient();

  @Test
  void service_killedUpdatedAndStopped_respondsAndLogsNoError(@TempDir Path directory)
      throws Exception {
    List<Integer> ports = LoopbackPorts.free(6);
    List<Integer> http = ports.subList(3, 6);
    try (ServiceCluster cluster = new ServiceCluster(directory, ports)) {
      assertEquals(200, client.put(http.get(0), "rate", "100"));
      assertEquals("100", client.get(http.get(1), "/settings/rate"));

      cluster.process(0).kill();
      assertEquals(200, client.put(http.get(1), "rate", "200"));
      assertEquals("200", client.get(http.get(2), "/settings/rate"));
      cluster.process(0).restart();
      assertEquals("200", client.get(http.get(0), "/settings/rate"));

      for (int i = 1; i < 3; i++) { // the first one has just started
        cluster.process(i).stop();
        assertEquals(200, client.put(http.get((i + 1) % 3), "rate", "without " + i));
        cluster.process(i).restart();
        assertEquals("without " + i, client.get(http.get(i), "/settings/rate"));
      }
      assertTrue(client.get(http.get(0), "/actuator/replistore").contains("\"healthy\""));
    }
    assertEquals(List.of(), problems(directory));
  }

  private static List<String> problems(Path directory) throws IOException {
    try (Stream<Path> logs = Files.list(directory)) {
      return logs.filter(path -> path.toString().endsWith(".log"))
          .flatMap(ServiceClusterIT::lines)
          .filter(line -> line.contains(" ERROR ") || line.contains("Exception"))
          .toList();
    }
  }

  private static Stream<String> lines(Path log) {
    try {
      return Files.readAllLines(log).stream();
    } catch (IOException e) {
      throw new java.io.UncheckedIOException(e);
    }
  }
}
