package io.replistore.api.kv;

import io.replistore.api.error.InvalidDurationException;
import java.time.Duration;
import java.util.Optional;

/**
 * Options for committing a transaction.
 *
 * <pre>{@code
 * store.async().txn(request, o -> o.timeout(Duration.ofSeconds(1)));
 * }</pre>
 *
 * @param consistency whether a read-only transaction may return stale data; a transaction that has
 *     a put or a delete is always linearizable
 * @param timeout the request timeout; empty for the store's default
 */
public record TxnOptions(ReadConsistency consistency, Optional<Duration> timeout) {
  /**
   * Validates the options.
   *
   * @throws InvalidDurationException if {@code timeout} is not positive, or longer than a day
   */
  public TxnOptions {
    Timeouts.check(timeout);
  }

  /** By default, a transaction is linearizable and uses the store's request timeout. */
  public static final TxnOptions DEFAULT =
      new TxnOptions(ReadConsistency.LINEARIZABLE, Optional.empty());

  /**
   * Allows a read-only transaction to be served from the local data of this member; see {@link
   * ReadConsistency#SERIALIZABLE}.
   */
  public TxnOptions serializable() {
    return new TxnOptions(ReadConsistency.SERIALIZABLE, timeout);
  }

  /**
   * Sets the timeout of this request.
   *
   * @throws InvalidDurationException if {@code timeout} is not positive, or longer than a day
   */
  public TxnOptions timeout(Duration timeout) {
    return new TxnOptions(consistency, Optional.of(timeout));
  }
}
