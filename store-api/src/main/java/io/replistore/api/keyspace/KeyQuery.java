package io.replistore.api.keyspace;

import io.replistore.api.kv.RangeOptions;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Which keys of a key space to read, and how. Keys are compared in their encoded form.
 *
 * <pre>{@code
 * users.stream(q -> q.from("a").before("c").limit(10).reading(o -> o.serializable()));
 * }</pre>
 *
 * @param leadingParts the first parts of a composite key; empty for any
 * @param from the lowest key, inclusive; empty for no bound
 * @param before the highest key, exclusive; empty for no bound
 * @param options the read options; values are always read
 * @param <K> the type of the keys
 */
public record KeyQuery<K>(
    List<?> leadingParts, Optional<K> from, Optional<K> before, RangeOptions options) {
  /** Checks that no component is null. */
  public KeyQuery {
    leadingParts = List.copyOf(leadingParts);
    Objects.requireNonNull(from, "from");
    Objects.requireNonNull(before, "before");
    Objects.requireNonNull(options, "options");
  }

  /** A linearizable read of all keys. */
  public static <K> KeyQuery<K> all() {
    return new KeyQuery<>(List.of(), Optional.empty(), Optional.empty(), RangeOptions.DEFAULT);
  }

  /**
   * Selects the {@linkplain io.replistore.api.codec.Codec#composite composite keys} whose first
   * parts equal {@code parts}: "a" does not match "ab". The bounds apply in addition. If the keys
   * have no parts of these types, the read throws {@link
   * io.replistore.api.error.InvalidArgumentException}.
   */
  public KeyQuery<K> startingWith(Object... parts) {
    return new KeyQuery<>(List.of(parts), from, before, options);
  }

  /** Sets the inclusive lower bound. */
  public KeyQuery<K> from(K key) {
    return new KeyQuery<>(leadingParts, Optional.of(key), before, options);
  }

  /** Sets the exclusive upper bound. */
  public KeyQuery<K> before(K key) {
    return new KeyQuery<>(leadingParts, from, Optional.of(key), options);
  }

  /**
   * Reads at most {@code entries} entries; see {@link RangeOptions#limit(long)}. If the last key of
   * a page in key order cannot be decoded, the page continues to one that can, by up to 100
   * entries, so that {@link KeySpace#entriesAfter} can follow it.
   */
  public KeyQuery<K> limit(long entries) {
    return reading(o -> o.limit(entries));
  }

  /** Changes the read options, such as the order or the revision. */
  public KeyQuery<K> reading(UnaryOperator<RangeOptions> changed) {
    return new KeyQuery<>(leadingParts, from, before, changed.apply(options));
  }
}
