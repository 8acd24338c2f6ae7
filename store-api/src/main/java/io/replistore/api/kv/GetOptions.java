package io.replistore.api.kv;

import io.replistore.api.Revision;
import io.replistore.api.error.InvalidDurationException;
import java.time.Duration;
import java.util.Optional;

/**
 * Options for a read: its consistency, revision and timeout.
 *
 * <pre>{@code
 * store.kv().get("/config/rate", o -> o.serializable().notOlderThan(written));
 * }</pre>
 *
 * @param consistency whether the read is linearizable or may be stale
 * @param atRevision the revision to read at; empty for the latest
 * @param notOlderThan a revision that this member must have applied before it serves the read
 * @param timeout the request timeout; empty for the store's default
 */
public record GetOptions(
    ReadConsistency consistency,
    Optional<Revision> atRevision,
    Optional<Revision> notOlderThan,
    Optional<Duration> timeout) {

  /**
   * Validates the options.
   *
   * @throws InvalidDurationException if {@code timeout} is not positive, or longer than a day
   */
  public GetOptions {
    Timeouts.check(timeout);
  }

  /** By default, a read is linearizable and sees the latest revision. */
  public static final GetOptions DEFAULT =
      new GetOptions(
          ReadConsistency.LINEARIZABLE, Optional.empty(), Optional.empty(), Optional.empty());

  /** Reads locally; see {@link ReadConsistency#SERIALIZABLE}. */
  public GetOptions serializable() {
    return new GetOptions(ReadConsistency.SERIALIZABLE, atRevision, notOlderThan, timeout);
  }

  /**
   * Reads the store as it was at {@code revision}. {@link Revision#ZERO} has no special meaning:
   * the store was empty then, so nothing is found.
   */
  public GetOptions atRevision(Revision revision) {
    return new GetOptions(consistency, Optional.of(revision), notOlderThan, timeout);
  }

  /**
   * Waits until this member has applied {@code revision}. For read-your-writes consistency, pass
   * the revision of your write: the read then sees it on any member, even if the read is {@link
   * #serializable()}.
   */
  public GetOptions notOlderThan(Revision revision) {
    return new GetOptions(consistency, atRevision, Optional.of(revision), timeout);
  }

  /**
   * Sets the timeout of this request.
   *
   * @throws InvalidDurationException if {@code timeout} is not positive, or longer than a day
   */
  public GetOptions timeout(Duration timeout) {
    return new GetOptions(consistency, atRevision, notOlderThan, Optional.of(timeout));
  }
}
