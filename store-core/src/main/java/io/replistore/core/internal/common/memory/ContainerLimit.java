package io.replistore.core.internal.common.memory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Reads the memory limit of this process's control group. The JDK reports it only through the
 * module {@code jdk.management}, which a trimmed runtime may lack.
 */
final class ContainerLimit {
  static final long NONE = Long.MAX_VALUE;

  /** Read once, so that all parts of a member see the same budget. */
  static final long CURRENT = read(Path.of("/"));

  /** The physical memory of the machine. */
  static final long MACHINE = readMachine(Path.of("/"));

  private ContainerLimit() {}

  /** The physical memory, given the root of the file system; {@link #NONE} except on Linux. */
  static long readMachine(Path root) {
    return lines(root.resolve("proc/meminfo")).stream()
        .filter(line -> line.matches("MemTotal: +[0-9]{1,15} kB"))
        .mapToLong(line -> 1024 * Long.parseLong(line.replaceAll("[^0-9]", "")))
        .findFirst()
        .orElse(NONE);
  }

  /** The lowest limit that applies, given the root of the file system; or {@link #NONE}. */
  static long read(Path root) {
    Path mount = root.resolve("sys/fs/cgroup");
    long limit =
        Math.min(number(mount, "memory.max"), number(mount, "memory/memory.limit_in_bytes"));
    // Without a cgroup namespace, as in a systemd unit, the group lies below the mount point.
    for (String line : lines(root.resolve("proc/self/cgroup"))) {
      if (line.matches("0::/[ -~]+")) {
        Path group = mount;
        for (Path name : Path.of(line.substring("0::/".length()))) {
          group = group.resolve(name);
          limit = Math.min(limit, number(group, "memory.max"));
        }
      }
    }
    return limit;
  }

  /** Version 2 writes "max" for no limit, and version 1 a number of 19 digits. */
  private static long number(Path group, String file) {
    return lines(group.resolve(file)).stream()
        .filter(line -> line.matches("[0-9]{1,18}"))
        .mapToLong(Long::parseLong)
        .findFirst()
        .orElse(NONE);
  }

  private static List<String> lines(Path file) {
    try {
      return Files.readAllLines(file);
    } catch (IOException e) {
      return List.of(); // not Linux, or the other version of cgroups
    }
  }
}
