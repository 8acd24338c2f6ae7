package io.replistore.core.internal.common.settings;

import io.replistore.api.StoreLimits;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.core.internal.common.tls.Plaintext;
import java.util.AbstractMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The values of options, from a builder's methods or from properties. Immutable.
 *
 * @param values by the full names of the properties
 * @param texts for the values from properties, what the user wrote, even if it is empty, without
 *     secrets
 * @param places for the same values, the words that follow the name in a message
 * @param isRead whether properties were read, so that an error names a missing one
 */
public record Settings(
    StoreKind mode,
    Map<String, Object> values,
    Map<String, String> texts,
    Map<String, String> places,
    boolean isRead) {
  /** Carries parsed properties through a builder's {@code settings(Map...)}. */
  static final class Source extends AbstractMap<String, String> {
    final Settings settings;

    private Source(Settings settings) {
      this.settings = settings;
    }

    @Override
    public Set<Entry<String, String>> entrySet() {
      return settings.texts.entrySet();
    }
  }

  public static Settings none(StoreKind mode) {
    return new Settings(mode, Map.of(), Map.of(), Map.of(), false);
  }

  /** The value, if the option is set. */
  @SuppressWarnings("unchecked") // Each value is stored under an option of its type.
  public <T> Optional<T> find(Option<T> option) {
    return Optional.ofNullable((T) values.get(option.property()));
  }

  /** The value, or else the default. Throws if there is neither. */
  public <T> T get(Option<T> option) {
    return find(option)
        .or(option::byDefault)
        .orElseThrow(() -> new InvalidConfigException(option.method(), "", "must be given"));
  }

  /** The value of an option without which the property {@code other} has no effect. */
  public <T> T required(Option<T> option, String other) {
    return find(option)
        .orElseThrow(() ->
            new InvalidConfigException(
                option.property(), "", "must be set together with " + other));
  }

  public boolean hasAny(Option<?>... options) {
    return Stream.of(options).anyMatch(option -> find(option).isPresent());
  }

  public OptionalLong memoryBytes() {
    return find(Options.MEMORY_BYTES).map(OptionalLong::of).orElse(OptionalLong.empty());
  }

  /** {@code limits} with the quota, if that is set. */
  public StoreLimits withQuota(StoreLimits limits) {
    return find(Options.QUOTA)
        .map(bytes -> limits.toBuilder().quotaBytes(bytes).build())
        .orElse(limits);
  }

  /** With a value from code. */
  public <T> Settings with(Option<T> option, T value) {
    Settings next = new Settings(mode, new HashMap<>(values), new HashMap<>(texts), places, isRead);
    next.values.put(option.property(), Objects.requireNonNull(value, option.method()));
    next.texts.remove(option.property());
    return next;
  }

  /** With a default that derives from other options. */
  public <T> Settings withDefault(Option<T> option, T value) {
    return hasAny(option) ? this : with(option, value);
  }

  /** With the properties of {@code read}. False does not undo a call such as neverVotes(). */
  public Settings with(Settings read) {
    Settings next =
        new Settings(
            mode, new HashMap<>(values), new HashMap<>(texts), new HashMap<>(places), true);
    for (Option<?> option : Options.ofBuilder(mode).toList()) {
      String name = option.property();
      Object value = read.values.get(name);
      if (value != null
          && !(value.equals(false) && option.byDefault().equals(Optional.of(false)))) {
        next.values.put(name, value);
        next.texts.remove(name);
        next.places.put(name, read.places.getOrDefault(name, ""));
      }
      if (read.texts.containsKey(name)) {
        next.texts.putIfAbsent(name, read.texts.get(name));
      }
    }
    return next;
  }

  /** These settings as the only argument of a builder's {@code settings(Map...)}. */
  public Map<String, String> asSource() {
    return new Source(this);
  }

  /** Throws if a value of the builder is out of its range. */
  public void check() {
    Options.ofBuilder(mode).forEach(this::check);
  }

  private <T> void check(Option<T> option) {
    find(option).ifPresent(option::check);
  }

  /** Rejects what Spring, Kubernetes or a shell should have expanded in {@code options}. */
  public void requireExpanded(Stream<Option<?>> options) {
    options
        .map(Option::property)
        .forEach(name -> ValueFormats.requireExpanded(name, texts.getOrDefault(name, "")));
  }

  /** With a variable that was not filled in, each instance would bootstrap its own cluster. */
  public void requireOthers(int voters, int peers) {
    for (String property : List.of("replistore.peers", "replistore.discover")) {
      if (voters > 1 && peers == 1 && "".equals(texts.get(property))) {
        throw new InvalidConfigException(
            property,
            "",
            "is set but empty although "
                + voters
                + " voters are wanted, so each instance would bootstrap its own cluster; fill it"
                + " in, or remove it to start alone");
      }
    }
  }

  /** Runs a step of a builder, whose errors then name properties instead of its methods. */
  public <T> T translating(Supplier<T> step) {
    try {
      return step.get();
    } catch (InvalidConfigException e) {
      boolean isMissing = e.value().isEmpty() || e.value().equals("[]");
      throw Options.ofBuilder(mode)
          .filter(option -> isRead && isMissing && option.method().equals(e.option()))
          .findFirst()
          .map(option -> restated(e, option.property(), e.value(), e.reason()))
          .orElseGet(
              () -> translate(e, Option.PREFIX + (mode == StoreKind.CLIENT ? "client." : "")));
    }
  }

  /**
   * {@code failure} in terms of the property that caused it; unchanged if there is none, as for an
   * option that code has set.
   *
   * @param section the prefix of the {@code tls} and {@code plaintext-allowed} properties
   */
  public InvalidConfigException translate(InvalidConfigException failure, String section) {
    String reason =
        failure
            .reason()
            .replace(
                Plaintext.REMEDY,
                "set %1$stls.*, or %1$splaintext-allowed=true".formatted(section));
    boolean hasFiles =
        texts.containsKey(section + "tls.certificate")
            || (mode == StoreKind.CLIENT && values.containsKey(section + "tls.trusted-ca"));
    if (failure.option().equals("tls") && hasFiles) {
      return restated(failure, section + "tls.*", failure.value(), reason);
    }
    return origin(failure)
        .map(property -> restated(failure, property, texts.getOrDefault(property, ""), reason))
        .orElse(failure);
  }

  /** Prefers a property that contains the rejected value; for a name, requires one. */
  private Optional<String> origin(InvalidConfigException failure) {
    List<String> set =
        Options.all()
            .filter(option -> option.appliesTo(mode) && option.isReportedAs(failure.option()))
            .map(Option::property)
            .filter(property -> !texts.getOrDefault(property, "").isEmpty())
            .toList();
    boolean isName = failure.option().equals(ConnectionOptions.MEMBER_NAME);
    return set.stream()
        .filter(property -> texts.getOrDefault(property, "").contains(failure.value()))
        .findFirst()
        .or(() -> isName ? Optional.empty() : set.stream().findFirst());
  }

  /** Has no cause: Spring reports the root cause, which would name the option again. */
  private InvalidConfigException restated(
      InvalidConfigException failure, String property, String text, String reason) {
    boolean isPart = !text.equals(failure.value()) && text.contains(failure.value());
    String problem = isPart ? "has \"" + failure.value() + "\", which " + reason : reason;
    InvalidConfigException restated =
        new InvalidConfigException(
            property, text, (places.getOrDefault(property, "") + " " + problem).strip());
    restated.setStackTrace(failure.getStackTrace());
    return restated;
  }

  /** Each of the {@link Options#scalars} as {@code method=value}. */
  public String describe() {
    return Options.scalars(mode)
        .map(option ->
            option.method()
                + "="
                + (hasAny(option) || option.byDefault().isPresent() ? get(option) : "none"))
        .collect(Collectors.joining(", "));
  }

  /** Omits the values, which may include a password. */
  @Override
  public String toString() {
    return "Settings" + texts;
  }
}
