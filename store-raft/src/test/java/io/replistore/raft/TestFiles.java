package io.replistore.raft;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** File operations for damaging a member's data directory. */
public final class TestFiles {
  private TestFiles() {}

  /** Deletes {@code root} recursively, if it exists. */
  static void deleteAll(Path root) throws IOException {
    for (Path path : below(root, Comparator.reverseOrder())) {
      Files.delete(path);
    }
  }

  /** Copies {@code from} recursively. */
  public static void copyAll(Path from, Path to) throws IOException {
    for (Path path : below(from, Comparator.naturalOrder())) {
      Files.copy(path, to.resolve(from.relativize(path).toString()));
    }
  }

  private static List<Path> below(Path root, Comparator<Path> order) throws IOException {
    if (!Files.exists(root)) {
      return List.of();
    }
    try (Stream<Path> walk = Files.walk(root)) {
      return walk.sorted(order).toList();
    }
  }
}
