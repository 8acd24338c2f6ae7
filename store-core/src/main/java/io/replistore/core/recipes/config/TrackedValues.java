package io.replistore.core.recipes.config;

import io.replistore.api.Bytes;
import io.replistore.api.admin.ConfigSetting;
import io.replistore.api.admin.ConfigSetting.State;
import io.replistore.api.codec.Codec;
import io.replistore.api.config.ConfigValues;
import io.replistore.api.error.InvalidArgumentException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Records what a reader asks for. Thread-safe, because a reader may keep and share it. */
public final class TrackedValues implements ConfigValues {
  /** A reader that keeps the values may look up a name per customer. */
  private static final int REQUESTS_MAX = 10_000;

  private final ConfigContent content;
  private final Set<String> found = ConcurrentHashMap.newKeySet();
  private final Map<String, Request<?>> requests = new ConcurrentHashMap<>();

  /** The names whose conversion has failed. The reader may have caught that. */
  private final Set<String> failed = ConcurrentHashMap.newKeySet();

  private volatile boolean hasLookups;
  private volatile boolean isListed;

  /** Whether the reader is known to ignore the names that it has not looked up. */
  private volatile boolean isComplete;

  private volatile @Nullable Report report;

  private record Report(Set<String> unread, Supplier<List<ConfigSetting>> settings) {}

  private record Request<V>(String type, @Nullable V otherwise, Function<V, Bytes> encoder) {
    static final Request<Bytes> UNTYPED = new Request<>("", null, bytes -> bytes);

    Optional<Bytes> defaultValue() {
      try {
        return Optional.ofNullable(otherwise).map(encoder);
      } catch (RuntimeException e) {
        return Optional.empty(); // A codec need not be able to encode the default.
      }
    }
  }

  TrackedValues(ConfigContent content) {
    this.content = content;
  }

  /**
   * Lets a reader that lists all names, as those of the starter do, report how it uses them.
   *
   * @param settings called for an operator; it includes each stored name
   */
  public static void report(
      ConfigValues values, Set<String> unread, Supplier<List<ConfigSetting>> settings) {
    if (values instanceof TrackedValues tracked) {
      tracked.report = new Report(Set.copyOf(unread), settings);
    }
  }

  @Override
  public Set<String> names() {
    isListed = true;
    return content.names();
  }

  @Override
  public Optional<Bytes> find(String name) {
    hasLookups = true;
    Optional<Bytes> value = content.find(name);
    if (value.isPresent()) {
      found.add(name);
    } else {
      record(name, Request.UNTYPED);
    }
    return value;
  }

  @Override
  public <V> V get(String name, Codec<V> codec, V otherwise) {
    record(name, new Request<>(typeOf(otherwise), otherwise, codec::encode));
    return converted(name, () -> ConfigValues.super.get(name, codec, otherwise));
  }

  @Override
  public <V> V parse(String name, Function<? super String, ? extends V> parser, V otherwise) {
    record(name, typeOf(otherwise), otherwise);
    return converted(name, () -> ConfigValues.super.parse(name, parser, otherwise));
  }

  @Override
  public String text(String name, String otherwise) {
    record(name, "String", otherwise);
    return ConfigValues.super.text(name, otherwise);
  }

  @Override
  public int integer(String name, int otherwise) {
    record(name, "int", otherwise);
    return ConfigValues.super.integer(name, otherwise);
  }

  @Override
  public long number(String name, long otherwise) {
    record(name, "long", otherwise);
    return ConfigValues.super.number(name, otherwise);
  }

  @Override
  public boolean flag(String name, boolean otherwise) {
    record(name, "boolean", otherwise);
    return ConfigValues.super.flag(name, otherwise);
  }

  @Override
  public Duration duration(String name, Duration otherwise) {
    record(name, new Request<>("Duration", otherwise, one -> Bytes.utf8(DurationText.of(one))));
    return ConfigValues.super.duration(name, otherwise);
  }

  private static String typeOf(@Nullable Object value) {
    if (value instanceof Enum<?> constant) {
      return constant.getDeclaringClass().getSimpleName();
    }
    // The classes of the JDK's collections have names such as List12.
    return Stream.of(List.class, Set.class, Map.class)
        .filter(type -> type.isInstance(value))
        .map(Class::getSimpleName)
        .findFirst()
        .orElse(value == null ? "" : value.getClass().getSimpleName());
  }

  private void record(String name, String type, @Nullable Object otherwise) {
    record(name, new Request<>(type, otherwise, one -> Bytes.utf8(one.toString())));
  }

  /** The first request with a type stays, because the typed methods call the general ones. */
  private void record(String name, Request<?> request) {
    Request<?> known = requests.get(name);
    if (known == null
        ? requests.size() < REQUESTS_MAX
        : known.type().isEmpty() && !request.type().isEmpty()) {
      requests.put(name, request);
    }
  }

  private <V> V converted(String name, Supplier<V> conversion) {
    try {
      V value = conversion.get();
      failed.remove(name);
      return value;
    } catch (InvalidArgumentException e) {
      failed.add(name);
      throw e;
    }
  }

  /** Call when the reader has returned. One without lookups has kept the values to read later. */
  TrackedValues finished() {
    isComplete = hasLookups && !isListed;
    return this;
  }

  Set<String> unread() {
    Report reported = report;
    Set<String> unread = new HashSet<>(reported == null ? Set.of() : reported.unread());
    if (isComplete) {
      unread.addAll(content.names());
      unread.removeAll(found);
    }
    if (content.hasUnnamedValue()) {
      unread.add("");
    }
    return unread;
  }

  /** The names that the content has, and those that the reader has asked for. */
  List<ConfigSetting> settings() {
    Report reported = report;
    if (reported != null) {
      return reported.settings().get();
    }
    Set<String> names = new HashSet<>(content.names());
    names.addAll(requests.keySet());
    return names.stream().map(this::setting).toList();
  }

  private ConfigSetting setting(String name) {
    Request<?> request = requests.getOrDefault(name, Request.UNTYPED);
    Optional<Bytes> otherwise = request.defaultValue();
    Optional<Bytes> stored = content.find(name);
    boolean isUsed = stored.isEmpty() || (found.contains(name) && !failed.contains(name));
    State state;
    if (isUsed) {
      state = stored.isEmpty() ? State.DEFAULT : State.IN_EFFECT;
    } else {
      state = isComplete && !found.contains(name) ? State.UNREAD : State.UNKNOWN;
    }
    Optional<Bytes> used = isUsed ? stored.or(() -> otherwise) : Optional.empty();
    return new ConfigSetting(name, request.type(), otherwise, used, state, Optional.empty());
  }

  /** A reader may return its argument, and listeners are only notified of unequal results. */
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof TrackedValues that && content.equals(that.content);
  }

  @Override
  public int hashCode() {
    return content.hashCode();
  }

  @Override
  public String toString() {
    return content.toString();
  }
}
