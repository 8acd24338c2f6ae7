package io.replistore.core.internal.store.storage.rocksdb;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.replistore.api.error.StorageException;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.store.storage.DurableFiles;
import io.replistore.core.internal.store.storage.FileRetries;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Field;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.RocksDB;
import org.rocksdb.util.Environment;

/**
 * Loads RocksDB's native library, which must happen before any other use of RocksDB.
 *
 * <p>RocksDB's own loader works only once: after a failure, the next call blocks forever. And if
 * the file has a fixed name, a second class loader cannot load the library while the first loader
 * exists. So this class prefers the {@link NativeLibraryCache}, and otherwise extracts the library
 * into a unique directory.
 */
public final class NativeLibrary {
  private static final Log log = Slf4jLog.of(NativeLibrary.class);
  private static final String PREFIX = "replistore-rocksdb-";

  /** The age at which an extracted library counts as abandoned; longer than any load takes. */
  private static final Duration LEFT_BEHIND = Duration.ofHours(1);

  private static boolean isLoaded;

  private NativeLibrary() {}

  /**
   * Loads the library unless it is already loaded. After a failure, the next call retries.
   *
   * @throws StorageException if the extraction directory is unusable, or native access is denied;
   *     the message names the remedy
   */
  public static synchronized void load() {
    if (!isLoaded) {
      load(Path.of(directory()));
      isLoaded = true;
    }
  }

  /** Uses the same environment variable as RocksDB's own loader. */
  private static String directory() {
    String chosen = System.getenv("ROCKSDB_SHAREDLIB_DIR");
    return chosen == null || chosen.isEmpty() ? System.getProperty("java.io.tmpdir", "") : chosen;
  }

  private static void load(Path parent) {
    @Nullable Path own = null;
    // RocksDB may spawn a process to detect the C library. The JDK's process reaper thread outlives
    // that process and must not retain the application's class loader.
    Thread caller = Thread.currentThread();
    ClassLoader ofApplication = caller.getContextClassLoader();
    caller.setContextClassLoader(ClassLoader.getSystemClassLoader());
    try {
      deleteStale(parent);
      own = Files.createTempDirectory(parent, PREFIX);
      presetLibc();
      if (isInstalled() || !loadCached(own)) {
        NativeLibraryLoader.getInstance().loadLibrary(own.toString());
        // The library is already loaded, so this cannot fail.
        RocksDB.loadLibrary();
      }
    } catch (IOException | UnsatisfiedLinkError e) {
      throw new StorageException(
          "the native library of RocksDB cannot be loaded from "
              + parent.toAbsolutePath()
              + ", which must be writable and not mounted noexec; choose another directory with the"
              + " environment variable ROCKSDB_SHAREDLIB_DIR, or -Djava.io.tmpdir: "
              + e,
          e);
    } catch (IllegalCallerException e) {
      throw accessDenied(e);
    } catch (RuntimeException e) {
      throw new StorageException("rocksdbjni has no native library for this machine: " + e, e);
    } finally {
      caller.setContextClassLoader(ofApplication);
      if (own != null) {
        // The file is not needed once the library is loaded.
        delete(own);
      }
    }
  }

  private static StorageException accessDenied(IllegalCallerException cause) {
    Module module = RocksDB.class.getModule();
    return new StorageException(
        "RocksDB needs native access, which the JVM denies; add --enable-native-access="
            + (module.isNamed() ? module.getName() : "ALL-UNNAMED")
            + " to the java command",
        cause);
  }

  /**
   * Spares RocksDB its detection of the C library, which runs a shell, {@code ldd} and {@code
   * grep}, and leaves a thread behind. The detection's result has no setter, and a JVM cannot set
   * its own environment.
   */
  private static void presetLibc() {
    if (!Environment.isUnix() || System.getenv("ROCKSDB_MUSL_LIBC") != null) {
      return;
    }
    try (InputStream in = new FileInputStream("/proc/self/maps")) {
      String mapped = new String(in.readAllBytes(), ISO_8859_1);
      Field isMusl = Environment.class.getDeclaredField("MUSL_LIBC");
      isMusl.setAccessible(true);
      if (isMusl.get(null) == null) {
        isMusl.set(null, mapped.contains("/ld-musl-"));
      }
    } catch (IOException | ReflectiveOperationException | RuntimeException e) {
      log.debug("leaving the detection of the C library to RocksDB", e);
    }
  }

  /** Whether {@code java.library.path} has a build of the library, which RocksDB prefers. */
  private static boolean isInstalled() {
    String shared = System.mapLibraryName(Environment.getSharedLibraryName("rocksdb"));
    String ofPlatform = System.mapLibraryName(Environment.getJniLibraryName("rocksdb"));
    for (String path : System.getProperty("java.library.path", "").split(File.pathSeparator, -1)) {
      File directory = new File(path).getAbsoluteFile();
      if (new File(directory, shared).exists() || new File(directory, ofPlatform).exists()) {
        return true;
      }
    }
    return false;
  }

  /** Returns false if the cache is unusable, or another class loader has loaded its file. */
  private static boolean loadCached(Path scratch) {
    URL library = RocksDB.class.getResource("/" + Environment.getJniLibraryFileName("rocksdb"));
    if (library == null) {
      return false;
    }
    // In a directory, RocksDB looks for another name than the one in its jar.
    String name = Environment.getJniLibraryFileName("rocksdbjni");
    try {
      Path directory = NativeLibraryCache.directoryWith(library, name, scratch);
      RocksDB.loadLibrary(List.of(directory.toAbsolutePath().toString()));
      return true;
    } catch (IllegalCallerException e) {
      throw e; // Another copy would be denied too.
    } catch (IOException | UnsatisfiedLinkError | RuntimeException e) {
      log.debug("cannot use the cached RocksDB library; extracting a temporary copy", e);
      return false;
    }
  }

  /**
   * Deletes directories left by a killed JVM, or on systems that cannot delete a loaded library.
   */
  private static void deleteStale(Path parent) {
    long limit = System.currentTimeMillis() - LEFT_BEHIND.toMillis();
    File[] left = parent.toFile().listFiles((in, name) -> name.startsWith(PREFIX));
    for (File directory : left == null ? new File[0] : left) {
      if (directory.lastModified() < limit) {
        delete(directory.toPath());
      }
    }
  }

  private static void delete(Path directory) {
    try {
      // Windows holds a loaded library until its JVM exits, so retries would only delay the start.
      DurableFiles.deleteTree(directory, FileRetries.NONE);
    } catch (IOException e) {
      log.debug(
          "cannot delete the extracted RocksDB library; will retry at a later start path={}",
          directory,
          e);
    }
  }
}
