package io.replistore.spring.internal.properties;

import io.replistore.api.error.InvalidConfigException;
import io.replistore.core.tls.Plaintext;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The bound properties with the text that the user wrote, so that errors can quote it.
 *
 * @param texts the value of each property that is set, even if it is empty
 * @param withoutVariable reads the properties again without the variable that caused a failure;
 *     throws the failure unless that variable may be meant for another program
 */
public record WrittenProperties(
    ReplistoreProperties bound,
    Map<String, String> texts,
    Function<InvalidConfigException, WrittenProperties> withoutVariable) {
  public WrittenProperties {
    texts = new TreeMap<>(texts);
  }

  public boolean isSetButEmpty(String property) {
    return "".equals(texts.get(property));
  }

  /**
   * Rejects what Spring or a shell should have expanded, in the properties that start with one of
   * {@code prefixes}. Only checked for those in use: a test in memory mode has no {@code POD_NAME}.
   */
  public void requireExpanded(String... prefixes) {
    texts.forEach(
        (property, text) -> {
          if (List.of(prefixes).stream().noneMatch(property::startsWith)) {
            return;
          }
          if (text.contains("${")) {
            throw new InvalidConfigException(
                property, text, "has an unresolved placeholder; define it or give it a default");
          }
          if (text.startsWith("~")) {
            throw new InvalidConfigException(
                property, text, "starts with ~, which only a shell expands; use ${user.home}");
          }
        });
  }

  /**
   * {@code failure} in terms of the property that caused it; unchanged if there is none, as for an
   * option of a customizer.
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
            || (bound.mode() == ReplistoreProperties.Mode.CLIENT
                && bound.client().tls().trustedCa() != null);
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
        Options.origins(failure.option(), bound.mode())
            .filter(property -> !texts.getOrDefault(property, "").isEmpty())
            .toList();
    boolean isName = failure.option().equals(Options.MEMBER_NAME);
    return set.stream()
        .filter(property -> texts.getOrDefault(property, "").contains(failure.value()))
        .findFirst()
        .or(() -> isName ? Optional.empty() : set.stream().findFirst());
  }

  /** Has no cause: Spring reports the root cause, which would name the option again. */
  private static InvalidConfigException restated(
      InvalidConfigException failure, String property, String text, String reason) {
    boolean isPart = !text.equals(failure.value()) && text.contains(failure.value());
    InvalidConfigException restated =
        new InvalidConfigException(
            property, text, isPart ? "has \"" + failure.value() + "\", which " + reason : reason);
    restated.setStackTrace(failure.getStackTrace());
    return restated;
  }
}
