package io.replistore.core.internal.common.settings;

import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.internal.KeyText;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import java.io.File;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads a path that has quotes, a comment or {@code $HOME}. Releases before 0.7.0 took these for a
 * part of the name, so a member may have its data under that name.
 */
final class PathText {
  private static final Log log = Slf4jLog.of(PathText.class);

  private static final String FILE = "file:";

  private static final Pattern QUOTES = Pattern.compile("[\"'“”‘’„](.*?)[\"'“”‘’]?");
  private static final Pattern HOME = Pattern.compile("\\$HOME(?=[/\\\\]|$)");
  private static final Pattern VARIABLE = Pattern.compile("\\$[A-Z_]");

  /** What is left of {@code A="/data";} or of {@code export A=/data B=1}. */
  private static final Pattern STATEMENT = Pattern.compile("\"|;$|\\h[\\w.]+=");

  /** What is left of {@code C:\data} once Spring has read it from a properties file. */
  private static final Pattern UNESCAPED = Pattern.compile("[A-Za-z]:[^/\\\\]");

  private PathText() {}

  static String normalize(String name, String written, String place) {
    if (!name.endsWith("directory") && KeyText.isIn(written) && !new File(written).exists()) {
      return KeyText.HIDDEN; // It fails where it is used, which a test in memory mode does not.
    }
    String meant = withHome(bare(written));
    if (meant.isEmpty()) {
      ValueFormats.requireLiteral(name, ValueFormats.unquote(written));
    }
    // Another variable may be unset at a later start, which would move the member.
    if (VARIABLE.matcher(meant).find()) {
      log.warn("{}{} has a variable, which is not expanded; write the path", name, place);
    }
    // Quotes are regular syntax, which only early releases of the starter kept in the name.
    String literal = new File(written).exists() ? written : ValueFormats.unquote(written);
    if (!new File(meant).exists() && !new File(literal).exists()) {
      checkNewPath(name, literal, meant);
    }
    return choose(name, literal, meant, place);
  }

  private static void checkNewPath(String name, String literal, String meant) {
    if (STATEMENT.matcher(meant).find()) {
      throw new InvalidConfigException(
          name,
          literal,
          "has a stray quote, a final semicolon or a second assignment; write only the path");
    }
    if (UNESCAPED.matcher(meant).lookingAt()) {
      throw new InvalidConfigException(
          name,
          literal,
          "lacks the backslash after its drive, which is an escape in a properties file; write / or \\\\");
    }
  }

  /** {@code meant}, unless {@code literal} is in use. */
  static String choose(String name, String literal, String meant, String place) {
    if (literal.equals(meant)) {
      return meant;
    }
    if (isInUse(new File(literal), new File(meant))) {
      log.warn(
          "{}{} is taken literally, because \"{}\" exists; to use \"{}\", stop this instance, move"
              + " the files there, and correct the setting",
          name,
          place,
          KeyText.hide(new File(literal).getAbsolutePath()),
          KeyText.hide(meant));
      return literal;
    }
    log.warn("{}{} is read as \"{}\"; write it that way", name, place, KeyText.hide(meant));
    return meant;
  }

  /** An empty directory is what remains after its files have been moved. */
  private static boolean isInUse(File literal, File meant) {
    String[] files = literal.list();
    return literal.exists() && (files == null || files.length > 0 || !meant.exists());
  }

  private static String bare(String written) {
    String text = ValueFormats.unquote(written);
    if (ValueFormats.isQuoted(written)) {
      return text;
    }
    Matcher comment = ValueFormats.COMMENT.matcher(text);
    String path = comment.find() ? text.substring(0, comment.start()).strip() : text;
    Matcher quotes = QUOTES.matcher(path);
    return quotes.matches() ? quotes.group(1) : path;
  }

  private static String withHome(String text) {
    Matcher home = HOME.matcher(text);
    if (!home.lookingAt()) {
      return text;
    }
    return Objects.requireNonNullElse(System.getenv("HOME"), System.getProperty("user.home"))
        + text.substring(home.end());
  }

  static Path parse(String name, String text) {
    if (text.startsWith("~") || text.startsWith("classpath:")) {
      throw new InvalidConfigException(name, text, "must be a plain path, without ~ or classpath:");
    }
    try {
      return text.startsWith(FILE) ? ofUrl(text) : Path.of(text);
    } catch (IllegalArgumentException e) {
      throw new InvalidConfigException(name, text, "is not a valid path");
    }
  }

  private static Path ofUrl(String text) {
    try {
      URI url = new URI(text);
      return url.isOpaque() ? Path.of(url.getSchemeSpecificPart()) : Path.of(url).normalize();
    } catch (URISyntaxException e) {
      return Path.of(text.substring(FILE.length())); // It has a blank, for example.
    }
  }
}
