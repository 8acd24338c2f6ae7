package io.replistore.core;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.replistore.api.error.StorageException;
import io.replistore.core.internal.store.storage.DurableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.zip.CRC32C;

/** Leaves in a data directory what release 0.4.0 would. */
public final class PreviousRelease {
  private PreviousRelease() {}

  /**
   * A cluster that bootstraps from such directories has format 4, and is in its rollback window.
   */
  public static void create(Path directory, String member) {
    String lines = "format=1\ncluster=any\nmember=" + member + "\nterm=0\nindex=0\n";
    CRC32C crc = new CRC32C();
    crc.update(lines.getBytes(UTF_8));
    String identity = lines + "checksum=crc32c:%08x:%s\n".formatted(crc.getValue(), lines.length());
    try {
      DurableFiles.createDirectories(directory);
      DurableFiles.replace(directory.resolve("IDENTITY"), identity.getBytes(UTF_8));
    } catch (IOException e) {
      throw new StorageException("cannot create " + directory, e);
    }
  }

  public static void open(Path directory) {
    try {
      DurableFiles.deleteTree(directory.resolve("staging"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
