package io.replistore.server;

import static java.util.Map.entry;

import io.replistore.api.error.AddressInUseException;
import io.replistore.api.error.InvalidConfigException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Finds the flags that caused a configuration error, the most likely one first. */
final class FlagAttribution {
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
                  "peer-client-cert-file",
                  "peer-client-key-file",
                  "peer-trusted-ca-file",
                  "peer-crl-file")));

  private FlagAttribution() {}

  /** Empty if the cause is unknown. */
  static Stream<String> of(RuntimeException rejection, Flags flags) {
    if (rejection instanceof UsageException usage) {
      return usage.flags();
    }
    if (rejection instanceof AddressInUseException inUse) {
      List<String> names = Stream.concat(Stream.of(PEERS), CLIENTS.stream()).toList();
      return withValues(names, Stream.of(inUse.address().split(", ")), flags);
    }
    if (rejection instanceof InvalidConfigException invalid) {
      List<String> names = OF_OPTION.getOrDefault(invalid.option(), List.of());
      // A list if several values are at fault together, such as a key and its certificate.
      Stream<String> values = Stream.of(invalid.value().replaceAll("^\\[(.*)]$", "$1").split(", "));
      return names.size() == 1 ? names.stream() : withValues(names, values, flags);
    }
    return Stream.empty();
  }

  /** The flags that contain one of the names, addresses or paths, in the order of those. */
  private static Stream<String> withValues(List<String> names, Stream<String> values, Flags flags) {
    return values.flatMap(value -> names.stream().filter(name -> contains(flags, name, value)));
  }

  private static boolean contains(Flags flags, String name, String value) {
    return flags.list(name, "").stream()
        .flatMap(item -> Stream.of(item.split("=")))
        .map(item -> item.replaceFirst("^\\w+://([^/]*)/?$", "$1"))
        .anyMatch(value::equals);
  }
}
