package io.replistore.core.recipes.request;

import io.replistore.api.ReplicatedStore;
import io.replistore.core.time.Deadline;
import java.time.Duration;
import java.util.Optional;

/** Supplies the timeouts for the requests of a call. */
@FunctionalInterface
public interface RequestTimeouts {
  /** The store's default timeout. */
  RequestTimeouts DEFAULT = Optional::empty;

  /** The timeout of a request that is made now; empty for the store's default. */
  Optional<Duration> next();

  /** Timeouts that end at {@code deadline}. */
  static RequestTimeouts until(Deadline deadline, ReplicatedStore store) {
    return () -> Optional.of(BlockingWaits.requestTimeout(deadline, store));
  }
}
