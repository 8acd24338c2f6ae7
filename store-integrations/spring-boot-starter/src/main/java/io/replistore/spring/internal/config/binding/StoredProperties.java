package io.replistore.spring.internal.config.binding;

import io.replistore.api.Bytes;
import io.replistore.api.admin.ConfigSetting;
import io.replistore.api.config.ConfigValues;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.Log;
import io.replistore.api.internal.Utf8Text;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.settings.Format;
import io.replistore.core.internal.recipes.config.RejectionText;
import io.replistore.core.internal.recipes.config.TrackedValues;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.validation.BindValidationException;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.convert.ConversionFailedException;
import org.springframework.core.env.MapPropertySource;
import org.springframework.util.StringUtils;
import org.springframework.validation.FieldError;
import org.springframework.validation.ObjectError;

/**
 * The values under a prefix as Spring properties, and their binding errors in terms of keys. Errors
 * reach the log and the actuator, so they contain no values.
 */
public final class StoredProperties {
  public static final String SOURCE_NAME = "replistore";

  private static final Log log = Slf4jLog.of(StoredProperties.class);
  private static final Pattern FILE_NAME = Pattern.compile("\\.(ya?ml|properties)$");
  private static final Pattern FILE_LINE = Pattern.compile("(?m)^[\\w.-]++(:\\s| ?=[^=\\r\\n])");
  private static final Pattern SINGLE_LINE = Pattern.compile("\\A([^\\r\\n]*+)\\r?\\n\\z");

  private final String prefix;
  private final String root;
  private final Map<String, Object> properties = new LinkedHashMap<>();
  private final Map<ConfigurationPropertyName, String> descriptions = new HashMap<>();

  private final List<Entry> entries;

  /** The name of the key that each property has its value from. */
  private final Map<String, String> suppliers = new HashMap<>();

  /** The properties whose values look like a YAML or properties file. */
  private final Set<String> files = new HashSet<>();

  /** A stored value; {@code name} is its key without the prefix. */
  public record Entry(String name, String property, Bytes value) {
    /** What the application receives: editors add a byte order mark, and echo adds a line break. */
    public String text() {
      String text = Utf8Text.withoutMark(value.utf8());
      return SINGLE_LINE.matcher(text).replaceFirst("$1");
    }
  }

  /** No values. */
  public StoredProperties(String prefix) {
    this(prefix, List.of(), "");
  }

  /** Converts {@code values}; {@code root} is prepended to each property name. */
  public StoredProperties(String prefix, ConfigValues values, String root) {
    this(
        prefix,
        values.names().stream()
            .map(name -> new Entry(name, root + dotted(name), values.find(name).orElseThrow()))
            .toList(),
        root);
  }

  private StoredProperties(String prefix, List<Entry> entries, String root) {
    this.prefix = prefix;
    this.root = root;
    this.entries = entries;
    for (Entry entry : entries) {
      String value = entry.text();
      if ((value.strip().lines().count() > 1 || FILE_NAME.matcher(entry.name()).find())
          && FILE_LINE.matcher(value).find()) {
        files.add(entry.property());
      }
      properties.put(entry.property(), value);
      suppliers.put(entry.property(), entry.name());
      descriptions.put(
          ConfigurationPropertyName.adapt(entry.property(), '.'),
          key(entry) + " has an invalid value");
    }
  }

  private String key(Entry entry) {
    return "key \"" + prefix + entry.name() + "\"";
  }

  /** The same keys, with other names for some properties. */
  StoredProperties renamed(Map<String, String> newNames) {
    List<Entry> renamed = new ArrayList<>();
    for (Entry entry : entries) {
      String property = newNames.getOrDefault(entry.property(), entry.property());
      renamed.add(new Entry(entry.name(), property, entry.value()));
    }
    return new StoredProperties(prefix, renamed, root);
  }

  /** Replaces slashes with dots, except in the brackets around a map key. */
  public static String dotted(String name) {
    return StringUtils.trimLeadingCharacter(name, '/').replaceAll("/(?![^\\[]*])", ".");
  }

  public Map<String, Object> asMap() {
    return Collections.unmodifiableMap(properties);
  }

  /**
   * Warns of values that are not text, or are files that no bean takes. They are not rejected,
   * because the application may work with them.
   *
   * @param logged the view's previous warnings, which are not repeated; updated by this call
   */
  public void warn(Predicate<String> isBound, Set<String> logged) {
    Set<String> found = new TreeSet<>();
    for (Entry entry : entries) {
      if (!Bytes.utf8(entry.value().utf8()).equals(entry.value())) {
        found.add(key(entry) + " is not valid UTF-8; store it as UTF-8 text");
      } else if (isFile(entry.property()) && !isBound.test(entry.property())) {
        found.add(
            key(entry) + " holds a whole file, which is not parsed; store one key per property");
      }
    }
    logged.retainAll(found);
    for (String warning : found) {
      if (logged.add(warning)) {
        log.warn("stored property may be misread: {}", RejectionText.of(warning));
      }
    }
  }

