package io.replistore.examples.demo;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** A temporary directory that is deleted recursively on close. */
public final class TempFolder implements AutoCloseable {
  private final Path path;

  /** Creates the directory. */
  public TempFolder() {
    try {
      path = Files.createTempDirectory("replistore-demo-");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The path of the directory. */
  public Path path() {
    return path;
  }

  @Override
  public synchronized void close() {
    delete(path);
  }

  /** Deletes a directory recursively, if it exists. */
  static void delete(Path folder) {
    if (!Files.exists(folder)) {
      return;
    }
    try (Stream<Path> walk = Files.walk(folder)) {
      List<Path> deepestFirst = walk.sorted(Comparator.reverseOrder()).toList();
      for (Path each : deepestFirst) {
        Files.deleteIfExists(each);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
