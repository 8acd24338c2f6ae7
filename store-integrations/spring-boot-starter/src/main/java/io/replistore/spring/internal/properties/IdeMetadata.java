package io.replistore.spring.internal.properties;

import static io.replistore.api.internal.MessageText.quoted;

import io.replistore.api.internal.MessageText;
import io.replistore.core.internal.common.settings.Format;
import io.replistore.core.internal.common.settings.Option;
import io.replistore.core.internal.common.settings.Option.Trait;
import io.replistore.core.internal.common.settings.Options;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.springframework.util.unit.DataSize;

/**
 * Adds the declared options to the metadata that Spring's annotation processor has written. The
 * build runs it after the compilation.
 */
public final class IdeMetadata {
  private static final String LIST = "  \"properties\": [";

  private IdeMetadata() {}

  /** Rewrites the file whose path is the only argument. */
  public static void main(String[] args) throws IOException {
    Path file = Path.of(args[0]);
    Files.writeString(file, addTo(Files.readString(file)));
  }

  static String addTo(String json) {
    List<String> lines = new ArrayList<>(json.lines().toList());
    lines.removeIf(line -> line.startsWith("    {\"name\": \"replistore."));
    if (!lines.contains(LIST)) {
      throw new IllegalStateException("the annotation processor's metadata has no line " + LIST);
    }
    lines.addAll(
        lines.indexOf(LIST) + 1,
        Options.all()
            .filter(option -> !option.has(Trait.WITHOUT_SPRING))
            .map(IdeMetadata::entry)
            .toList());
    return String.join("\n", lines);
  }

  /** One line, so that a repeated build can replace it. */
  private static String entry(Option<?> option) {
    boolean isSize = option.format() == Format.SIZE;
    String type =
        option.format() == Format.LIST
            ? "java.util.List<java.lang.String>"
            : (isSize ? DataSize.class : option.format().type()).getName();
    String value =
        switch (option.byDefault().orElse(null)) {
          case Long bytes when isSize ->
              quoted(bytes % (1 << 20) == 0 ? (bytes >> 20) + "MB" : bytes + "B");
          case Number number -> number.toString();
          case Boolean flag -> flag.toString();
          case Duration time ->
              quoted(MessageText.duration(time).replace(" min", "m").replace(" ", ""));
          case Enum<?> constant -> quoted(constant.name().toLowerCase(Locale.ROOT));
          case String text when !text.isEmpty() -> quoted(text);
          case null, default -> "";
        };
    String meaning = option.meaning().replace("\\", "\\\\").replace("\"", "\\\"");
    return "    {\"name\": \"%s\", \"type\": \"%s\", \"description\": \"%s\"%s},"
        .formatted(
            option.property(),
            type,
            meaning,
            value.isEmpty() ? "" : ", \"defaultValue\": " + value);
  }
}
