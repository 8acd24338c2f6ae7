package io.replistore.raft.fault;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The resource usage of this process; 0 if the OS does not report it. */
public final class ProcessResources {
  private static final Path STATUS = Path.of("/proc/self/status");
  private static final Path FILES = Path.of("/proc/self/fd");

  private ProcessResources() {}

  /** The memory that is in use, native and heap. */
  public static long residentBytes() {
    try (Stream<String> lines = Files.lines(STATUS)) {
      return lines
              .filter(line -> line.startsWith("VmRSS:"))
              .mapToLong(line -> Long.parseLong(line.replaceAll("[^0-9]", "")))
              .findFirst()
              .orElse(0)
          * 1024;
    } catch (IOException e) {
      return 0;
    }
  }

  /** Open files and sockets. */
  public static long openFiles() {
    try (Stream<Path> files = Files.list(FILES)) {
      return files.count();
    } catch (IOException e) {
      return 0;
    }
  }

  /** The open files below {@code directory}. */
  public static List<Path> openFilesBelow(Path directory) throws IOException {
    if (!Files.exists(FILES)) {
      return List.of();
    }
    Path root = directory.toRealPath();
    List<Path> below = new ArrayList<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(FILES)) {
      for (Path file : files) {
        Path target = targetOf(file);
        if (target.startsWith(root)) {
          below.add(target);
        }
      }
    }
    return below;
  }

  private static Path targetOf(Path file) {
    try {
      return Files.readSymbolicLink(file);
    } catch (IOException e) {
      // The descriptor was closed meanwhile, as is the one of the listing itself.
      return file;
    }
  }
}
