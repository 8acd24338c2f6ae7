package io.replistore.api.internal;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Turns the files that people write into text. Only for Replistore's own modules: it may change in
 * any release.
 */
public final class Utf8Text {
  private Utf8Text() {}

  /**
   * The content of a UTF-8 file; empty if it has more than {@code bytesMax}. Malformed bytes are
   * replaced, because they do no harm in a comment: check what you use with {@link #isGarbled}.
   */
  public static Optional<String> read(Path file, int bytesMax) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] bytes = in.readNBytes(bytesMax + 1);
      return bytes.length > bytesMax
          ? Optional.empty()
          : Optional.of(withoutMark(new String(bytes, StandardCharsets.UTF_8)));
    }
  }

  /** Whether {@code text} was saved in another encoding. UTF-16 shows as NUL characters. */
  public static boolean isGarbled(String text) {
    return text.contains("\uFFFD") || text.contains("\0");
  }

  /** {@code text} without the byte order mark that some editors add. */
  public static String withoutMark(String text) {
    return text.startsWith("\uFEFF") ? text.substring(1) : text;
  }
}
