package io.replistore.core.internal.recipes.registry;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.codec.Codec;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.Log;
import io.replistore.api.internal.MessageText;
import io.replistore.api.registry.ServiceInstance;
import io.replistore.core.internal.common.log.Slf4jLog;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Encodes the value of an instance: a version, its address, and its metadata in the order of the
 * names. The format is documented in {@link io.replistore.api.registry.ServiceRegistry}.
 */
record InstanceCodec(InstanceKeys keys) {
  private static final Log log = Slf4jLog.of(InstanceCodec.class);
  private static final byte VERSION = 1;

  static Bytes encode(ServiceInstance instance) {
    Map<Bytes, Bytes> metadata = new TreeMap<>();
    instance.metadata().forEach((name, value) -> metadata.put(encoded(name), encoded(value)));
    Bytes address = encoded(instance.address());
    int length = 1 + Short.BYTES + address.length() + Short.BYTES;
    for (Map.Entry<Bytes, Bytes> entry : metadata.entrySet()) {
      length += 2 * Short.BYTES + entry.getKey().length() + entry.getValue().length();
    }
    ByteBuffer buffer = ByteBuffer.allocate(length).put(VERSION);
    put(buffer, address);
    buffer.putShort((short) metadata.size());
    metadata.forEach((name, value) -> {
      put(buffer, name);
      put(buffer, value);
    });
    return Bytes.copyOf(buffer.flip());
  }

  private static Bytes encoded(String text) {
    return Codec.utf8().encode(text);
  }

  private static void put(ByteBuffer buffer, Bytes text) {
    buffer.putShort((short) text.length()).put(text.asReadOnlyBuffer());
  }

  /** The instance in {@code entry}; throws if it is not valid. */
  ServiceInstance decode(KeyValue entry) {
    return decode(entry.key(), entry.value());
  }

  ServiceInstance decode(Bytes key, Bytes value) {
    ByteBuffer buffer = value.asReadOnlyBuffer();
    try {
      require(buffer.get() == VERSION, value, "must have format version 1");
      String address = text(buffer);
      Map<String, String> metadata = new LinkedHashMap<>();
      for (int left = Short.toUnsignedInt(buffer.getShort()); left > 0; left--) {
        metadata.put(text(buffer), text(buffer));
      }
      ServiceInstance instance =
          new ServiceInstance(keys.service(key), keys.id(key), address, metadata);
      require(encode(instance).equals(value), value, "must be in canonical form");
      return instance;
    } catch (BufferUnderflowException e) {
      throw new InvalidArgumentException("value", value.toString(), "must not be truncated");
    }
  }

  private static void require(boolean holds, Bytes value, String requirement) {
    if (!holds) {
      throw new InvalidArgumentException("value", value.toString(), requirement);
    }
  }

  private static String text(ByteBuffer buffer) {
    byte[] bytes = new byte[Short.toUnsignedInt(buffer.getShort())];
    buffer.get(bytes);
    return Codec.utf8().decode(Bytes.of(bytes));
  }

  /** The instance in {@code entry}; if it is not valid, logs a warning and returns empty. */
  Optional<ServiceInstance> decodeOrWarn(KeyValue entry) {
    try {
      return Optional.of(decode(entry));
    } catch (RuntimeException e) {
      log.warn(
          "cannot decode a service instance key={} reason={}",
          MessageText.quoted(entry.key().utf8()),
          MessageText.line(StoreException.describe(e)));
      return Optional.empty();
    }
  }

  /**
   * The service of the instance under {@code key}; if the key is not valid, logs a warning and
   * returns empty.
   */
  Optional<String> serviceOrWarn(Bytes key) {
    try {
      return Optional.of(keys.service(key));
    } catch (RuntimeException e) {
      log.warn(
          "cannot decode a service instance key={} reason={}",
          MessageText.quoted(key.utf8()),
          MessageText.line(StoreException.describe(e)));
      return Optional.empty();
    }
  }
}
