package io.replistore.core.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.error.StorageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Loading the library of RocksDB, which needs a new JVM each time. */
class NativeLibraryTest {
  private static final String OPENED = "opened";

  @TempDir Path temp;

  @Test
  void open_directoryOfTheLibraryIsMissing_reportsItEachTimeUntilItIsThere() throws Exception {
    Path libraries = temp.resolve("libraries");
    List<String> reported = open(libraries);

    assertThat(reported).hasSize(3);
    assertThat(reported.subList(0, 2))
        .allMatch(line -> line.startsWith(StorageException.class.getName()))
        .allMatch(line -> line.contains(libraries + ", which must be writable"))
        .allMatch(line -> line.contains("ROCKSDB_SHAREDLIB_DIR"));
    assertThat(reported.get(2)).isEqualTo(OPENED);
  }

  private List<String> open(Path libraries) throws IOException, InterruptedException {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    Path reported = temp.resolve("said");
    ProcessBuilder builder =
        new ProcessBuilder(
                java,
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                NativeLibraryTest.class.getName(),
                temp.resolve("data").toString(),
                libraries.toString())
            .redirectOutput(reported.toFile())
            .redirectError(ProcessBuilder.Redirect.INHERIT);
    builder.environment().put("ROCKSDB_SHAREDLIB_DIR", libraries.toString());
    Process process = builder.start();
    try {
      assertThat(process.waitFor()).isZero();
    } finally {
      process.destroyForcibly();
    }
    return Files.readAllLines(reported);
  }

  /** Opens a storage three times, the last time with a directory for the library. */
  public static void main(String[] args) throws IOException {
    Path libraries = Path.of(args[1]);
    print(tryOpen(Path.of(args[0])));
    print(tryOpen(Path.of(args[0])));
    Files.createDirectory(libraries);
    String last = tryOpen(Path.of(args[0]));
    // Nothing is left there, even if the process is killed now.
    String[] left = libraries.toFile().list();
    print(left != null && left.length == 0 ? last : last + " and left " + List.of(left));
  }

  private static void print(String line) {
    System.out.println(line);
  }

  private static String tryOpen(Path directory) {
    try {
      RocksDbStorage.open(directory, RocksDbOptions.DEFAULT).close();
      return OPENED;
    } catch (RuntimeException | Error e) {
      return e.toString();
    }
  }
}