  public boolean isFile(String property) {
    return files.contains(property);
  }

  /** Whether it holds a file that Spring Boot looks up, but then skips for the keys below it. */
  public boolean isSkippedFile(String property) {
    return isFile(property)
        && properties.keySet().stream().anyMatch(other -> other.startsWith(property + "."));
  }

  public List<Entry> entries() {
    return entries;
  }

  /** The name under which {@code property} can be stored. */
  public String keyOf(String property) {
    return property.substring(root.length());
  }

  /** Whether another key has the same property, as {@code a/b} has that of {@code a.b}. */
  public boolean isReplaced(Entry entry) {
    return !entry.name().equals(suppliers.get(entry.property()));
  }

  /**
   * Reports which keys among {@code values} are unread, and how the others are used.
   *
   * @param alsoUnread the names of further keys, which are determined on demand
   */
  public void report(
      ConfigValues values,
      Predicate<Entry> isUnread,
      Supplier<Set<String>> alsoUnread,
      Supplier<List<ConfigSetting>> settings) {
    List<String> unread =
        entries.stream().filter(isUnread.or(this::isReplaced)).map(Entry::name).toList();
    TrackedValues.report(
        values,
        () -> Stream.concat(unread.stream(), alsoUnread.get().stream()).collect(Collectors.toSet()),
        settings);
  }

  /** A source of these properties that adds the names that are looked up to {@code read}. */
  public MapPropertySource recording(Set<String> read) {
    return new MapPropertySource(SOURCE_NAME, asMap()) {
      @Override
      public @Nullable Object getProperty(String property) {
        read.add(property);
        return super.getProperty(property);
      }
    };
  }

  /** Whether there is a property at or below {@code name}. */
  public boolean hasAnyIn(String name) {
    ConfigurationPropertyName parent = ConfigurationPropertyName.adapt(name, '.');
    return descriptions.keySet().stream()
        .anyMatch(own -> parent.equals(own) || parent.isAncestorOf(own));
  }

  /** Whether a value refers to another property. */
  public boolean hasPlaceholders() {
    return properties.values().stream().anyMatch(value -> value.toString().contains("${"));
  }

  /**
   * The exception for {@code problems}. It has no cause, because Spring's exceptions quote values.
   */
  public static IllegalArgumentException rejection(List<String> problems) {
    return new IllegalArgumentException(RejectionText.of(String.join("; ", problems)));
  }

  /** The key and the reason of each error in {@code failure}. */
  public List<String> explain(BindException failure, BoundValues values) {
    Throwable cause = NestedExceptionUtils.getMostSpecificCause(failure);
    if (cause instanceof BindValidationException invalid) {
      ConfigurationPropertyName parent = invalid.getValidationErrors().getName();
      return invalid.getValidationErrors().getAllErrors().stream()
          .map(error -> explain(parent, error, values))
          .toList();
    }
    ConfigurationProperty property = failure.getProperty();
    String subject = subject(property == null ? failure.getName() : property.getName());
    return List.of(subject + ": " + reason(failure, cause, values));
  }

  /** Only the application's own converters keep their message: others quote parts of the value. */
  private static String reason(BindException failure, Throwable root, BoundValues values) {
    String cannotBind = "cannot bind to " + failure.getTarget().getType().toClass().getSimpleName();
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof ConversionFailedException conversion && isFromLibrary(root)) {
        Class<?> type = conversion.getTargetType().getType();
        return type.isEnum() ? "must be " + Format.oneOf(type) : cannotBind;
      }
    }
    return cannotBind + ": " + values.mask(StoreException.describe(root));
  }

  private static boolean isFromLibrary(Throwable failure) {
    StackTraceElement[] stack = failure.getStackTrace();
    return stack.length == 0
        || stack[0].getClassName().matches("(java|jdk|sun|org\\.springframework)\\..*");
  }

  private String explain(ConfigurationPropertyName parent, ObjectError error, BoundValues values) {
    String reason = Objects.requireNonNullElse(error.getDefaultMessage(), "" + error.getCode());
    String subject =
        error instanceof FieldError field
            ? subject(ConfigurationPropertyName.adapt(parent + "." + field.getField(), '.'))
            : allValues();
    return subject + ": " + values.mask(reason);
  }

  /** The key of {@code property}, or its name if its value is missing or comes from elsewhere. */
  private String subject(ConfigurationPropertyName property) {
    String name = property.toString();
    String relative =
        (name + ".").startsWith(root)
            ? name.substring(Math.min(root.length(), name.length()))
            : name;
    return descriptions.getOrDefault(
        property, allValues() + (relative.isEmpty() ? "" : ": " + relative));
  }

  private String allValues() {
    return "the values under \"" + prefix + "\" are invalid";
  }
}
