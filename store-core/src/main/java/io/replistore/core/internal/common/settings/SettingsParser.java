package io.replistore.core.internal.common.settings;

import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.settings.Option.Trait;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/** Turns the texts that a reader has collected into values, with and without Spring. */
public final class SettingsParser {
  private static final Log log = Slf4jLog.of(SettingsParser.class);

  private final StoreKind mode;
  private final boolean defersPlaceholders;
  private final Map<String, Object> values = new TreeMap<>();
  private final Map<String, String> texts = new TreeMap<>();
  private final Map<String, String> places = new TreeMap<>();

  /**
   * Starts without values.
   *
   * @param defersPlaceholders whether the caller checks texts, lists and paths with {@link
   *     Settings#requireExpanded} when it uses them: a test in memory mode has no {@code POD_NAME}
   */
  public SettingsParser(StoreKind mode, boolean defersPlaceholders) {
    this.mode = mode;
    this.defersPlaceholders = defersPlaceholders;
  }

  /**
   * Adds a property, which is unset if its text is empty.
   *
   * @param place where it was written, to follow the name in a message; may be empty
   */
  public <T> void add(Option<T> option, String written, String place) {
    add(option, written, place, text -> option.format().parse(option.property(), text));
  }

  /** The same for a value that only its source can convert, such as a class path resource. */
  public <T> void add(Option<T> option, String written, String place, Function<String, T> parser) {
    String shown = shown(option, ValueFormats.unquote(written));
    try {
      boolean isText =
          Set.of(String.class, List.class, Path.class).contains(option.format().type());
      if (!(defersPlaceholders && isText)) {
        ValueFormats.requireExpanded(option.property(), shown);
      }
      String text = normalize(option, written, place);
      shown = shown(option, text);
      texts.put(option.property(), shown);
      if (!text.isEmpty()) {
        T value = parser.apply(text);
        // A builder checks its options when it builds, because code may still replace them.
        if (Options.ofBuilders().noneMatch(option::equals)) {
          option.check(value);
        }
        values.put(option.property(), value);
        places.put(option.property(), place);
      }
    } catch (InvalidConfigException e) {
      throw new InvalidConfigException(
          option.property(),
          option.has(Trait.MAY_BE_SECRET) ? Typos.HIDDEN : shown,
          (place + " " + e.reason()).strip());
    }
  }

  public Settings settings() {
    return new Settings(
        mode, new TreeMap<>(values), new TreeMap<>(texts), new TreeMap<>(places), true);
  }

  /** The text that the user meant. */
  private static String normalize(Option<?> option, String written, String place) {
    String name = option.property();
    String text = ValueFormats.unquote(written);
    if (option.has(Trait.SECRET)) {
      return written;
    }
    if (option.format().type() == Path.class && !option.has(Trait.MAY_BE_SECRET)) {
      return PathText.normalize(name, written.strip(), place);
    }
    if (!option.has(Trait.VERBATIM)) {
      ValueFormats.requireLiteral(name, shown(option, text));
      return text;
    }
    if (!text.equals(written)) {
      log.warn("{}{} has quotes, which are part of its value", name, place);
    } else if (ValueFormats.COMMENT.matcher(text).find()) {
      log.warn("{}{} has a comment, which is part of its value", name, place);
    }
    return written;
  }

  private static String shown(Option<?> option, String text) {
    if (option.has(Trait.SECRET) && !text.isEmpty()) {
      return Typos.HIDDEN;
    }
    return option.has(Trait.URLS) ? Typos.withoutCredentials(text) : text;
  }
}
