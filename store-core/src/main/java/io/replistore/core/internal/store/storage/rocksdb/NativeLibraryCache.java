package io.replistore.core.internal.store.storage.rocksdb;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;

import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.JarURLConnection;
import java.net.URL;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;

/**
 * Keeps an extracted native library for the later starts of the same user. Extracting takes 0.1 s
 * of CPU time, and Windows cannot delete a loaded library, so each start would leave a copy.
 *
 * <p>Processes need no lock: a file appears by an atomic rename, and is verified before each use.
 */
final class NativeLibraryCache {
  private static final String PREFIX = "replistore-native-";
  private static final int BUFFER_BYTES = 128 << 10;

  private NativeLibraryCache() {}

  /**
   * Returns a directory in which the file {@code name} is an intact copy of {@code library}.
   *
   * @param scratch a private directory that this process has just created. Its owner identifies the
   *     user, who may have no name in a container. The cache is its sibling.
   * @throws IOException if the cache is unusable, or other users could modify the cache
   */
  static Path directoryWith(URL library, String name, Path scratch) throws IOException {
    if (!(library.openConnection() instanceof JarURLConnection jar)) {
      throw new IOException(library + " is not in a jar");
    }
    jar.setUseCaches(false); // Otherwise the jar stays open after its class loader is closed.
    try (InputStream content = jar.getInputStream()) {
      ZipEntry entry = jar.getJarEntry();
      String key = Long.toHexString(entry.getCrc()) + "-" + entry.getSize();
      Path directory = Files.createDirectories(directoryOfUser(scratch).resolve(key));
      Path file = directory.resolve(name);
      if (isPosix(file) && hasChecksum(file, entry)) {
        return directory;
      }
      // Without POSIX permissions the directory may be shared, and a CRC is easy to forge.
      Path extracted = scratch.resolve(name);
      try (OutputStream out = new FileOutputStream(extracted.toFile())) {
        if (copy(content, out) != entry.getCrc()) {
          throw new IOException(library + " does not match its checksum");
        }
      }
      publish(extracted, file);
      return directory;
    }
  }

  private static Path directoryOfUser(Path scratch) throws IOException {
    UserPrincipal user = Files.getOwner(scratch);
    Path directory = scratch.resolveSibling(PREFIX + user.getName().replaceAll("\\W", "_"));
    var ownerOnly = PosixFilePermissions.fromString("rwx------");
    try {
      if (isPosix(directory)) {
        Files.createDirectory(directory, PosixFilePermissions.asFileAttribute(ownerOnly));
      } else {
        Files.createDirectory(directory);
      }
    } catch (FileAlreadyExistsException e) {
      // The usual case. Anyone may have created the directory, so its owner and mode are checked
      // below.
    }
    if (!Files.isDirectory(directory, NOFOLLOW_LINKS)
        || !Files.getOwner(directory, NOFOLLOW_LINKS).equals(user)
        || (isPosix(directory) && !Files.getPosixFilePermissions(directory).equals(ownerOnly))) {
      throw new IOException(directory + " is not a private directory of " + user.getName());
    }
    return directory;
  }

  private static void publish(Path extracted, Path file) throws IOException {
    if (isCopy(file, extracted)) {
      return;
    }
    try {
      Files.move(extracted, file, ATOMIC_MOVE);
    } catch (IOException e) {
      // Windows cannot replace a library that another process has just published and loaded.
      if (!isCopy(file, extracted)) {
        throw e;
      }
    }
  }

  private static boolean isCopy(Path file, Path original) throws IOException {
    return Files.isRegularFile(file, NOFOLLOW_LINKS) && Files.mismatch(file, original) < 0;
  }

  private static boolean hasChecksum(Path file, ZipEntry entry) throws IOException {
    if (!Files.isRegularFile(file, NOFOLLOW_LINKS) || Files.size(file) != entry.getSize()) {
      return false;
    }
    try (InputStream in = new FileInputStream(file.toFile())) {
      return copy(in, OutputStream.nullOutputStream()) == entry.getCrc();
    }
  }

  /** Returns the CRC-32 of what was copied. */
  private static long copy(InputStream in, OutputStream out) throws IOException {
    CRC32 crc = new CRC32();
    byte[] buffer = new byte[BUFFER_BYTES];
    for (int count; (count = in.readNBytes(buffer, 0, buffer.length)) > 0; ) {
      crc.update(buffer, 0, count);
      out.write(buffer, 0, count);
    }
    return crc.getValue();
  }

  private static boolean isPosix(Path path) {
    return path.getFileSystem().supportedFileAttributeViews().contains("posix");
  }
}
