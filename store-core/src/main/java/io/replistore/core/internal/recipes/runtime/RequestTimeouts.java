package io.replistore.core.internal.recipes.runtime;

import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.Optional;

/** Supplies the timeouts for the requests of a call. */
@FunctionalInterface
public interface RequestTimeouts {
  /** The store's default timeout. */
  RequestTimeouts DEFAULT = Optional::empty;

  /** The timeout of a request that is made now; empty for the store's default. */
  Optional<Duration> next();

  /**
   * Timeouts for requests that share one {@code timeout}, which starts now. As with {@link #until},
   * a late request still gets a short time if there is a leader.
   */
  static RequestTimeouts sharing(Duration timeout, Ticker ticker, RecipeStore store) {
    RequestTimeouts left = until(Deadline.after(timeout, ticker), store);
    return () -> left.next().map(time -> time.compareTo(timeout) < 0 ? time : timeout);
  }

  /** Timeouts that end at {@code deadline}. */
  static RequestTimeouts until(Deadline deadline, RecipeStore store) {
    return () -> Optional.of(BlockingWaits.requestTimeout(deadline, store));
  }
}
