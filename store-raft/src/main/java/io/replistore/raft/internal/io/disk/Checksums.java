package io.replistore.raft.internal.io.disk;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import java.util.zip.CRC32C;

/** Checksums of files and texts on disk. They are stored beside the content that they protect. */
public final class Checksums {
  private static final int BUFFER_BYTES = 1 << 18;

  private Checksums() {}

  public static String of(Path file) throws IOException {
    CRC32C crc = new CRC32C();
    long length = 0;
    byte[] buffer = new byte[BUFFER_BYTES];
    try (InputStream in = Files.newInputStream(file)) {
      for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
        crc.update(buffer, 0, count);
        length += count;
      }
    }
    return text(crc, length);
  }

  public static String of(byte[] content) {
    CRC32C crc = new CRC32C();
    crc.update(content);
    return text(crc, content.length);
  }

  /** {@code text} followed by a line with its checksum. */
  static String seal(String text) {
    return text + "checksum=" + of(text.getBytes(UTF_8)) + "\n";
  }

  /** Whether {@code text} is a result of {@link #seal}. */
  static boolean isSealed(String text) {
    int end = text.lastIndexOf("checksum=");
    return end >= 0 && seal(text.substring(0, end)).equals(text);
  }

  /** The text that {@link #seal} has turned into {@code sealed}; empty if it is damaged. */
  static Optional<String> unseal(String sealed) {
    return isSealed(sealed)
        ? Optional.of(sealed.substring(0, sealed.lastIndexOf("checksum=")))
        : Optional.empty();
  }

  private static String text(CRC32C crc, long length) {
    return "crc32c:" + HexFormat.of().toHexDigits((int) crc.getValue()) + ":" + length;
  }
}
