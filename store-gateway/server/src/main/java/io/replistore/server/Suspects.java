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

/** Which flags a refusal is about, the most likely one first. */
final class Suspects {
  /** How the messages of the program name a flag. */
  private static final Pattern NAMED = Pattern.compile("--([\\w-]+)");

  private static final String PEERS = "listen-peer-urls";
  private static final List<String> CLIENTS =
      List.of("listen-client-urls", "listen-client-http-urls", "listen-metrics-urls");

  /** By the names that the store and the gateway have for their options. */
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

  private Suspects() {}

  /** None if that is not known. */
  static Stream<String> of(RuntimeException refusal, Flags flags) {
    String message = String.valueOf(refusal.getMessage());
    if (refusal instanceof UsageException) {
      return NAMED.matcher(message).results().map(found -> found.group(1));
    }
    if (refusal instanceof AddressInUseException) {
      return quoted(Stream.concat(Stream.of(PEERS), CLIENTS.stream()), message, flags);
    }
    if (refusal instanceof InvalidConfigException invalid) {
      List<String> names = OF_OPTION.getOrDefault(invalid.option(), List.of());
      return names.size() == 1 ? names.stream() : quoted(names.stream(), message, flags);
    }
    return Stream.empty();
  }

  /** Those whose values are in {@code message}, in the order that they have there. */
  private static Stream<String> quoted(Stream<String> names, String message, Flags flags) {
    return names
        .filter(name -> position(name, message, flags) >= 0)
        .sorted(Comparator.comparingInt(name -> position(name, message, flags)));
  }

  /** Where {@code message} first has a name, an address or a path of a flag; or else -1. */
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
