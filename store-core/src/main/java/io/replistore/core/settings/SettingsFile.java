package io.replistore.core.settings;

import io.replistore.api.error.InvalidConfigException;
import java.io.IOException;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a properties file in the encodings that editors write. */
final class SettingsFile {
  /** {@link Properties} would drop the backslashes, and a member would start in a new directory. */
  private static final Pattern WINDOWS_PATH =
      Pattern.compile(
          "(?im)^\\h*(replistore[\\w.-]*(?:directory|from|certificate|key|ca))\\h*[=:]\\h*(.*(?<!\\\\)\\\\(?!u\\p{XDigit}{4})\\w.*)");

  private SettingsFile() {}

  static Properties read(Path file) {
    try {
      String text = decode(Files.readAllBytes(file)).replaceAll("(?m)^\uFEFF?(export )?", "");
      Matcher path = WINDOWS_PATH.matcher(text);
      if (path.find()) {
        throw new InvalidConfigException(
            path.group(1),
            Typos.shown(path.group(1), "", path.group(2)),
            "has a backslash, which is an escape in a properties file; write / or \\\\");
      }
      Properties properties = new Properties();
      properties.load(new StringReader(text));
      return properties;
    } catch (IOException | IllegalArgumentException e) {
      throw new InvalidConfigException(
          "settings",
          file.toAbsolutePath().toString(),
          "must be a readable properties file (" + e + ")");
    }
  }

  private static String decode(byte[] bytes) {
    if (bytes.length > 0 && (bytes[0] == (byte) 0xFF || bytes[0] == (byte) 0xFE)) {
      return new String(bytes, StandardCharsets.UTF_16);
    }
    try {
      return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    } catch (CharacterCodingException e) {
      return new String(bytes, StandardCharsets.ISO_8859_1); // the format's original encoding
    }
  }
}
