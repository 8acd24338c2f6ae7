package io.replistore.spring.internal.properties;

import io.replistore.api.error.InvalidConfigException;
import io.replistore.core.settings.ValueFormats;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.Objects;
import org.springframework.boot.convert.ApplicationConversionService;
import org.springframework.core.convert.ConversionException;
import org.springframework.core.io.ClassPathResource;

/** Parses the values whose syntax Spring defines; {@link ValueFormats} parses the others. */
public final class PropertyFormats {
  /** The file that marks a data directory. */
  private static final String IDENTITY = "IDENTITY";

  private PropertyFormats() {}

  /** A relative path is relative to the working directory. Explicit URLs are left to Spring. */
  static Object directory(String name, String text) {
    if (text.startsWith("file:") || text.startsWith("classpath:")) {
      return text;
    }
    try {
      Path directory = Path.of(text);
      checkNoDataOnClassPath(name, text, directory);
      return directory;
    } catch (InvalidPathException e) {
      throw new InvalidConfigException(name, text, "is not a valid path");
    }
  }

  /** 0.2.0 preferred a class path folder of that name; starting empty would hide its data. */
  private static void checkNoDataOnClassPath(String name, String text, Path directory) {
    ClassPathResource identity = new ClassPathResource(text + "/" + IDENTITY);
    if (identity.exists() && !Files.exists(directory.resolve(IDENTITY))) {
      throw new InvalidConfigException(
          name,
          text,
          "is a class path folder with a member's data; move it to " + directory.toAbsolutePath());
    }
  }

  /** A text, a number, a boolean or an enum constant. */
  static Object simple(String name, Class<?> type, String text) {
    try {
      return Objects.requireNonNull(
          ApplicationConversionService.getSharedInstance().convert(text, type));
    } catch (ConversionException e) {
      throw new InvalidConfigException(name, text, "must be " + expected(type));
    }
  }

  /** The valid values of {@code type}, to follow "must be". */
  public static String expected(Class<?> type) {
    if (type.isEnum()) {
      return "one of " + Arrays.toString(type.getEnumConstants()).toLowerCase(Locale.ROOT);
    }
    return type == boolean.class || type == Boolean.class ? "true or false" : "a whole number";
  }
}
