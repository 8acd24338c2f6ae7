package io.replistore.conformance;

import io.replistore.api.error.CompactedException;
import io.replistore.api.error.DuplicateKeyException;
import io.replistore.api.error.EmptyKeyException;
import io.replistore.api.error.FutureRevisionException;
import io.replistore.api.error.InvalidDurationException;
import io.replistore.api.error.InvalidRangeException;
import io.replistore.api.error.KeyNotFoundException;
import io.replistore.api.error.LeaseExistsException;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.error.LimitExceededException;
import io.replistore.api.error.StoreException;
import java.util.Map;
import java.util.Optional;

/** Maps etcd's errors to exceptions. */
final class EtcdError {
  private static final Map<String, Class<? extends StoreException>> BY_MESSAGE =
      Map.of(
          "etcdserver: key is not provided", EmptyKeyException.class,
          "etcdserver: key not found", KeyNotFoundException.class,
          "etcdserver: requested lease not found", LeaseNotFoundException.class,
          "etcdserver: lease already exists", LeaseExistsException.class,
          "etcdserver: too large lease TTL", InvalidDurationException.class,
          "etcdserver: duplicate key given in txn request", DuplicateKeyException.class,
          "etcdserver: too many operations in txn request", LimitExceededException.class,
          "etcdserver: mvcc: required revision has been compacted", CompactedException.class,
          "etcdserver: mvcc: required revision is a future revision", FutureRevisionException.class,
          "mvcc: watcher range is empty", InvalidRangeException.class);

  /** Marks a transaction with overlapping puts and deletes that only etcd accepts. */
  static final String OVERLAP_ACCEPTED = "5.9";

  private EtcdError() {}

  /** The exception that a store must throw at {@code step}; empty if it must succeed. */
  static Optional<Class<? extends StoreException>> expected(Step step) {
    if (step.isRejected()) {
      return Optional.of(of(step.message()));
    }
    if (step.hangsOn(OVERLAP_ACCEPTED)) {
      return Optional.of(DuplicateKeyException.class);
    }
    return switch (step.type()) {
      case "watch" ->
          Optional.of(step.result().path("reason").asText())
              .filter(reason -> !reason.isEmpty())
              .map(EtcdError::of);
      case "leaseKeepAlive" ->
          step.result().path("ttl").asLong() == 0 ? unknownLease() : Optional.empty();
      case "leaseTimeToLive" ->
          step.result().path("found").asBoolean() ? Optional.empty() : unknownLease();
      default -> Optional.empty();
    };
  }

  private static Optional<Class<? extends StoreException>> unknownLease() {
    return Optional.of(LeaseNotFoundException.class);
  }

  private static Class<? extends StoreException> of(String message) {
    Class<? extends StoreException> type = BY_MESSAGE.get(message);
    if (type == null) {
      throw new IllegalArgumentException("no exception is mapped to: " + message);
    }
    return type;
  }
}
