package io.replistore.core.internal.recipes.config.stored;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.config.ConfigReader;
import io.replistore.api.config.ConfigValues;
import io.replistore.api.view.ViewSnapshot;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The values below a prefix.
 *
 * @param values by name; never modified. The entry with the empty name is not a value
 * @param isLeased whether the value with a name has a lease or a TTL; not compared
 */
public record ConfigContent(NavigableMap<Bytes, Bytes> values, Predicate<Bytes> isLeased)
    implements ConfigValues {
  public static final ConfigContent EMPTY = new ConfigContent(new TreeMap<>());

  public ConfigContent(NavigableMap<Bytes, Bytes> values) {
    this(values, name -> false);
  }

  /** The values in {@code entries}. The key that equals the prefix is not a value. */
  public static ConfigContent of(Bytes prefix, List<KeyValue> entries) {
    TreeMap<Bytes, Bytes> values = new TreeMap<>();
    entries.forEach(entry -> values.put(name(prefix, entry.key()), entry.value()));
    Set<Bytes> leased =
        entries.stream()
            .filter(ConfigContent::hasLease)
            .map(entry -> name(prefix, entry.key()))
            .collect(Collectors.toSet());
    return new ConfigContent(values, leased::contains);
  }

  /** The values in {@code snapshot}, which are not copied. */
  public static ConfigContent of(Bytes prefix, ViewSnapshot snapshot) {
    return new ConfigContent(
        snapshot.asMap(prefix::concat, key -> name(prefix, key), KeyValue::value),
        name -> hasLease(snapshot.asMap().get(prefix.concat(name))));
  }

  private static boolean hasLease(@Nullable KeyValue entry) {
    return entry != null && !entry.lease().isNone();
  }

  public static Bytes name(Bytes prefix, Bytes key) {
    return key.slice(prefix.length(), key.length());
  }

  /**
   * The result of {@code reader}. An undeclared checked exception or an {@link Error}, such as a
   * failed assertion, also rejects the content.
   *
   * @throws RuntimeException if it is not valid
   */
  public <T> T readBy(ConfigReader<T> reader) {
    return read(this, reader);
  }

  /** Like {@link #readBy}, for any values. */
  public static <T> T read(ConfigValues values, ConfigReader<T> reader) {
    try {
      return Objects.requireNonNull(reader.read(values), "the reader returned null");
    } catch (RuntimeException e) {
      throw e;
    } catch (Throwable e) {
      if (e instanceof InterruptedException) {
        Thread.currentThread().interrupt();
      }
      throw new IllegalStateException(e.toString(), e);
    }
  }

  /** The values, without the key that equals the prefix. */
  public NavigableMap<Bytes, Bytes> named() {
    TreeMap<Bytes, Bytes> named = new TreeMap<>(values);
    named.remove(Bytes.empty());
    return named;
  }

  /** The value of the key that equals the prefix. */
  private Bytes unnamed() {
    return values.getOrDefault(Bytes.empty(), Bytes.empty());
  }

  /**
   * Whether a user has stored something in the key that equals the prefix, such as a whole file.
   */
  public boolean hasUnnamedValue() {
    return !unnamed().isEmpty() && KeptVersion.decode(unnamed()).isEmpty();
  }

  public boolean isEmpty() {
    return values.keySet().stream().allMatch(Bytes::isEmpty);
  }

  /** The content after {@code edits}; an empty edit removes the value. */
  public ConfigContent with(Map<Bytes, Optional<Bytes>> edits) {
    TreeMap<Bytes, Bytes> edited = new TreeMap<>(values);
    edits.forEach((name, value) ->
        value.ifPresentOrElse(put -> edited.put(name, put), () -> edited.remove(name)));
    return new ConfigContent(edited);
  }

  @Override
  public Set<String> names() {
    Set<String> names = new LinkedHashSet<>();
    values.keySet().stream()
        .filter(name -> !name.isEmpty())
        .filter(name -> Bytes.utf8(name.utf8()).equals(name)) // find() takes only UTF-8 names
        .map(Bytes::utf8)
        .filter(name -> !HistoryKeys.isRecord(name))
        .forEach(names::add);
    return names;
  }

  @Override
  public Optional<Bytes> find(String name) {
    return name.isEmpty() ? Optional.empty() : Optional.ofNullable(values.get(Bytes.utf8(name)));
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof ConfigContent that && values.equals(that.values);
  }

  @Override
  public int hashCode() {
    return values.hashCode();
  }

  @Override
  public String toString() {
    return "ConfigContent[values=" + values + "]";
  }
}
