package io.replistore.core.internal.common.settings;

import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.internal.Names;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The declaration of an option, from which the builders, the readers of properties and the IDE
 * metadata take all that they know about it. Only its declaration changes it.
 *
 * @param <T> the type of the value
 */
public final class Option<T> {
  static final String PREFIX = "replistore.";
  private static final Pattern HYPHEN = Pattern.compile("-(.)");

  /** The exceptions from the usual way to read a property. */
  public enum Trait {
    /**
     * Keeps its quotes, because it names keys in the store. Without them, an upgraded instance
     * would join another election than the others, or read another configuration.
     */
    VERBATIM,
    /** Is neither trimmed nor shown. */
    SECRET,
    /** Users give a password in place of this file, so no message shows the value. */
    MAY_BE_SECRET,
    /** Has URLs, whose credentials no message shows. */
    URLS,
    /** A list of {@code name=host:port}, which may also be written as a map. */
    MAP,
    /** Only {@code RaftService} reads it. */
    WITHOUT_SPRING
  }

  private record Rule<T>(Predicate<T> isValid, String reason) {}

  private final String property;
  private final Format<T> format;
  private final List<Rule<T>> rules = new ArrayList<>();
  private Set<StoreKind> kinds = Set.of();
  private Set<Trait> traits = Set.of();
  private String meaning = "";
  private String method;
  private List<String> errorNames;
  private Optional<T> byDefault = Optional.empty();

  Option(String name, Format<T> format) {
    this.property = PREFIX + name;
    this.format = format;
    this.method = camelCase(name.substring(name.lastIndexOf('.') + 1));
    this.errorNames = List.of(method);
  }

  /** {@code catchUpTimeout} for {@code catch-up-timeout}. */
  public static String camelCase(String name) {
    return HYPHEN.matcher(name).replaceAll(word -> word.group(1).toUpperCase(Locale.ROOT));
  }

  /** What an IDE shows for the property. */
  Option<T> means(String text) {
    meaning = text;
    return this;
  }

  Option<T> byDefault(T value) {
    byDefault = Optional.of(value);
    return this;
  }

  Option<T> on(StoreKind... stores) {
    kinds = Set.of(stores);
    return this;
  }

  Option<T> with(Trait... exceptions) {
    traits = Set.of(exceptions);
    return this;
  }

  /** For a builder method that is not the property's name in camel case. */
  Option<T> setBy(String name) {
    method = name;
    return reportedAs(name);
  }

  /** The options that the library's errors name if this property is invalid. */
  Option<T> reportedAs(String... names) {
    errorNames = List.of(names);
    return this;
  }

  Option<T> requiring(Predicate<T> isValid, String reason) {
    rules.add(new Rule<>(isValid, reason));
    return this;
  }

  Option<T> atLeast(Comparable<T> min) {
    return requiring(value -> min.compareTo(value) <= 0, "must be at least " + min);
  }

  Option<T> atMost(Comparable<T> max) {
    return requiring(value -> max.compareTo(value) >= 0, "must be at most " + max);
  }

  Option<T> between(Comparable<T> min, Comparable<T> max) {
    return requiring(
        value -> min.compareTo(value) <= 0 && max.compareTo(value) >= 0,
        "must be from " + min + " to " + max);
  }

  /** For a duration whose zero turns something off. */
  Option<T> zeroOrBetween(Comparable<T> min, Comparable<T> max) {
    Rule<T> range = between(min, max).rules.removeLast();
    return requiring(range.isValid().or(Duration.ZERO::equals), range.reason());
  }

  /** The full name, such as {@code replistore.catch-up-timeout}. */
  public String property() {
    return property;
  }

  /** The name in a builder, such as {@code catchUpTimeout}. */
  public String method() {
    return method;
  }

  public Format<T> format() {
    return format;
  }

  public String meaning() {
    return meaning;
  }

  /** Empty if the option is required, is off by default, or derives its default from others. */
  public Optional<T> byDefault() {
    return byDefault;
  }

  public boolean appliesTo(StoreKind kind) {
    return kinds.contains(kind);
  }

  public boolean has(Trait trait) {
    return traits.contains(trait);
  }

  /** Whether the property is {@code replistore.<section>.*}. */
  public boolean isIn(String section) {
    return property.startsWith(PREFIX + section + ".");
  }

  /** Whether {@code name} is the property, in any spelling. */
  boolean isNamed(String name) {
    return Names.letters(name).equals(Names.letters(property));
  }

  boolean isReportedAs(String name) {
    return errorNames.contains(name);
  }

  /** Throws if {@code value} is out of range. */
  void check(T value) {
    for (Rule<T> rule : rules) {
      if (!rule.isValid().test(value)) {
        throw new InvalidConfigException(method, value.toString(), rule.reason());
      }
    }
  }

  @Override
  public String toString() {
    return property;
  }
}
