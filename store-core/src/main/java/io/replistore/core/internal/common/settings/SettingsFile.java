package io.replistore.core.internal.common.settings;

import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.internal.Utf8Text;
import io.replistore.core.internal.common.settings.SettingsLines.Line;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Pattern;

/**
 * The store's properties in a properties file.
 *
 * @param places for each name, the words that follow it in a message
 */
record SettingsFile(Map<String, String> values, Map<String, String> places) {
  private static final int BYTES_MAX = 4 << 20;

  /** {@link Properties} would drop the backslashes, and a member would start in a new directory. */
  private static final Pattern WINDOWS_PATH =
      Pattern.compile("(?<!\\\\)\\\\(?!u\\p{XDigit}{4})\\w");

  /** The remaining separators, as in {@code .\.data}. Earlier releases started without them. */
  private static final String SEPARATOR = "(?<!\\\\)\\\\(?=[.\\p{L}&&[^u]])";

  static SettingsFile read(Path file) {
    SettingsFile read = new SettingsFile(new HashMap<>(), new HashMap<>());
    try {
      String text =
          Utf8Text.read(file, BYTES_MAX)
              .orElseThrow(() -> invalid(file, "must be a properties file of at most 4 MiB"));
      List<Line> lines = new SettingsLines(file, text).own();
      if (text.contains("\0") || lines.stream().map(Line::text).anyMatch(Utf8Text::isGarbled)) {
        throw invalid(file, "is not in UTF-8; save it in that encoding");
      }
      for (Line line : lines) {
        read.values.put(line.name(), valueOf(line));
        read.places.put(line.name(), line.place());
      }
      return read;
    } catch (IOException | IllegalArgumentException e) {
      throw invalid(file, "must be a readable properties file (" + e + ")");
    }
  }

  private static String valueOf(Line line) throws IOException {
    Option<?> option = Options.named(line.name()).orElse(null);
    if (option == null || option.format().type() != Path.class) {
      return load(line.text());
    }
    if (WINDOWS_PATH.matcher(line.text()).find()) {
      throw new InvalidConfigException(
          line.name(),
          "",
          line.place().strip()
              + " has a backslash, which is an escape in a properties file; write / or \\\\");
    }
    String literal = load(line.text());
    String meant = load(line.text().replaceAll(SEPARATOR, "/"));
    return literal.equals(meant) || option.has(Option.Trait.MAY_BE_SECRET)
        ? literal
        : PathText.choose(
            line.name(), ValueFormats.unquote(literal), ValueFormats.unquote(meant), line.place());
  }

  /** The value of the one property in {@code text}. */
  private static String load(String text) throws IOException {
    Properties properties = new Properties();
    properties.load(new StringReader(text));
    return properties.values().iterator().next().toString();
  }

  private static InvalidConfigException invalid(Path file, String reason) {
    return new InvalidConfigException("settings", file.toAbsolutePath().toString(), reason);
  }
}
