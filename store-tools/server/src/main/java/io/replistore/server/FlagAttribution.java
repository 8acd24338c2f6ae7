package io.replistore.server;

import static java.util.Map.entry;

import io.replistore.api.error.AddressInUseException;
import io.replistore.api.error.InvalidConfigException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the flags that caused a configuration error, the most likely one first. */
final class FlagAttribution {
  /** How the server's messages name a flag. */
  private static final Pattern NAMED = Pattern.compile("--([\\w-]+)");

  private static final String PEERS = "listen-peer-urls";
  private static final List<String> CLIENTS =
      List.of("listen-client-urls", "listen-client-http-urls", "listen-metrics-urls");

  /** Flags by the option names of the store and the gateway. */
  private static final Map<String, List<String>> OF_OPTION =
      Map.ofEntries(
          entry("autoCompaction", List.of("auto-compaction-retention")),
          entry("bindHost", List.of(PEERS)),
          entry("bindPort", List.of(PEERS)),
          entry("clientUrls", List.of("advertise-client-urls")),
          entry("dataDirectory", List.of("data-dir")),
          entry("join", List.of("initial-cluster")),
          entry("listen", CLIENTS),
          entry("member name", List.of("name", "initial-cluster")),
          entry("peers", List.of("initial-cluster")),
          entry("quotaBytes", List.of("quota-backend-bytes")),
          entry("self", List.of("initial-advertise-peer-urls", "name")),
          entry(
              "tls",
              List.of(
                  "cert-file",
                  "key-file",
                  "trusted-ca-file",
                  "client-crl-file",
                  "peer-cert-file",
                  "peer-key-file",
                  "peer-trusted-ca-file",
                  "peer-crl-file")));

  private FlagAttribution() {}

  /** Empty if the cause is unknown. */
  static Stream<String> of(RuntimeException rejection, Flags flags) {
    String message = String.valueOf(rejection.getMessage());
    if (rejection instanceof UsageException) {
      return NAMED.matcher(message).results().map(found -> found.group(1));
    }
    if (rejection instanceof AddressInUseException) {
      return quoted(Stream.concat(Stream.of(PEERS), CLIENTS.stream()), message, flags);
    }
    if (rejection instanceof InvalidConfigException invalid) {
      List<String> names = OF_OPTION.getOrDefault(invalid.option(), List.of());
      return names.size() == 1 ? names.stream() : quoted(names.stream(), message, flags);
    }
    return Stream.empty();
  }

  /** The flags whose values occur in {@code message}, in order of occurrence. */
  private static Stream<String> quoted(Stream<String> names, String message, Flags flags) {
    return names
        .filter(name -> position(name, message, flags) >= 0)
        .sorted(Comparator.comparingInt(name -> position(name, message, flags)));
  }

  /** The first index in {@code message} of a name, address or path from the flag; or -1. */
  private static int position(String name, String message, Flags flags) {
    return flags.list(name, "").stream()
        .flatMap(value -> Stream.of(value.split("=")))
        .map(value -> value.replaceFirst("^\\w+://([^/]*)/?$", "$1"))
        .flatMap(value -> asAWhole(value).matcher(message).results())
        .mapToInt(MatchResult::start)
        .min()
        .orElse(-1);
  }

  /** So that the port 237 is not found in 2379. */
  private static Pattern asAWhole(String value) {
    return Pattern.compile("(?<![^ \\[])" + Pattern.quote(value) + "(?![^ ,:\\]])");
  }
}
