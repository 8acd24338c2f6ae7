package io.replistore.bench.compare;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** Disk and process statistics from Linux; all 0 on other systems. */
final class SystemMetrics {
  /** Where a line of /proc/diskstats has the flushes, counted from 0. */
  private static final int FLUSHES_FIELD = 18;

  /** Where the number is in {@code VmRSS: 1234 kB}. */
  private static final int RESIDENT_KIB_FIELD = 1;

  private SystemMetrics() {}

  /** A one-line description of this machine. */
  static String machine() throws IOException {
    String memory =
        lines(Path.of("/proc/meminfo")).findFirst().orElse("memory unknown").replaceAll(" +", " ");
    return String.format(
        "%d processors, %s, %s %s, temporary files on %s, JDK %s",
        Runtime.getRuntime().availableProcessors(),
        memory,
        System.getProperty("os.name"),
        System.getProperty("os.version"),
        Files.getFileStore(Path.of(System.getProperty("java.io.tmpdir"))).type(),
        Runtime.version());
  }

  /** The number of disk cache flushes, which every fsync ends in, on the disk with the most. */
  static long flushes() throws IOException {
    return lines(Path.of("/proc/diskstats"))
        .map(line -> line.trim().split("\\s+", -1))
        .filter(fields -> fields.length > FLUSHES_FIELD)
        .mapToLong(fields -> Long.parseLong(fields[FLUSHES_FIELD]))
        .max()
        .orElse(0);
  }

  /** CPU time of this process and its children. Unlike latency, it hardly depends on other load. */
  static double cpuSeconds() {
    return Stream.concat(Stream.of(ProcessHandle.current()), ProcessHandle.current().descendants())
            .mapToDouble(
                process -> process.info().totalCpuDuration().orElse(Duration.ZERO).toNanos())
            .sum()
        / 1e9;
  }

  static long residentBytes(List<ProcessHandle> processes) throws IOException {
    long bytes = 0;
    for (ProcessHandle process : processes) {
      bytes +=
          lines(Path.of("/proc", Long.toString(process.pid()), "status"))
              .filter(line -> line.startsWith("VmRSS:"))
              .mapToLong(line -> Long.parseLong(line.split("\\s+", -1)[RESIDENT_KIB_FIELD]) * 1024)
              .sum();
    }
    return bytes;
  }

  private static Stream<String> lines(Path file) throws IOException {
    return Files.exists(file) ? Files.readAllLines(file).stream() : Stream.of();
  }

  /** Total size of the files below {@code directory}; an in-memory store has none. */
  static long diskBytes(Path directory) throws IOException {
    AtomicLong bytes = new AtomicLong();
    Files.walkFileTree(
        directory,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            bytes.addAndGet(attributes.size());
            return FileVisitResult.CONTINUE;
          }

          // A database deletes files at any time.
          @Override
          public FileVisitResult visitFileFailed(Path file, IOException e) {
            return FileVisitResult.CONTINUE;
          }
        });
    return bytes.get();
  }
}
