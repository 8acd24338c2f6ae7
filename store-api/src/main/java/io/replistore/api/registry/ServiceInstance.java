package io.replistore.api.registry;

import io.replistore.api.codec.Codec;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.LimitExceededException;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;

/**
 * One instance of a service: its address, and metadata for its callers. Immutable. Each string has
 * at most {@link #TEXT_BYTES_MAX} bytes in UTF-8.
 *
 * <pre>{@code
 * ServiceInstance self =
 *     ServiceInstance.of("orders", "10.0.0.1:8080").with("zone", "a").with("version", "3");
 * }</pre>
 *
 * @param service the name of the service; not empty
 * @param id the id of the instance, unique among those of the service; not empty
 * @param address how to reach it, such as a host and a port, or a URI; may be empty
 * @param metadata names and values, at most {@link #METADATA_ENTRIES_MAX}
 */
public record ServiceInstance(
    String service, String id, String address, Map<String, String> metadata) {
  /** The maximum length of each string, in bytes of UTF-8. */
  public static final int TEXT_BYTES_MAX = 1_024;

  /** The maximum number of metadata entries. */
  public static final int METADATA_ENTRIES_MAX = 64;

  /**
   * Validates the instance, and stores an unmodifiable copy of {@code metadata}.
   *
   * @throws InvalidArgumentException if the service or the ID is empty, or a string has an unpaired
   *     surrogate
   * @throws LimitExceededException if a string is too long, or there is too much metadata
   */
  public ServiceInstance {
    requireText("service", service);
    requireText("id", id);
    checkLength("address", address);
    if (metadata.size() > METADATA_ENTRIES_MAX) {
      throw new LimitExceededException("metadataEntriesMax", metadata.size(), METADATA_ENTRIES_MAX);
    }
    metadata.forEach((name, value) -> {
      checkLength("metadata", name);
      checkLength("metadata", value);
    });
    metadata = Map.copyOf(metadata);
  }

  private static void requireText(String name, String text) {
    if (text.isEmpty()) {
      throw new InvalidArgumentException(name, text, "must not be empty");
    }
    checkLength(name, text);
  }

  private static void checkLength(String name, String text) {
    int bytes = Codec.utf8().encode(Objects.requireNonNull(text, name)).length();
    if (bytes > TEXT_BYTES_MAX) {
      throw new LimitExceededException("textBytesMax", bytes, TEXT_BYTES_MAX);
    }
  }

  /** An instance with a random, unique id and without metadata. */
  public static ServiceInstance of(String service, String address) {
    return new ServiceInstance(service, UUID.randomUUID().toString(), address, Map.of());
  }

  /** The same instance with the given id, for example one that stays the same after a restart. */
  public ServiceInstance id(String changed) {
    return new ServiceInstance(service, changed, address, metadata);
  }

  /** The same instance with a metadata value added or replaced. */
  public ServiceInstance with(String name, String value) {
    Map<String, String> more = new TreeMap<>(metadata);
    more.put(name, value);
    return new ServiceInstance(service, id, address, more);
  }
}
