package io.replistore.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.core.NamedPorts;
import java.io.IOException;
import java.net.DatagramSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three processes, started as documented. */
@Tag("processes")
class BillingTest {
  @TempDir Path directory;
  private final List<Process> processes = new ArrayList<>();
  private final DatagramSocket ports = NamedPorts.take(7430);

  @AfterEach
  void end() throws InterruptedException {
    for (Process process : processes) {
      process.destroyForcibly().waitFor();
    }
    ports.close();
  }

  @Test
  void billing_leaderProcessExits_anotherContinues() throws Exception {
    for (int number = 0; number < 3; number++) {
      processes.add(start(number));
    }
    await().until(() -> printed(0, 1, 2).contains("bill 2"));
    int sender = first(number -> printed(number).contains("bill 2"));

    processes.get(sender).destroy();
    processes.get(sender).waitFor();

    int last = (int) printed(sender).stream().filter(line -> line.startsWith("bill ")).count();
    await().until(() -> printed(0, 1, 2).contains("bill " + (last + 1)));
    assertThat(printed(0, 1, 2))
        .filteredOn(line -> line.startsWith("bill "))
        .doesNotHaveDuplicates();
  }

  private static int first(Predicate<Integer> numbers) {
    return List.of(0, 1, 2).stream().filter(numbers).findFirst().orElseThrow();
  }

  private Process start(int number) throws IOException {
    return new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            Billing.class.getName(),
            "" + number)
        .directory(directory.toFile())
        .redirectErrorStream(true)
        .redirectOutput(directory.resolve(number + ".log").toFile())
        .start();
  }

  private List<String> printed(int... numbers) {
    List<String> lines = new ArrayList<>();
    for (int number : numbers) {
      try {
        lines.addAll(Files.readAllLines(directory.resolve(number + ".log")));
      } catch (IOException e) {
        throw new java.io.UncheckedIOException(e);
      }
    }
    return lines;
  }
}
