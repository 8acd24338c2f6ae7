package io.replistore.api.config;

import io.replistore.api.Bytes;
import io.replistore.api.codec.Codec;
import io.replistore.api.error.EmptyKeyException;
import io.replistore.api.kv.Compare;

/**
 * Collects the edits that make up one change of a configuration. If a name is edited several times,
 * the last edit wins. This object may only be used during the call of {@link ConfigView#change}
 * that provided it, and by the thread of that call.
 */
public interface ConfigEdit {
  /** The current content of the configuration, without the edits. */
  ConfigValues values();

  /**
   * Sets a value.
   *
   * @throws EmptyKeyException if {@code name} is empty
   */
  ConfigEdit put(String name, Bytes value);

  /** Sets a value to the UTF-8 encoding of {@code value}; see {@link #put(String, Bytes)}. */
  default ConfigEdit put(String name, String value) {
    return put(name, Codec.utf8().encode(value));
  }

  /**
   * Removes a value, so that the reader uses its default.
   *
   * @throws EmptyKeyException if {@code name} is empty
   */
  ConfigEdit delete(String name);

  /**
   * Makes the change only if all {@code guards} hold at that moment, for example the guard of a
   * lock.
   */
  ConfigEdit when(Compare... guards);
}
