package io.replistore.spring.internal.properties;

import io.replistore.api.error.InvalidConfigException;
import io.replistore.core.internal.common.settings.Format;
import io.replistore.core.internal.common.settings.Option;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.core.io.ClassPathResource;

/** Converts the paths that only Spring can resolve. */
final class SpringPaths {
  /** The file that marks a data directory. */
  private static final String IDENTITY = "IDENTITY";

  private SpringPaths() {}

  /** Certificates are only read, so they may well be on the class path. */
  static Path file(Option<?> option, String text) {
    return new Binder(new MapConfigurationPropertySource(Map.of(option.property(), text)))
        .bind(option.property(), Path.class)
        .get();
  }

  /** Spring resolves URLs. A leading ~ is only rejected if the directory is used. */
  static Path directory(Option<?> option, String text) {
    if (text.startsWith("file:") || text.startsWith("classpath:") || text.startsWith("~")) {
      return file(option, text);
    }
    Path directory = Format.DIRECTORY.parse(option.property(), text);
    checkNoDataOnClassPath(option.property(), text, directory);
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
}
