package io.replistore.spring.internal.properties;

import io.replistore.api.error.InvalidConfigException;
import io.replistore.core.internal.common.settings.Format;
import io.replistore.core.internal.common.settings.Option;
import io.replistore.core.internal.common.settings.Options;
import io.replistore.core.internal.common.settings.Settings;
import io.replistore.core.internal.common.settings.Typos;
import io.replistore.core.internal.common.settings.ValueFormats;
import io.replistore.spring.internal.properties.ReplistoreProperties.WorkerStart;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.core.env.Environment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.unit.DataSize;

/**
 * Binds {@link ReplistoreProperties}. Spring's own binding ignores a map where it expects a list,
 * takes an empty variable for a value, and looks for directories on the class path. So each value
 * is read and normalized first, and Spring only binds the result.
 */
public final class PropertyReader {
  static final String PREFIX = "replistore";

  private final Binder binder;
  final List<ConfigurationPropertySource> sources;
  private final Map<String, String> written = new HashMap<>();
  private final Map<String, Object> normalized = new HashMap<>();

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
  public static WrittenProperties read(Environment environment) {
    Map<String, Class<?>> types = new LinkedHashMap<>();
    collect(PREFIX, ReplistoreProperties.class, types);
    boolean isClient = ClientProperties.isClientMode(environment);
    if (!isClient) {
      types.keySet().removeIf(name -> name.startsWith(ClientProperties.SECTION));
    }
    PropertyReader reader = new PropertyReader(environment);
    types.forEach(reader::read);
    new UnknownProperties(types, reader.written.keySet()).check(reader.sources);
    if (isClient) {
      ClientProperties.rejectMemberProperties(reader.written);
    }
    ReplistoreProperties properties =
        new Binder(new MapConfigurationPropertySource(reader.normalized))
            .bindOrCreate(PREFIX, ReplistoreProperties.class);
    properties.config().options();
    return new WrittenProperties(properties, reader.written);
  }

  /** Whether {@code source} has the property, and its effective value is not empty. */
  boolean isSetIn(ConfigurationPropertySource source, Option option) {
    String property = option.property();
    ConfigurationPropertyName name = ConfigurationPropertyName.of(property);
    Optional<String> text =
        option.format() == Format.LIST
            ? list(property).map(items -> String.join(",", items))
            : scalar(property);
    return !ValueFormats.unquote(text.orElse("")).isEmpty()
        && (has(source, name)
            || (Options.MEMBER_LISTS.contains(property) && !keys(source, name).isEmpty()));
  }

  /** As a single value, or as a list with indexes. */
  private static boolean has(ConfigurationPropertySource source, ConfigurationPropertyName name) {
    return source.getConfigurationProperty(name) != null
        || source.getConfigurationProperty(name.append("[0]")) != null;
  }

  /** The trimmed value of a single property; empty if it is unset or blank. */
  public static Optional<String> text(Environment environment, String name) {
    boolean isUnquoted = name.startsWith(PREFIX + ".") && !Format.isVerbatim(name);
    return new PropertyReader(environment)
        .scalar(name)
        .map(text -> isUnquoted ? ValueFormats.unquote(text) : text)
        .filter(text -> !text.isEmpty());
  }

  /** For post-processors, which exist before the other properties are bound. */
  public static WorkerStart workerStart(Environment environment) {
    String name = PREFIX + ".worker-start";
    return text(environment, name)
        .map(text -> PropertyFormats.constant(name, WorkerStart.class, text))
        .orElse(WorkerStart.CONTEXT);
  }

  static void collect(String name, Class<?> type, Map<String, Class<?>> types) {
    if (!type.isRecord()) {
      types.put(hyphenated(name), type);
      return;
    }
    for (RecordComponent component : type.getRecordComponents()) {
      collect(name + "." + component.getName(), component.getType(), types);
    }
  }

  /** Adds the bound values, with their defaults, in the types that {@link Settings} takes. */
  static void flatten(String name, @Nullable Object value, Map<String, Object> values) {
    if (value instanceof Record) {
      for (RecordComponent part : value.getClass().getRecordComponents()) {
        flatten(
            name + "." + part.getName(),
            ReflectionUtils.invokeMethod(part.getAccessor(), value),
            values);
      }
    } else if (value != null) {
      values.put(hyphenated(name), value instanceof DataSize size ? size.toBytes() : value);
    }
  }

  private static String hyphenated(String name) {
    return name.replaceAll("([A-Z])", "-$1").toLowerCase(Locale.ROOT);
  }

  private void read(String name, Class<?> type) {
    if (type == List.class) {
      list(name).ifPresent(items -> put(name, items));
      return;
    }
    if (name.equals(ClientProperties.PASSWORD)) {
      readSecret(name);
      return;
    }
    Optional<String> text =
        scalar(name).map(value -> PropertyFormats.of(type).normalize(name, value, ""));
    text.ifPresent(value -> written.put(name, value));
    text.filter(value -> !value.isEmpty())
        .ifPresent(value -> normalized.put(name, PropertyFormats.parse(name, type, value)));
  }

  /** Neither trimmed nor kept for error messages. */
  private void readSecret(String name) {
    String secret = binder.bind(name, Object.class).map(Object::toString).orElse("");
    if (!secret.isEmpty()) {
      written.put(name, ClientProperties.HIDDEN);
      normalized.put(name, secret);
    }
  }

  private void put(String name, List<String> given) {
    String text = Format.LIST.normalize(name, String.join(",", given), "");
    List<?> items = Format.isVerbatim(name) ? given : (List<?>) Format.LIST.parse(name, text);
    boolean hasUrls = name.startsWith(ClientProperties.SECTION);
    written.put(name, hasUrls ? Typos.withoutCredentials(text) : text);
    for (int i = 0; i < items.size(); i++) {
      normalized.put(name + "[" + i + "]", items.get(i));
    }
  }

  private Optional<String> scalar(String name) {
    return Optional.ofNullable(binder.bind(name, Object.class).orElse(null))
        .map(value -> value.toString().strip());
  }

  private Optional<List<String>> list(String name) {
    List<String> items =
        Options.MEMBER_LISTS.contains(name) && isMap(ConfigurationPropertyName.of(name))
            ? entries(ConfigurationPropertyName.of(name))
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
