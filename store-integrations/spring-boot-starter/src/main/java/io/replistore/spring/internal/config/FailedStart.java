package io.replistore.spring.internal.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.replistore.api.error.UnavailableException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.DateTimeException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.TypeMismatchException;
import org.springframework.beans.factory.BeanCreationException;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.core.convert.ConversionException;
import org.springframework.expression.ExpressionException;

/**
 * Remembers which stored properties have failed a start of this instance. It uses a local file,
 * because Spring reports the failure after closing the store, and because there may be no quorum
 * until this instance runs. The file has a digest and property names, but no values.
 */
final class FailedStart {
  private static final Logger log = LoggerFactory.getLogger(FailedStart.class);

  private static final List<Class<?>> OUTAGES =
      List.of(
          IOException.class,
          TimeoutException.class,
          InterruptedException.class,
          UnavailableException.class,
          VirtualMachineError.class);
  private static final Pattern OUTAGE_TEXT =
      Pattern.compile("(?i)connect|reach|available|timed out|\\bdown\\b");
  private static final List<Class<?>> INVALID_VALUES =
      List.of(
          IllegalArgumentException.class,
          DateTimeException.class,
          TypeMismatchException.class,
          ConversionException.class,
          BindException.class,
          ExpressionException.class);
  private static final Pattern INVALID_TEXT = Pattern.compile("(?i)\\b(invalid|must)\\b");

  /** A shorter text can be in a message by chance. */
  private static final int QUOTED_CHARS_MIN = 4;

  private final StorePropertiesReader reader;
  private final Path file;
  private final String version;

  FailedStart(
      StorePropertiesReader reader, @Nullable Path dataDirectory, String owner, String version) {
    this.reader = reader;
    this.version = version;
    this.file =
        dataDirectory != null && Files.isDirectory(dataDirectory)
            ? dataDirectory.resolve("FAILED_START")
            : Path.of(
                System.getProperty("java.io.tmpdir"), "replistore-failed-start-" + digest(owner));
  }

  Path file() {
    return file;
  }

  /** Records {@code failure} if a difference between the two versions explains it. */
  void record(Throwable failure, Map<String, Object> failed, Map<String, Object> succeeded) {
    List<String> names = suspects(failure, reader.inputs(failed), reader.inputs(succeeded));
    if (names.isEmpty()) {
      return;
    }
    try {
      Path written = Files.createTempFile(file.getParent(), "FAILED_START", null);
      Files.writeString(written, fingerprint(names, failed) + "\n" + String.join("\n", names));
      Files.move(written, file, StandardCopyOption.ATOMIC_MOVE);
      log.error(
          "stored properties have failed the start; the next start uses the last version that started properties={}",
          names);
    } catch (IOException e) {
      log.error(
          "stored properties have failed the start, which cannot be recorded; correct or override them properties={} path={}",
          names,
          file,
          e);
    }
  }

  /** The properties among {@code stored} that have failed a start like this one. */
  List<String> read(Map<String, Object> stored) {
    try {
      List<String> lines = Files.readAllLines(file);
      List<String> names = lines.stream().skip(1).toList();
      return !names.isEmpty() && lines.get(0).equals(fingerprint(names, stored))
          ? names
          : List.of();
    } catch (IOException e) {
      return List.of(); // normally there is no file
    }
  }

  void forget() {
    try {
      if (Files.exists(file)) {
        Files.delete(file);
      }
    } catch (IOException e) {
      log.warn("cannot delete the record of a failed start path={}", file, e);
    }
  }

  /**
   * A start can fail for any reason while values differ. So two of three signs are required: the
   * failure is about an invalid value, quotes a changed property, or comes from a bean that
   * receives one.
   */
  private List<String> suspects(Throwable failure, StoredInputs failed, StoredInputs succeeded) {
    String bean = null;
    StringBuilder text = new StringBuilder();
    boolean isInvalid = false;
    for (Throwable cause :
        Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(100).toList()) {
      if (isOutage(cause)) {
        return List.of();
      } else if (cause instanceof BeanCreationException creation) {
        bean = creation.getBeanName();
      } else {
        text.append(cause.getMessage()).append('\n');
        isInvalid |= INVALID_VALUES.stream().anyMatch(type -> type.isInstance(cause));
      }
    }
    Set<String> changed = failed.differences(succeeded);
    List<String> received = changed.stream().filter(receivedBy(bean, failed)).toList();
    List<String> quoted =
        (received.isEmpty() ? changed : received)
            .stream()
                .filter(name -> quotes(text, name) || quotes(text, failed.value(name).orElse("")))
                .toList();
    if (isInvalid || INVALID_TEXT.matcher(text).find()) {
      return quoted.isEmpty() ? received : quoted;
    }
    return received.isEmpty() || OUTAGE_TEXT.matcher(text).find() ? List.of() : quoted;
  }

  private static boolean isOutage(Throwable cause) {
    // By name, because the application may lack the module java.sql.
    return cause.getClass().getSimpleName().contains("SQL")
        || OUTAGES.stream().anyMatch(type -> type.isInstance(cause));
  }

  private Predicate<String> receivedBy(@Nullable String name, StoredInputs inputs) {
    return reader.beans().stream()
        .filter(bean -> bean.name().equals(name))
        .flatMap(
            bean ->
                reader.beans().stream().filter(one -> one.equals(bean) || bean.isCreatedFrom(one)))
        .map(bean -> bean.uses(inputs))
        .reduce(property -> false, Predicate::or);
  }

  private static boolean quotes(CharSequence message, String text) {
    return text.length() >= QUOTED_CHARS_MIN
        && Pattern.compile("['\"\\[]" + Pattern.quote(text) + "['\"\\]]").matcher(message).find();
  }

  /**
   * Identifies the values of {@code names}, and what else may have caused the failure: the
   * application, and the properties that the same beans receive from outside the store.
   */
  private String fingerprint(List<String> names, Map<String, Object> stored) {
    Map<String, Object> suspected = new HashMap<>(stored);
    suspected.keySet().retainAll(names);
    StoredInputs inputs = reader.inputs(suspected);
    Set<String> parts = new TreeSet<>();
    Set<String> properties = new HashSet<>(names);
    for (ConfiguredBean bean : reader.beans()) {
      parts.add(bean.name());
      if (names.stream().anyMatch(bean.uses(inputs))) {
        bean.properties(inputs)
            .filter(name -> !name.startsWith("random."))
            .forEach(properties::add);
      }
    }
    properties.forEach(name -> parts.add(name + "=" + inputs.value(name)));
    return digest(version + parts);
  }

  private static String digest(String text) {
    try {
      return HexFormat.of()
          .formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8)), 0, 16);
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError("every JDK has SHA-256", e);
    }
  }
}
