package io.replistore.raft.internal.io.disk;

import io.replistore.api.error.StoreException;
import io.replistore.core.internal.store.codec.StoreMeta;
import io.replistore.core.internal.store.storage.DurableFiles;
import io.replistore.core.internal.store.storage.FileRetries;
import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.internal.store.storage.Table;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbOptions;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbStorage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The subdirectory {@code kept} of a data directory, for former data directories and rescued
 * backups that may hold writes that the cluster lacks. No release deletes anything there; only an
 * operator does. Each is named by a sequence number and its revision, such as {@code
 * 1-revision-5012}.
 */
public final class KeptData {
  static final String NAME = "kept";

  private static final String UNKNOWN = "unknown";
  private static final Pattern ENTRY = Pattern.compile("([0-9]{1,9})-revision-([0-9]+|unknown)");

  private final Path root;
  private final Path kept;

  /**
   * One former data directory.
   *
   * @param revision the revision of its state, or "unknown"; its log may continue beyond it
   */
  public record Entry(int number, Path path, String revision) {}

  public KeptData(Path dataDirectory) {
    root = dataDirectory;
    kept = dataDirectory.toAbsolutePath().resolve(NAME);
  }

  /** The entries, oldest first. */
  public List<Entry> list() throws IOException {
    if (!Files.isDirectory(kept)) {
      return List.of();
    }
    try (Stream<Path> paths = Files.list(kept)) {
      return paths
          .flatMap(KeptData::parse)
          .sorted(Comparator.comparingLong(Entry::number))
          .toList();
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  private static Stream<Entry> parse(Path path) {
    Matcher name = ENTRY.matcher(String.valueOf(path.getFileName()));
    return name.matches()
        ? Stream.of(new Entry(Integer.parseInt(name.group(1)), path, name.group(2)))
        : Stream.empty();
  }

  /**
   * Moves {@code former}, a subdirectory of the data directory, here.
   *
   * @param revision its revision; 0 to read it from the files
   */
  void add(Path former, long revision) throws IOException {
    Path entry = after(list(), revision == 0 ? revisionIn(former) : Long.toString(revision));
    DurableFiles.createDirectories(kept);
    FileRetries.SYSTEM.move(former, entry, StandardCopyOption.ATOMIC_MOVE);
    DurableFiles.syncDirectory(kept);
    DurableFiles.syncDirectory(root);
  }

  /** The path for a new entry, even if the directory cannot be read. */
  public Path next(long revision) {
    try {
      return after(list(), Long.toString(revision));
    } catch (IOException e) {
      return after(List.of(), Long.toString(revision));
    }
  }

  private Path after(List<Entry> entries, String revision) {
    int number = entries.stream().mapToInt(Entry::number).max().orElse(0) + 1;
    return kept.resolve(number + "-revision-" + revision);
  }

  private static String revisionIn(Path former) {
    Path state = former.resolve("state");
    if (!Files.exists(state.resolve("db").resolve("CURRENT"))) {
      return UNKNOWN;
    }
    try (OrderedStorage storage = RocksDbStorage.open(state, RocksDbOptions.DEFAULT)) {
      byte[] meta = storage.get(Table.META, StoreMeta.key());
      return meta == null ? UNKNOWN : Long.toString(StoreMeta.decode(meta).revision());
    } catch (StoreException damaged) {
      return UNKNOWN;
    }
  }
}
