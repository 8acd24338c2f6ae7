package io.replistore.spring.internal.properties;

import io.replistore.api.error.InvalidConfigException;
import io.replistore.core.internal.common.settings.Format;
import io.replistore.core.internal.common.settings.Option;
import io.replistore.core.internal.common.settings.Option.Trait;
import io.replistore.core.internal.common.settings.Options;
import io.replistore.core.internal.common.settings.Settings;
import io.replistore.core.internal.common.settings.SettingsParser;
import io.replistore.core.internal.common.settings.StarterOptions;
import io.replistore.core.internal.common.settings.StoreKind;
import io.replistore.core.internal.common.settings.Typos;
import io.replistore.core.internal.common.settings.ValueFormats;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.StreamSupport;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.env.Environment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * Collects the texts of the {@code replistore.*} properties for the {@link SettingsParser}.
 * Spring's own binding would ignore a map where it expects a list, take an empty variable for a
 * value, and look for directories on the class path.
 */
public final class PropertyReader {
  final List<ConfigurationPropertySource> sources;
  private final Binder binder;

  PropertyReader(Environment environment) {
    sources =
        StreamSupport.stream(ConfigurationPropertySources.get(environment).spliterator(), false)
            .map(PropertyReader::withoutServiceLinks)
            .toList();
    binder = new Binder(sources, new PropertySourcesPlaceholdersResolver(environment));
  }

  private static ConfigurationPropertySource withoutServiceLinks(
      ConfigurationPropertySource source) {
    if (!(source.getUnderlyingSource() instanceof SystemEnvironmentPropertySource variables)) {
      return source;
    }
    return source.filter(name -> {
      String variable = spelling(name, 0).replaceAll("[.-]", "_").toUpperCase(Locale.ROOT);
      return !variable.startsWith("REPLISTORE_")
          || !Typos.isServiceLink(variable, variables.getProperty(variable));
    });
  }

  /**
   * Reads all properties.
   *
   * @throws InvalidConfigException if one is unknown, malformed, or not for this mode
   */
  public static Settings read(Environment environment) {
    StoreKind mode = value(environment, StarterOptions.MODE);
    List<Option<?>> known =
        Options.all()
            .filter(option -> !option.has(Trait.WITHOUT_SPRING))
            .filter(option -> mode == StoreKind.CLIENT || !option.isIn("client"))
            .toList();
    PropertyReader reader = new PropertyReader(environment);
    SettingsParser parser = new SettingsParser(mode, true);
    known.forEach(
        option -> reader.written(option).ifPresent(text -> reader.parse(option, text, parser)));
    Settings settings = parser.settings();
    new UnknownProperties(known, settings).check(reader.sources);
    return settings;
  }

  @SuppressWarnings("unchecked") // The format determines the type.
  private <T> void parse(Option<T> option, String written, SettingsParser parser) {
    parser.add(
        option,
        written,
        "",
        text -> {
          if (option.format() == Format.FILE) {
            return (T) SpringPaths.file(option, text);
          }
          if (option.format() == Format.DIRECTORY) {
            return (T) SpringPaths.directory(option, text);
          }
          boolean keepsItems = option.format() == Format.LIST && option.has(Trait.VERBATIM);
          return keepsItems
              ? (T) list(option).orElseThrow()
              : option.format().parse(option.property(), text);
        });
  }

  /** Whether {@code source} has the property, and its effective value is not empty. */
  boolean isSetIn(ConfigurationPropertySource source, Option<?> option) {
    ConfigurationPropertyName name = ConfigurationPropertyName.of(option.property());
    return !ValueFormats.unquote(written(option).orElse("")).isEmpty()
        && (has(source, name) || (option.has(Trait.MAP) && !keys(source, name).isEmpty()));
  }

  /** As a single value, or as a list with indexes. */
  private static boolean has(ConfigurationPropertySource source, ConfigurationPropertyName name) {
    return source.getConfigurationProperty(name) != null
        || source.getConfigurationProperty(name.append("[0]")) != null;
  }

  /** The trimmed value of another program's property; empty if it is unset or blank. */
  public static Optional<String> text(Environment environment, String name) {
    return new PropertyReader(environment)
        .scalar(name)
        .map(String::strip)
        .filter(text -> !text.isEmpty());
  }

  /** For conditions and post-processors, which run before all properties are read. */
  public static <T> T value(Environment environment, Option<T> option) {
    return find(environment, option).or(option::byDefault).orElseThrow();
  }

  static <T> Optional<T> find(Environment environment, Option<T> option) {
    return text(environment, option.property())
        .map(text -> option.has(Trait.VERBATIM) ? text : ValueFormats.unquote(text))
        .filter(text -> !text.isEmpty())
        .map(text -> option.format().parse(option.property(), text));
  }

  private Optional<String> written(Option<?> option) {
    return option.format() == Format.LIST
        ? list(option).map(items -> String.join(",", items))
        : scalar(option.property()).map(text -> option.has(Trait.SECRET) ? text : text.strip());
  }

  private Optional<String> scalar(String name) {
    return Optional.ofNullable(binder.bind(name, Object.class).orElse(null)).map(Object::toString);
  }

  private Optional<List<String>> list(Option<?> option) {
    ConfigurationPropertyName name = ConfigurationPropertyName.of(option.property());
    List<String> items =
        option.has(Trait.MAP) && isMap(name)
            ? entries(name)
            : binder.bind(name, Bindable.listOf(String.class)).orElse(null);
    return Optional.ofNullable(items)
        .map(all -> all.stream().map(String::strip).filter(item -> !item.isEmpty()).toList());
  }

  /** The source with the highest precedence decides on the form. */
  private boolean isMap(ConfigurationPropertyName name) {
    for (ConfigurationPropertySource source : sources) {
      if (!keys(source, name).isEmpty()) {
        return true;
      }
      if (has(source, name)) {
        return false;
      }
    }
    return false;
  }

  /** The entries as {@code key=value}. As with any map in Spring, sources are merged. */
  private List<String> entries(ConfigurationPropertyName name) {
    Map<ConfigurationPropertyName, String> keys = new LinkedHashMap<>();
    for (ConfigurationPropertySource source : sources) {
      // The last spelling wins: a file has the hyphens that an environment variable lacks.
      keys(source, name).forEach(key -> keys.put(key, spelling(key, name.getNumberOfElements())));
    }
    List<String> entries = new ArrayList<>();
    keys.forEach((key, member) ->
        entries.add(
            member
                + "="
                + ValueFormats.unquote(binder.bind(key, Bindable.of(String.class)).orElse(""))));
    return entries;
  }

  private static List<ConfigurationPropertyName> keys(
      ConfigurationPropertySource source, ConfigurationPropertyName name) {
    return source instanceof IterableConfigurationPropertySource iterable
        ? iterable.stream()
            .filter(
                key -> name.isAncestorOf(key) && !key.isNumericIndex(name.getNumberOfElements()))
            .toList()
        : List.of();
  }

  /** The elements of {@code name} from index {@code first}, as they were written. */
  static String spelling(ConfigurationPropertyName name, int first) {
    return IntStream.range(first, name.getNumberOfElements())
        .mapToObj(i -> name.getElement(i, Form.ORIGINAL))
        .collect(Collectors.joining("."));
  }
}
