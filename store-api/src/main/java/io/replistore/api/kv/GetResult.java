package io.replistore.api.kv;

import io.replistore.api.Bytes;
import io.replistore.api.Header;
import io.replistore.api.KeyValue;
import io.replistore.api.Result;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The result of reading one key.
 *
 * @param header the response header, whose revision is the store's current revision at the time of
 *     the read
 * @param keyValue the entry, or null if the key does not exist
 */
public record GetResult(Header header, @Nullable KeyValue keyValue) implements Result {
  /** Returns whether the key exists. */
  public boolean exists() {
    return keyValue != null;
  }

  /** Returns the entry, if the key exists. */
  public Optional<KeyValue> find() {
    return Optional.ofNullable(keyValue);
  }

  /** Returns the value, or null if the key does not exist. */
  public @Nullable Bytes value() {
    return keyValue == null ? null : keyValue.value();
  }

  /** Returns the value decoded as UTF-8, or null if the key does not exist. */
  public @Nullable String utf8() {
    return keyValue == null ? null : keyValue.valueUtf8();
  }
}
