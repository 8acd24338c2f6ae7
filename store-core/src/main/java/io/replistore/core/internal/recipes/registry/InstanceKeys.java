package io.replistore.core.internal.recipes.registry;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.codec.Codec;
import io.replistore.api.error.InvalidArgumentException;
import java.util.Objects;

/**
 * The key layout of instances: {@code DIRECTORY SERVICE/ID}. Slashes and percent signs in the names
 * are escaped, so one service's directory is never a prefix of another's.
 *
 * @param directory the common prefix; its last byte is a slash
 */
record InstanceKeys(Bytes directory) {
  KeyRange all() {
    return KeyRange.prefix(directory);
  }

  /**
   * The keys of a service.
   *
   * @throws InvalidArgumentException if {@code service} is empty
   */
  KeyRange of(String service) {
    if (service.isEmpty()) {
      throw new InvalidArgumentException("service", service, "must not be empty");
    }
    return KeyRange.prefix(of(service, ""));
  }

  /** The keys of the services that follow that of the valid {@code key}. */
  KeyRange afterServiceOf(Bytes key) {
    String text = text(key);
    // The character "0" follows the slash.
    return KeyRange.closedOpen(
        directory.concat(Bytes.utf8(text.substring(0, text.indexOf('/')) + "0")),
        Objects.requireNonNull(all().endExclusive()));
  }

  Bytes of(String service, String id) {
    return directory.concat(Codec.utf8().encode(escaped(service) + "/" + escaped(id)));
  }

  private static String escaped(String name) {
    return name.replace("%", "%25").replace("/", "%2F");
  }

  private static String unescaped(String name) {
    return name.replace("%2F", "/").replace("%25", "%");
  }

  String service(Bytes key) {
    String text = text(key);
    return unescaped(text.substring(0, text.indexOf('/')));
  }

  String id(Bytes key) {
    String text = text(key);
    return unescaped(text.substring(text.indexOf('/') + 1));
  }

  private String text(Bytes key) {
    String text = Codec.utf8().decode(key.slice(directory.length(), key.length()));
    if (text.indexOf('/') < 1 || text.indexOf('/') != text.lastIndexOf('/')) {
      throw new InvalidArgumentException("key", key.toString(), "must have a service and an id");
    }
    return text;
  }
}
