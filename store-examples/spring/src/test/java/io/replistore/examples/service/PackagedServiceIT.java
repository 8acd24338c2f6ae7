package io.replistore.examples.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.core.Jdk;
import io.replistore.core.LoopbackPorts;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The service in every packaging. */
class PackagedServiceIT {
  private static final String MODULE = "io.replistore.examples.service";

  /** What the service may log when it is starved of CPU. */
  private static final String BUSY_MACHINE =
      ".*( no leader although a quorum is reachable| a call has not returned "
          + "| Creation of SecureRandom instance ).*";

  @TempDir Path directory;

  private enum Packing {
    BOOT_JAR,
    SHADED_JAR,
    MODULE_PATH;

    List<String> options(Path directory) throws IOException, InterruptedException {
      return switch (this) {
        case BOOT_JAR -> List.of("-jar", jar("service.jar"));
        case SHADED_JAR -> List.of("-jar", jar("service.jar.shaded"));
        case MODULE_PATH -> {
          List<String> extract = Jdk.java("-Djarmode=tools", "-jar", jar("service.jar"), "extract");
          extract.addAll(List.of("--destination", directory.resolve("modules").toString()));
          assertThat(new ProcessBuilder(extract).inheritIO().start().waitFor()).isZero();
          String libraries = directory.resolve("modules/lib").toString();
          yield List.of(
              "--enable-native-access=rocksdbjni,io.replistore.raft",
              "-p",
              jar("service.jar.alone") + File.pathSeparator + libraries,
              "--add-modules",
              "ALL-MODULE-PATH,jdk.unsupported", // Spring does not declare which ones it requires
              "-m",
              MODULE + "/" + SettingsService.class.getName());
        }
      };
    }

    private static String jar(String property) {
      return System.getProperty(property);
    }
  }

  @ParameterizedTest
  @EnumSource
  void service_packaged_respondsAndExitsWithoutWarnings(Packing packing) throws Exception {
    List<Integer> ports = LoopbackPorts.free(2);
    int http = ports.get(0);
    List<String> command = Jdk.java("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC");
    command.addAll(packing.options(directory));
    command.addAll(
        List.of(
            "--server.address=127.0.0.1",
            "--server.port=" + http,
            "--replistore.member=a",
            "--replistore.address=127.0.0.1:" + ports.get(1),
            "--replistore.data-directory=" + directory.resolve("data")));
    Path log = directory.resolve("log");
    Process process =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      await().until(() -> !process.isAlive() || Files.readString(log).contains("Started Settings"));
      assertThat(process.isAlive()).as(Files.readString(log)).isTrue();
      ServiceClient client = new ServiceClient();
      assertThat(client.put(http, "rate", "100")).isEqualTo(200);
      assertThat(client.get(http, "/settings/rate")).isEqualTo("100");
      assertThat(client.get(http, "/actuator/replistore")).contains("\"healthy\":true");
    } finally {
      process.destroy();
      process.waitFor();
    }
    assertThat(Files.readAllLines(log))
        .anyMatch(line -> line.contains("store closed"))
        .filteredOn(line -> !line.matches(BUSY_MACHINE))
        .filteredOn(line -> !line.contains("bootstrapping a cluster of one member"))
        .noneMatch(line -> line.matches(".*( ERROR | WARN |WARNING|Exception).*"));
  }
}
