package io.replistore.shedlock;

import io.replistore.api.Bytes;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The value of a lock's key: {@code HOLDER until=INSTANT}, followed by {@code rest=MILLISms} once
 * the job has ended. Releases before 0.5.0 neither write nor read {@code until}, and find {@code
 * rest} only at the end.
 */
final class LockValue {
  private static final Pattern UNTIL = Pattern.compile(" until=(\\S+)(?: rest=\\d+ms)?$");
  private static final Pattern REST = Pattern.compile(" rest=(\\d{1,18})ms$");

  private LockValue() {}

  /** A lock whose job is running. */
  static Bytes running(String holder, Instant deadline) {
    return Bytes.utf8(holder + " until=" + deadline);
  }

  /** A lock that is only kept for the rest of {@code lockAtLeastFor}. */
  static Bytes finished(String holder, Instant deadline, Duration rest) {
    return Bytes.utf8(holder + " until=" + deadline + " rest=" + rest.toMillis() + "ms");
  }

  static Optional<Instant> deadline(Bytes value) {
    try {
      return find(UNTIL, value).map(Instant::parse);
    } catch (DateTimeParseException e) {
      return Optional.empty(); // No provider wrote this, so the lease decides.
    }
  }

  /** The age of its lease at which a finished lock is free, even if the TTL was raised. */
  static Optional<Duration> rest(Bytes value) {
    return find(REST, value).map(Long::parseLong).map(Duration::ofMillis);
  }

  private static Optional<String> find(Pattern field, Bytes value) {
    Matcher matcher = field.matcher(value.utf8());
    return matcher.find() ? Optional.of(matcher.group(1)) : Optional.empty();
  }
}
