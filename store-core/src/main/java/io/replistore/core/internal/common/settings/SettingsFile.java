package io.replistore.core.internal.common.settings;

import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.internal.Names;
import io.replistore.api.internal.Utf8Text;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A properties file in one of the encodings that editors write. */
record SettingsFile(Properties properties, SettingsLines lines) {
  private static final int BYTES_MAX = 4 << 20;
  private static final String PATH =
      "(?im)^\\h*+(replistore[\\w.-]*(?:directory|from|certificate|key|ca|file))\\h*[=:]\\h*+";

  /** {@link Properties} would drop the backslashes, and a member would start in a new directory. */
  private static final Pattern WINDOWS_PATH =
      Pattern.compile(PATH + "(.*(?<!\\\\)\\\\(?!u\\p{XDigit}{4})\\w.*)");

  /** The remaining separators, as in {@code .\.data}. Earlier releases started without them. */
  private static final String SEPARATOR = "(?<!\\\\)\\\\(?=[.\\p{L}&&[^u]])";

  private static final Pattern DOTTED_PATH = Pattern.compile(PATH + "(.*" + SEPARATOR + ".*)");

  /** The one setting that is safe to read from an indented export: it only prevents a bootstrap. */
  private static final Pattern NEVER_BOOTSTRAPS =
      Pattern.compile(
          "(?im)^\\h*+export\\h++(?=replistore.never.?bootstraps=[\"']?(?:true|on|yes|1)[\"']?\\h*$)");

  /** The {@code overrides} only help to recognize the lines that are not read. */
  static SettingsFile read(Path file, Map<?, ?>... overrides) {
    try {
      String text =
          Utf8Text.read(file, BYTES_MAX)
              .orElseThrow(() -> invalid(file, "must be a properties file of at most 4 MiB"))
              .replaceAll("(?m)^export ", "");
      if (text.contains("\0")
          || text.lines()
              .anyMatch(
                  line -> line.matches("(?i)\\s*replistore[._].*") && Utf8Text.isGarbled(line))) {
        throw invalid(file, "is not in UTF-8; save it in that encoding");
      }
      if (load(text).keySet().stream().noneMatch(SettingsFile::isNeverBootstraps)) {
        text = NEVER_BOOTSTRAPS.matcher(text).replaceFirst("");
      }
      List<String> addresses =
          Stream.<Map<?, ?>>concat(Stream.of(load(text)), Stream.of(overrides))
              .flatMap(SettingsReader::ownAddresses)
              .toList();
      SettingsLines lines = new SettingsLines(file.toString(), text, addresses);
      return new SettingsFile(withSeparators(text, lines), lines);
    } catch (IOException | IllegalArgumentException e) {
      throw new InvalidConfigException(
          "settings",
          file.toAbsolutePath().toString(),
          "must be a readable properties file (" + e + ")");
    }
  }

  private static boolean isNeverBootstraps(Object name) {
    return Names.letters(name.toString()).equals("replistoreneverbootstraps");
  }

  private static Properties withSeparators(String text, SettingsLines lines) throws IOException {
    Matcher path = WINDOWS_PATH.matcher(text);
    if (path.find()) {
      throw new InvalidConfigException(
          path.group(1),
          Options.has(path.group(1), Format.PATH) && !SettingsReader.mayBePassword(path.group(1))
              ? path.group(2)
              : Typos.HIDDEN,
          (lines.placeOf(path.group(1))
                  + " has a backslash, which is an escape in a properties file; write / or \\\\")
              .strip());
    }
    Properties properties = load(text);
    for (MatchResult dotted : DOTTED_PATH.matcher(text).results().toList()) {
      String name = dotted.group(1);
      String literal = properties.getProperty(name, "");
      // A later line may have replaced the value.
      if (Options.has(name, Format.PATH)
          && !SettingsReader.mayBePassword(name)
          && literal.equals(load(dotted.group()).getProperty(name))) {
        String meant = load(dotted.group().replaceAll(SEPARATOR, "/")).getProperty(name, "");
        properties.setProperty(
            name,
            PathText.choose(
                name,
                ValueFormats.unquote(literal),
                ValueFormats.unquote(meant),
                lines.placeOf(name)));
      }
    }
    return properties;
  }

  private static Properties load(String text) throws IOException {
    Properties properties = new Properties();
    properties.load(new StringReader(text));
    return properties;
  }

  private static InvalidConfigException invalid(Path file, String reason) {
    return new InvalidConfigException("settings", file.toAbsolutePath().toString(), reason);
  }
}
