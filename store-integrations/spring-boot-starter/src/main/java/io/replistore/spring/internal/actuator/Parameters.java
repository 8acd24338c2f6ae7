package io.replistore.spring.internal.actuator;

import io.replistore.api.Bytes;
import io.replistore.api.Revision;
import io.replistore.api.admin.Admin;
import io.replistore.api.admin.Page;
import io.replistore.api.admin.QueueKind;
import io.replistore.api.admin.QueueStatus;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The query and the body of a request. Its errors end with an example of what to send. */
final class Parameters {
  private final Map<String, String> values = new LinkedHashMap<>();
  private final Route route;

  Parameters(Route route) {
    this.route = route;
  }

  /** Rejects a parameter of another route, as the caller expects it to have an effect. */
  Parameters with(String name, @Nullable String value) {
    // An unset shell variable must not make a revert unconditional.
    if (value != null && (!value.isEmpty() || name.equals("seen"))) {
      if (!route.accepts(name)) {
        throw invalid(name + " does not apply here");
      }
      values.put(name, value);
    }
    return this;
  }

  Optional<String> optional(String name) {
    return Optional.ofNullable(values.get(name));
  }

  String text(String name) {
    return optional(name).orElseThrow(() -> invalid(name + " is missing"));
  }

  /** Whether the prefix may end within a segment of a name. */
  boolean hasPartialPrefix() {
    return optional("prefix").filter(prefix -> !prefix.endsWith("/")).isPresent();
  }

  long number(String name, long max) {
    String text = text(name);
    long number = text.matches("[0-9]{1,18}") ? Long.parseLong(text) : -1;
    if (number < 0 || number > max) {
      String bound = max == Long.MAX_VALUE ? "" : " up to " + max;
      throw invalid(name + " must be a positive number" + bound + ": " + text);
    }
    return number;
  }

  Revision revision(String name) {
    return Revision.of(number(name, Long.MAX_VALUE));
  }

  /** The prefix of a known configuration, because the endpoint must not expose other keys. */
  Bytes configuration(Admin admin) {
    Bytes prefix = Bytes.utf8(text("prefix"));
    if (AdminViews.configuration(admin, prefix).isEmpty()) {
      throw new Rejection(
          Rejection.NOT_FOUND,
          "'"
              + prefix.utf8()
              + "' is not a configuration; GET configurations lists the exact prefixes");
    }
    return prefix;
  }

  Instant time(String name) {
    try {
      return Instant.parse(text(name));
    } catch (DateTimeParseException e) {
      throw invalid(name + " must be an ISO 8601 time with a zone: " + text(name));
    }
  }

  /** The requested kind, or else all. */
  <K extends Enum<K>> List<K> kinds(List<K> all) {
    if (optional("kind").isEmpty()) {
      return all;
    }
    String wanted = text("kind").replace('_', '-');
    List<K> kinds =
        all.stream().filter(kind -> Fields.text(kind).equalsIgnoreCase(wanted)).toList();
    if (kinds.isEmpty()) {
      throw invalid("kind must be one of " + names(all) + ": " + text("kind"));
    }
    return kinds;
  }

  /** The kind of the named queue, which the caller needs to send only if it is ambiguous. */
  QueueKind queueKind(Admin admin) {
    String name = text("name");
    List<QueueKind> kinds = kinds(List.of(QueueKind.values()));
    if (kinds.size() > 1) {
      kinds = kinds.stream().filter(kind -> exists(admin, kind, name)).toList();
    }
    if (kinds.isEmpty()) {
      throw new Rejection(
          Rejection.NOT_FOUND,
          "the queue '" + name + "' is empty or does not exist; GET queues lists the others");
    }
    if (kinds.size() > 1) {
      throw invalid(
          "several queues are named '" + name + "', so kind must be one of " + names(kinds));
    }
    return kinds.getFirst();
  }

  private static boolean exists(Admin admin, QueueKind kind, String name) {
    Optional<String> next = Optional.of("");
    while (next.isPresent()) {
      String after = next.get();
      Page<QueueStatus> page = admin.queues(kind, o -> o.prefix(name).after(after));
      if (page.items().stream().anyMatch(queue -> queue.name().equals(name))) {
        return true;
      }
      next = page.next();
    }
    return false;
  }

  private static List<String> names(List<? extends Enum<?>> kinds) {
    return kinds.stream().map(kind -> Fields.text(kind)).toList();
  }

  Rejection invalid(String reason) {
    return new Rejection(Rejection.BAD_REQUEST, reason + "; " + route.usage());
  }
}
