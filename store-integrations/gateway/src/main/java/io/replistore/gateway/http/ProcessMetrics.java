package io.replistore.gateway.http;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The process's resource usage. Only Linux reports all of it. */
final class ProcessMetrics {
  private static final Path PROCESS = Path.of("/proc/self");
  private static final Pattern NUMBER = Pattern.compile("\\d+");
  private static final double MILLIS = 1e3;

  private ProcessMetrics() {}

  static void addTo(MetricsText text) {
    ProcessHandle.Info known = ProcessHandle.current().info();
    known
        .startInstant()
        .ifPresent(
            start -> text.gauge("process_start_time_seconds", start.toEpochMilli() / MILLIS));
    known
        .totalCpuDuration()
        .ifPresent(time -> text.counter("process_cpu_seconds_total", time.toMillis() / MILLIS));
    if (Files.isDirectory(PROCESS)) {
      addFromLinux(text);
    }
  }

  private static void addFromLinux(MetricsText text) {
    try (Stream<Path> open = Files.list(PROCESS.resolve("fd"))) {
      text.gauge("process_resident_memory_bytes", numberIn("status", "VmRSS:") << 10);
      text.gauge("process_open_fds", open.count());
      text.gauge("process_max_fds", numberIn("limits", "Max open files"));
    } catch (IOException e) {
      // A container may hide them, and a number may be "unlimited".
    }
  }

  /** The first number on the line of {@code file} that has this prefix. */
  private static long numberIn(String file, String beginning) throws IOException {
    return Files.readAllLines(PROCESS.resolve(file)).stream()
        .filter(line -> line.startsWith(beginning))
        .flatMap(line -> NUMBER.matcher(line).results())
        .mapToLong(number -> Long.parseLong(number.group()))
        .findFirst()
        .orElseThrow(() -> new IOException("no value for " + beginning + " in " + file));
  }
}
