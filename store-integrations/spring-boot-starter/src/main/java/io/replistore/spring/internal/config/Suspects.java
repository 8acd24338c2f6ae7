package io.replistore.spring.internal.config;

import io.replistore.api.error.UnavailableException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.UnsupportedEncodingException;
import java.net.MalformedURLException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.FileSystemException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.beans.factory.BeanCreationException;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * The changed properties that may have failed a start, each list with the latest change first. An
 * exception counts by its type, its stack trace and the names and values in its message, but not by
 * its wording. A boolean that the error does not name is only suspected if a cause is an {@link
 * IllegalArgumentException}.
 *
 * @param named those that the error names, or whose value it quotes
 * @param received those that the failed bean receives
 * @param isOutage whether the type of a cause means that something else was unavailable
 */
record Suspects(List<String> named, List<String> received, boolean isOutage) {
  private static final int CAUSES_MAX = 100;

  /** By name, because the application may lack some of them. */
  private static final Set<String> OUTAGES =
      Set.of(
          IOException.class.getName(),
          InterruptedException.class.getName(),
          UnavailableException.class.getName(),
          VirtualMachineError.class.getName(),
          "java.sql.SQLException",
          "org.springframework.dao.DataAccessResourceFailureException",
          "org.springframework.dao.TransientDataAccessException");

  /** The subclasses of an outage's type that are about a value. */
  private static final Set<String> BAD_VALUES =
      Set.of(
          MalformedURLException.class.getName(),
          FileNotFoundException.class.getName(),
          FileSystemException.class.getName(),
          UnsupportedEncodingException.class.getName(),
          CharacterCodingException.class.getName(),
          "com.fasterxml.jackson.core.JsonProcessingException");

  private static final Pattern DOTTED_NAME =
      Pattern.compile("[\\w-]++(?:\\.[\\w-]++|\\[[^]\\s]++])++");

  /** A shorter text can be in a message by chance. */
  private static final int QUOTED_CHARS_MIN = 4;

  private static final int UNQUOTED_CHARS_MIN = 8;

  /**
   * @param changed the properties that differ from the last successful start, the latest first
   * @param stored the values that the store has for them
   * @param switches those of them that are boolean
   */
  static Suspects of(
      Throwable failure,
      List<String> changed,
      StoredInputs stored,
      Set<String> switches,
      Receivers receivers) {
    List<Throwable> causes =
        Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(CAUSES_MAX).toList();
    // A boolean cannot be mistyped, and its old value may undo an operator's kill switch.
    boolean isBadArgument = causes.stream().anyMatch(IllegalArgumentException.class::isInstance);
    Predicate<String> isSuspectUnnamed = name -> isBadArgument || !switches.contains(name);
    List<String> received =
        changed.stream()
            .filter(receivers.ofFailedBeans(causes, stored))
            .filter(isSuspectUnnamed)
            .toList();
    if (causes.stream().anyMatch(Suspects::meansOutage)) {
      return new Suspects(List.of(), received, true);
    }
    // Spring's own wrappers name every bean on the way.
    String text =
        causes.stream()
            .filter(cause -> !(cause instanceof BeanCreationException) || cause.getCause() == null)
            .map(cause -> String.valueOf(cause.getMessage()))
            .collect(Collectors.joining("\n"));
    Set<ConfigurationPropertyName> names =
        DOTTED_NAME
            .matcher(text)
            .results()
            .map(match -> StoredInputs.relaxed(match.group()))
            .collect(Collectors.toSet());
    return new Suspects(
        changed.stream()
            .filter(name ->
                names.contains(StoredInputs.relaxed(name))
                    || quotes(text, name)
                    || (isSuspectUnnamed.test(name)
                        && stored.value(name).filter(value -> shows(text, value)).isPresent()))
            .toList(),
        received,
        false);
  }

  private static boolean meansOutage(Throwable cause) {
    return Stream.<Class<?>>iterate(cause.getClass(), Objects::nonNull, Class::getSuperclass)
        .map(Class::getName)
        .takeWhile(type -> !BAD_VALUES.contains(type))
        // Most libraries have a class of their own for a timeout.
        .anyMatch(type -> OUTAGES.contains(type) || type.endsWith("TimeoutException"));
  }

  private static boolean shows(String message, String value) {
    return value.length() >= UNQUOTED_CHARS_MIN ? message.contains(value) : quotes(message, value);
  }

  private static boolean quotes(String message, String text) {
    return text.length() >= QUOTED_CHARS_MIN
        && Pattern.compile("['\"\\[]" + Pattern.quote(text) + "['\"\\]]").matcher(message).find();
  }

  /** What the error names, unless all of that is {@code known} from earlier failures. */
  List<String> narrowest(Set<String> known) {
    List<String> fresh = named.stream().filter(name -> !known.contains(name)).toList();
    return fresh.isEmpty()
        ? Stream.concat(named.stream(), received.stream()).distinct().toList()
        : fresh;
  }
}
