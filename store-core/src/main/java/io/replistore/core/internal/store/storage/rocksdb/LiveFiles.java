package io.replistore.core.internal.store.storage.rocksdb;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds files that an open database needs for its next start, and that no longer exist. The check
 * opens no file, because on Windows RocksDB cannot replace an open file. Not thread-safe.
 */
public final class LiveFiles {
  private static final String WAL_SUFFIX = ".log";

  private final Path directory;

  /** RocksDB deletes a write-ahead file only after creating a file with a higher number. */
  private long newestWal;

  public LiveFiles(Path directory) {
    this.directory = directory;
  }

  /**
   * A missing file; empty if there is none, or if the directory cannot be read.
   *
   * @param liveTables the names of the table files that the database uses now
   */
  public Optional<Path> findMissing(Supplier<Stream<String>> liveTables) {
    Set<String> tables = namesOf(liveTables);
    Set<String> names;
    try (Stream<Path> files = Files.list(directory)) {
      names = files.map(file -> String.valueOf(file.getFileName())).collect(Collectors.toSet());
    } catch (NoSuchFileException e) {
      return Optional.of(directory);
    } catch (IOException | UncheckedIOException e) {
      return Optional.empty(); // For example too many open files, which proves no loss.
    }
    if (!names.contains("CURRENT")) {
      return Optional.of(directory.resolve("CURRENT"));
    }
    if (names.stream().noneMatch(name -> name.startsWith("MANIFEST-"))) {
      return Optional.of(directory.resolve("MANIFEST"));
    }
    long wal = names.stream().mapToLong(LiveFiles::walNumber).max().orElse(0);
    if (wal < newestWal) {
      String digits = Long.toString(newestWal);
      String padding = "0".repeat(Math.max(0, 6 - digits.length()));
      return Optional.of(directory.resolve(padding + digits + WAL_SUFFIX));
    }
    newestWal = wal;
    tables.removeAll(names);
    if (!tables.isEmpty()) {
      tables.retainAll(namesOf(liveTables)); // A compaction may have replaced them in the meantime.
    }
    return tables.stream().sorted().findFirst().map(directory::resolve);
  }

  private static long walNumber(String name) {
    return name.endsWith(WAL_SUFFIX) && name.matches("[0-9]{1,18}\\.log")
        ? Long.parseLong(name.substring(0, name.length() - WAL_SUFFIX.length()))
        : 0;
  }

  private static Set<String> namesOf(Supplier<Stream<String>> tables) {
    return tables
        .get()
        .map(name -> name.replace("/", "").replace("\\", ""))
        .collect(Collectors.toCollection(HashSet::new));
  }
}
