package io.replistore.server;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Maps etcd's three corruption checks to the one check here, which is on by default. */
final class CorruptCheckFlags {
  private static final Duration MIN = Duration.ofMillis(100);
  private static final Duration MAX = Duration.ofDays(30);
  private static final String PERIODIC = "corrupt-check-time";
  private static final String GATES = "(initialcorruptcheck|compacthashcheck)\\s*=\\s*";

  private CorruptCheckFlags() {}

  /** The interval; zero for no checks, and empty for the default. */
  static Optional<Duration> interval(Flags flags) {
    boolean isRequested =
        Stream.of(
                hasGate(flags),
                flags.isOn("experimental-initial-corrupt-check"),
                flags.isOn("experimental-compact-hash-check-enabled"))
            .anyMatch(Boolean::booleanValue);
    Optional<Duration> periodic = time(flags, PERIODIC);
    Optional<Duration> shortest =
        Stream.concat(periodic.stream(), time(flags, "compact-hash-check-time").stream())
            .filter(time -> !time.isZero())
            .min(Comparator.naturalOrder());
    if (shortest.isPresent() || periodic.isEmpty() || isRequested) {
      return shortest;
    }
    flags.warn("--" + PERIODIC + " is 0, so differences between the members' data go unnoticed");
    return periodic;
  }

  private static boolean hasGate(Flags flags) {
    List<String> gates = flags.list("feature-gates", "");
    gates.stream()
        .filter(gate -> !matches(gate, GATES + ".*"))
        .forEach(gate -> flags.warn("--feature-gates " + gate + " has no effect here"));
    return gates.stream().anyMatch(gate -> matches(gate, GATES + "(true|t|1)"));
  }

  private static boolean matches(String gate, String pattern) {
    return gate.toLowerCase(Locale.ROOT).matches(pattern);
  }

  /** Reads the flag under its name in etcd 3.6, or else in 3.5. */
  private static Optional<Duration> time(Flags flags, String name) {
    String flag = flags.has(name) ? name : "experimental-" + name;
    if (!flags.has(flag)) {
      return Optional.empty();
    }
    String text = flags.text(flag, "");
    Duration time = Durations.of(flags, flag, "");
    if (!time.isZero() && (time.compareTo(MIN) < 0 || time.compareTo(MAX) > 0)) {
      throw Flags.invalid(flag, text, "0, or from 100ms to " + MAX.toHours() + "h");
    }
    return Optional.of(time);
  }
}
