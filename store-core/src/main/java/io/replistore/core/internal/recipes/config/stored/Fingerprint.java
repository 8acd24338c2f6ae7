package io.replistore.core.internal.recipes.config.stored;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.Bytes;
import java.math.BigInteger;
import java.util.Map;
import java.util.Optional;

/**
 * Identifies the values of a configuration. It is a sum over them, so updating it costs only as
 * much as the change.
 *
 * @param bytes the size of a {@link ConfigDiff} that has all values
 */
public record Fingerprint(BigInteger sum, long bytes) {
  static final Fingerprint EMPTY = new Fingerprint(BigInteger.ZERO, 0);

  public static Fingerprint of(ConfigContent content) {
    return EMPTY.after(ConfigDiff.between(ConfigContent.EMPTY, content));
  }

  public Fingerprint after(ConfigDiff diff) {
    Fingerprint result = this;
    for (ConfigDiff.Edit edit : diff.edits()) {
      result = result.plus(-1, edit.name(), edit.before()).plus(1, edit.name(), edit.after());
    }
    return result;
  }

  private Fingerprint plus(long sign, Bytes name, Optional<Bytes> value) {
    if (value.isEmpty()) {
      return this;
    }
    Bytes hex = KeptVersion.digest(ConfigContent.EMPTY.with(Map.of(name, value)));
    return new Fingerprint(
        sum.add(new BigInteger(hex.utf8(), 16).multiply(BigInteger.valueOf(sign))),
        bytes + sign * (ConfigDiff.BYTES_PER_EDIT + name.length() + value.get().length()));
  }

  public Bytes digest() {
    return Bytes.of(sum.toByteArray());
  }

  /** Derives the fingerprint of each state from that of the previous one. */
  public static final class Cache {
    @GuardedBy("this")
    private StoredValues state = StoredValues.NONE;

    @GuardedBy("this")
    private Fingerprint fingerprint = EMPTY;

    public synchronized Fingerprint get(StoredValues next) {
      fingerprint = fingerprint.after(ConfigDiff.between(state, next));
      state = next;
      return fingerprint;
    }
  }
}
