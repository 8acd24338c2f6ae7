package io.replistore.client.internal.transport;

import io.replistore.api.internal.ExtensionNames;
import io.replistore.gateway.shaded.grpc.Metadata;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/** Converts between extensions and gRPC metadata. */
final class ExtensionMetadata {

  /** Bounded, because the names that are sent are constants. */
  private static final Map<String, Metadata.Key<String>> SENT = new ConcurrentHashMap<>();

  private ExtensionMetadata() {}

  static void write(Map<String, String> extensions, Metadata metadata) {
    extensions.forEach(
        (name, value) -> metadata.put(SENT.computeIfAbsent(name, ExtensionMetadata::key), value));
  }

  static Map<String, String> read(Metadata metadata) {
    Map<String, String> replies = new HashMap<>();
    for (String key : metadata.keys()) {
      if (key.startsWith(ExtensionNames.PREFIX) && !key.endsWith(Metadata.BINARY_HEADER_SUFFIX)) {
        String name = key.substring(ExtensionNames.PREFIX.length());
        replies.put(name, Objects.requireNonNull(metadata.get(key(name))));
      }
    }
    return replies;
  }

  private static Metadata.Key<String> key(String name) {
    return Metadata.Key.of(ExtensionNames.PREFIX + name, Metadata.ASCII_STRING_MARSHALLER);
  }
}
