package io.replistore.core.internal.recipes.config;

import io.replistore.api.Bytes;
import io.replistore.api.admin.ConfigSetting;
import io.replistore.api.admin.ConfigSetting.State;
import io.replistore.api.codec.Codec;
import io.replistore.api.config.ConfigValues;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.internal.ApplicationFailures;
import io.replistore.core.internal.recipes.config.stored.ConfigContent;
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
  private static final int ABSENT_MAX = 10_000;

  private final ConfigContent content;
  private final Set<String> found = ConcurrentHashMap.newKeySet();

  /** The names without a value that the reader has asked for before it returned. */
  private final Set<String> absent = ConcurrentHashMap.newKeySet();

  /** The first request with a default for each name in {@link #found} or {@link #absent}. */
  private final Map<String, Request<?>> requests = new ConcurrentHashMap<>();

  /** The typed methods call each other, so they run on an object that records no request. */
  private final ConfigValues plain =
      new ConfigValues() {
        @Override
        public Set<String> names() {
          return TrackedValues.this.names();
        }

        @Override
        public Optional<Bytes> find(String name) {
          return TrackedValues.this.find(name);
        }
      };

  /** The names whose conversion has failed. The reader may have caught that. */
  private final Set<String> failed = ConcurrentHashMap.newKeySet();

  private volatile boolean hasLookups;
  private volatile boolean isListed;
  private volatile boolean hasReturned;

  /** Whether the reader is known to ignore the names that it has not looked up. */
  private volatile boolean isComplete;

  private volatile @Nullable Report report;

  private record Report(Supplier<Set<String>> unread, Supplier<List<ConfigSetting>> settings) {}

  private record Request<V>(String type, @Nullable V otherwise, Function<V, Bytes> encoder) {
    static final Request<Bytes> UNTYPED = new Request<>("", null, bytes -> bytes);

    static Request<?> of(String type, @Nullable Object otherwise) {
      return new Request<>(type, otherwise, one -> Bytes.utf8(one.toString()));
    }

    Optional<Bytes> defaultValue() {
      try {
        return Optional.ofNullable(otherwise).map(encoder);
      } catch (Throwable e) {
        ApplicationFailures.caught(e);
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
      ConfigValues values, Supplier<Set<String>> unread, Supplier<List<ConfigSetting>> settings) {
    if (values instanceof TrackedValues tracked) {
      tracked.report = new Report(unread, settings);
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
    } else if (!hasReturned && absent.size() < ABSENT_MAX) {
      absent.add(name); // Later names are data of requests, such as one per customer.
    }
    return value;
  }

  @Override
  public <V> V get(String name, Codec<V> codec, V otherwise) {
    return tracked(
        name,
        () -> plain.get(name, codec, otherwise),
        () -> new Request<>(typeOf(otherwise), otherwise, codec::encode));
  }

  @Override
  public <V> V parse(String name, Function<? super String, ? extends V> parser, V otherwise) {
    return tracked(
        name,
        () -> plain.parse(name, parser, otherwise),
        () -> Request.of(typeOf(otherwise), otherwise));
  }

  @Override
  public String text(String name, String otherwise) {
    return tracked(name, () -> plain.text(name, otherwise), () -> Request.of("String", otherwise));
  }

  @Override
  public int integer(String name, int otherwise) {
    return tracked(name, () -> plain.integer(name, otherwise), () -> Request.of("int", otherwise));
  }

  @Override
  public long number(String name, long otherwise) {
    return tracked(name, () -> plain.number(name, otherwise), () -> Request.of("long", otherwise));
  }

  @Override
  public boolean flag(String name, boolean otherwise) {
    return tracked(name, () -> plain.flag(name, otherwise), () -> Request.of("boolean", otherwise));
  }

  @Override
  public Duration duration(String name, Duration otherwise) {
    return tracked(
        name,
        () -> plain.duration(name, otherwise),
        () -> new Request<>("Duration", otherwise, one -> Bytes.utf8(DurationText.of(one))));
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

  private <V> V tracked(String name, Supplier<V> lookup, Supplier<Request<?>> request) {
    try {
      V value = lookup.get();
      failed.remove(name);
      return value;
    } catch (InvalidArgumentException e) {
      failed.add(name);
      throw e;
    } finally {
      if (!requests.containsKey(name) && (found.contains(name) || absent.contains(name))) {
        requests.putIfAbsent(name, request.get());
      }
    }
  }

  /** Call when the reader has returned. One without lookups has kept the values to read later. */
  TrackedValues finished() {
    hasReturned = true;
    isComplete = hasLookups && !isListed;
    return this;
  }

  Set<String> unread() {
    Report reported = report;
    Set<String> unread = new HashSet<>(reported == null ? Set.of() : reported.unread().get());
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
    names.addAll(absent);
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
