package io.replistore.api.keyspace;

import io.replistore.api.kv.RangeOptions;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Which keys of a key space to read, and how. Keys are compared in their encoded form.
 *
 * <pre>{@code
 * users.stream(q -> q.from("a").before("c").reading(o -> o.limit(10).serializable()));
 * }</pre>
 *
 * @param from the lowest key, inclusive; empty for no bound
 * @param before the highest key, exclusive; empty for no bound
 * @param options the read options; values are always read
 * @param <K> the type of the keys
 */
public record KeyQuery<K>(Optional<K> from, Optional<K> before, RangeOptions options) {
  /** Checks that no component is null. */
  public KeyQuery {
    Objects.requireNonNull(from, "from");
    Objects.requireNonNull(before, "before");
    Objects.requireNonNull(options, "options");
  }

  /** A linearizable read of all keys. */
  public static <K> KeyQuery<K> all() {
    return new KeyQuery<>(Optional.empty(), Optional.empty(), RangeOptions.DEFAULT);
  }

  /** Sets the inclusive lower bound. */
  public KeyQuery<K> from(K key) {
    return new KeyQuery<>(Optional.of(key), before, options);
  }

  /** Sets the exclusive upper bound. */
  public KeyQuery<K> before(K key) {
    return new KeyQuery<>(from, Optional.of(key), options);
  }

  /** Changes the read options, such as the limit or the revision. */
  public KeyQuery<K> reading(UnaryOperator<RangeOptions> changed) {
    return new KeyQuery<>(from, before, changed.apply(options));
  }
}
