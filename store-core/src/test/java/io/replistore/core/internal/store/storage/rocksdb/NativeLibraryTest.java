package io.replistore.core.internal.store.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.error.StorageException;
import io.replistore.core.NeedsProcesses;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.RocksDB;

/** Loading RocksDB's native library, which needs a new JVM each time. */
class NativeLibraryTest {
  private static final String OPENED = "opened";

  @TempDir Path temp;

  @Test
  void open_libraryDirectoryIsMissing_failsUntilItExists() throws Exception {
    Path libraries = temp.resolve("libraries");
    List<String> reported = run(NativeLibraryTest.class, libraries);

    assertThat(reported).hasSize(3);
    assertThat(reported.subList(0, 2))
        .allMatch(line -> line.startsWith(StorageException.class.getName()))
        .allMatch(line -> line.contains(libraries + ", which must be writable"))
        .allMatch(line -> line.contains("ROCKSDB_SHAREDLIB_DIR"));
    assertThat(reported.get(2)).isEqualTo(OPENED);
    // Only the cache is left, even if the process is killed.
    assertThat(libraries.toFile().list()).singleElement().asString().contains("-native-");
  }

  @Test
  @NeedsProcesses
  @EnabledOnOs(OS.LINUX)
  void load_twoClassLoaders_firstUsesTheCacheAndNeitherStartsAProcess() throws Exception {
    Path libraries = Files.createDirectory(temp.resolve("libraries"));

    assertThat(run(TwoClassLoaders.class, libraries))
        .satisfiesExactlyInAnyOrder(
            cached -> assertThat(cached).contains("/replistore-native-").endsWith(".so"),
            copy -> assertThat(copy).contains("/replistore-rocksdb-").endsWith("(deleted)"));
  }

  @ParameterizedTest
  @NeedsProcesses
  @ValueSource(strings = {"ALL-UNNAMED", "rocksdbjni"})
  void open_nativeAccessIsDenied_namesTheFlag(String module) throws Exception {
    List<String> options = new ArrayList<>(List.of("--illegal-native-access=deny"));
    if (!module.equals("ALL-UNNAMED")) {
      URL jar = RocksDB.class.getProtectionDomain().getCodeSource().getLocation();
      options.addAll(List.of("-p", Path.of(jar.toURI()).toString(), "--add-modules", module));
    }

    List<String> reported = run(NativeLibraryTest.class, temp.resolve("libraries"), options);

    assertThat(reported.getLast())
        .startsWith(StorageException.class.getName())
        .contains("add --enable-native-access=" + module + " ");
  }

  /** Loads the library twice, and prints its mapped files and any process reaper thread. */
  static final class TwoClassLoaders {
    public static void main(String[] args) throws Exception {
      NativeLibrary.load();
      List<URL> path = new ArrayList<>();
      for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
        path.add(Path.of(entry).toUri().toURL());
      }
      try (var second = new URLClassLoader(path.toArray(URL[]::new), null)) {
        second.loadClass(NativeLibrary.class.getName()).getMethod("load").invoke(null);
        Files.readAllLines(Path.of("/proc/self/maps")).stream()
            .filter(line -> line.contains("librocksdbjni"))
            .map(line -> line.substring(line.indexOf('/')))
            .distinct()
            .forEach(NativeLibraryTest::print);
      }
      Thread.getAllStackTraces().keySet().stream()
          .map(Thread::getName)
          .filter(name -> name.startsWith("process reaper"))
          .forEach(NativeLibraryTest::print);
    }
  }

  private List<String> run(Class<?> main, Path libraries) throws IOException, InterruptedException {
    return run(main, libraries, List.of("--enable-native-access=ALL-UNNAMED"));
  }

  private List<String> run(Class<?> main, Path libraries, List<String> options)
      throws IOException, InterruptedException {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    Path reported = temp.resolve("said");
    ProcessBuilder builder =
        new ProcessBuilder(
                java,
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                main.getName(),
                temp.resolve("data").toString(),
                libraries.toString())
            .redirectOutput(reported.toFile())
            .redirectError(ProcessBuilder.Redirect.INHERIT);
    builder.command().addAll(1, options);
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
    print(tryOpen(Path.of(args[0])));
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
