package io.replistore.spring.internal.properties;

import io.replistore.api.error.InvalidConfigException;
import io.replistore.core.internal.common.settings.Format;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.springframework.boot.convert.ApplicationConversionService;
import org.springframework.core.convert.ConversionException;
import org.springframework.core.io.ClassPathResource;
import org.springframework.util.unit.DataSize;

/** Turns what {@link Format} parses into the types that Spring binds. */
public final class PropertyFormats {
  /** The file that marks a data directory. */
  private static final String IDENTITY = "IDENTITY";

  private static final Map<Class<?>, Format> FORMATS =
      Map.of(
          List.class, Format.LIST,
          boolean.class, Format.FLAG,
          Boolean.class, Format.FLAG,
          int.class, Format.INT,
          Integer.class, Format.INT,
          Long.class, Format.LONG,
          DataSize.class, Format.SIZE,
          Duration.class, Format.DURATION,
          Path.class, Format.PATH);

  private PropertyFormats() {}

  static Format of(Class<?> type) {
    return FORMATS.getOrDefault(type, Format.TEXT);
  }

  static Object parse(String name, Class<?> type, String text) {
    if (type.isEnum()) {
      return constant(name, type, text);
    }
    if (type == Path.class) {
      // Certificates are only read, so they may well be on the class path.
      return name.matches(".*(directory|restore-from)") ? directory(name, text) : text;
    }
    Object value = of(type).parse(name, text);
    return type == DataSize.class ? DataSize.ofBytes((Long) value) : value;
  }

  /** Spring resolves URLs. A leading ~ is only rejected if the directory is used. */
  private static Object directory(String name, String text) {
    if (text.startsWith("file:") || text.startsWith("classpath:") || text.startsWith("~")) {
      return text;
    }
    Path directory = (Path) Format.PATH.parse(name, text);
    checkNoDataOnClassPath(name, text, directory);
    return directory;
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

  static <T> T constant(String name, Class<T> type, String text) {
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
