package io.replistore.examples.service;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.springframework.util.FileSystemUtils;

/**
 * Starts three processes of {@link SettingsService}, uses them over HTTP, and kills one. Run it
 * from the root with
 *
 * <pre>{@code
 * ./mvnw -q -pl store-examples/spring -am compile exec:java
 * }</pre>
 */
public final class ServiceCluster implements AutoCloseable {
  private static final List<String> NAMES = List.of("a", "b", "c");

  private final List<ServiceProcess> processes = new ArrayList<>();

  /**
   * Starts the processes.
   *
   * @param directory for their data and logs
   * @param ports three for the members, and then three for HTTP
   */
  ServiceCluster(Path directory, List<Integer> ports) throws IOException {
    for (int i = 0; i < NAMES.size(); i++) {
      String name = NAMES.get(i);
      processes.add(
          new ServiceProcess(
              directory.resolve(name + ".log"),
              List.of(
                  "--server.address=127.0.0.1",
                  "--server.port=" + ports.get(NAMES.size() + i),
                  "--replistore.member=" + name,
                  "--replistore.address=127.0.0.1:" + ports.get(i),
                  "--replistore.peers="
                      + ("a=127.0.0.1:" + ports.get(0))
                      + (",b=127.0.0.1:" + ports.get(1))
                      + (",c=127.0.0.1:" + ports.get(2)),
                  "--replistore.data-directory=" + directory.resolve(name))));
    }
  }

  /** The process with that number, from 0 to 2. */
  ServiceProcess process(int number) {
    return processes.get(number);
  }

  /** Stops all processes, one after the other. */
  @Override
  public void close() throws InterruptedException {
    for (ServiceProcess process : processes) {
      process.stop();
    }
  }

  /** Runs on the ports 7401 to 7403, and 8081 to 8083 for HTTP. */
  public static void main(String[] args) throws IOException, InterruptedException {
    Path directory = Files.createTempDirectory("settings-service");
    System.out.println("logs (kept on failure): " + directory);
    ServiceClient client = new ServiceClient();
    try (ServiceCluster cluster =
        new ServiceCluster(directory, List.of(7401, 7402, 7403, 8081, 8082, 8083))) {
      System.out.println("put by a: " + client.put(8081, "rate", "100"));
      System.out.println("get from b: " + client.get(8082, "/settings/rate"));
      cluster.process(0).kill();
      System.out.println("put by b, without a: " + client.put(8082, "rate", "200"));
      System.out.println("get from c: " + client.get(8083, "/settings/rate"));
    }
    FileSystemUtils.deleteRecursively(directory);
  }
}
