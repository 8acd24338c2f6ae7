package io.replistore.core.internal.common.settings;

import io.replistore.api.StoreLimits;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.internal.MessageText;
import io.replistore.core.internal.common.tls.Plaintext;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Parsed properties, by their full names.
 *
 * @param values each in the type of its {@link Format}
 * @param texts what the user wrote, even if it is empty, without secrets
 */
public record Settings(StoreKind mode, Map<String, Object> values, Map<String, String> texts) {
  /** The value of the property {@code replistore.<name>}. */
  public <T> Optional<T> get(String name, Class<T> type) {
    return Optional.ofNullable(values.get(Options.PREFIX + name)).map(type::cast);
  }

  /** The value of a property without which {@code other} has no effect. */
  public <T> T required(String name, Class<T> type, String other) {
    return get(name, type)
        .orElseThrow(() ->
            new InvalidConfigException(
                Options.PREFIX + name, "", "must be set together with " + Options.PREFIX + other));
  }

  public boolean hasAny(String... names) {
    return Stream.of(names).anyMatch(name -> values.containsKey(Options.PREFIX + name));
  }

  /** Calls the setters of the direct options. A quota replaces that of {@code limits}. */
  public <B> B applyTo(Class<B> type, B builder, StoreLimits limits) {
    Object result = builder;
    for (Option option : Options.of(mode).filter(Option::isDirect).toList()) {
      Object value = values.get(option.property());
      if (value != null) {
        result = option.apply(result, option.conversion().apply(value, limits));
      }
    }
    return type.cast(result);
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
      boolean isMissing = e.value().equals(MessageText.NOTHING) || e.value().equals("[]");
      throw Options.of(mode)
          .filter(option -> isMissing && option.setter().equals(e.option()))
          .findFirst()
          .map(option -> restated(e, option.property(), e.value(), e.reason()))
          .orElseGet(
              () -> translate(e, Options.PREFIX + (mode == StoreKind.CLIENT ? "client." : "")));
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
        Options.origins(failure.option(), mode)
            .filter(property -> !texts.getOrDefault(property, "").isEmpty())
            .toList();
    boolean isName = failure.option().equals(Options.MEMBER_NAME);
    return set.stream()
        .filter(property -> texts.getOrDefault(property, "").contains(failure.value()))
        .findFirst()
        .or(() -> isName ? Optional.empty() : set.stream().findFirst());
  }

  /** Has no cause: Spring reports the root cause, which would name the option again. */
  private InvalidConfigException restated(
      InvalidConfigException failure, String property, String text, String reason) {
    boolean isPart = !text.equals(failure.value()) && text.contains(failure.value());
    InvalidConfigException restated =
        new InvalidConfigException(
            property, text, isPart ? "has \"" + failure.value() + "\", which " + reason : reason);
    restated.setStackTrace(failure.getStackTrace());
    return restated;
  }

  /** Omits the values, which may include a password. */
  @Override
  public String toString() {
    return "Settings" + texts;
  }
}
