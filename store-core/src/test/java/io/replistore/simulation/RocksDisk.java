package io.replistore.simulation;

import io.replistore.core.internal.store.storage.DurableFiles;
import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbOptions;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbStorage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** A real directory. A crash is simulated by copying the files of the open storage. */
final class RocksDisk implements Disk {
  private final Path root;
  private final int generation;

  RocksDisk(Path root) {
    this(root, 0);
  }

  private RocksDisk(Path root, int generation) {
    this.root = root;
    this.generation = generation;
  }

  private Path directory(int of) {
    return root.resolve("disk-" + of);
  }

  @Override
  public OrderedStorage open() {
    return RocksDbStorage.open(directory(generation), RocksDbOptions.DEFAULT);
  }

  @Override
  public Disk afterCrash(Random random) {
    try {
      copy(directory(generation), directory(generation + 1));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return new RocksDisk(root, generation + 1);
  }

  @Override
  public Disk afterClose() {
    return new RocksDisk(root, generation);
  }

  /** RocksDB may delete files during the copy, whereas a crash captures a single moment. */
  private static void copy(Path from, Path to) throws IOException {
    while (!isCopied(from, to)) {
      DurableFiles.deleteTree(to);
    }
  }

  private static boolean isCopied(Path from, Path to) throws IOException {
    List<Path> paths = files(from);
    try {
      for (Path path : paths) {
        Files.copy(path, to.resolve(from.relativize(path).toString()));
      }
    } catch (NoSuchFileException e) {
      return false;
    }
    return !paths.isEmpty() && files(from).equals(paths);
  }

  private static List<Path> files(Path directory) throws IOException {
    try (Stream<Path> walk = Files.walk(directory)) {
      return walk.sorted().toList();
    } catch (UncheckedIOException e) {
      return List.of();
    }
  }
}
