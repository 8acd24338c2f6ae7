package io.replistore.conformance;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;

/** Why the public API cannot express a transcript request. */
enum SkipReason {
  /** A put that both sets a value and keeps the old one. */
  VALUE_GIVEN_AND_KEPT,
  /** A put that both sets a lease and keeps the old one. */
  LEASE_GIVEN_AND_KEPT,
  /** An empty operation in a transaction. */
  EMPTY_OPERATION,
  /** A sort order that does not exist. */
  UNKNOWN_ENUM,
  /** A watch or compaction with a negative revision. */
  NEGATIVE_REVISION,
  /**
   * A read at a negative revision in a transaction. etcd rejects it there; elsewhere it means the
   * latest revision.
   */
  NEGATIVE_REVISION_IN_TXN;

  /** The reason to skip {@code step}, if any. */
  static Optional<SkipReason> of(Step step) {
    return of(step.op(), step.isRejected());
  }

  private static Optional<SkipReason> of(JsonNode op, boolean isRejected) {
    return switch (op.path("type").asText()) {
      case "put" -> ofPut(op);
      case "empty" -> Optional.of(EMPTY_OPERATION);
      case "range" -> when(op.path("sortOrder").isNumber(), UNKNOWN_ENUM);
      case "watch" -> when(op.path("start").asLong() < 0, NEGATIVE_REVISION);
      case "compact" -> when(op.path("rev").asLong() < 0, NEGATIVE_REVISION);
      case "txn" -> ofTxn(op, isRejected);
      default -> Optional.empty();
    };
  }

  private static Optional<SkipReason> ofPut(JsonNode op) {
    if (op.path("ignoreValue").asBoolean() && op.has("value")) {
      return Optional.of(VALUE_GIVEN_AND_KEPT);
    }
    return when(op.path("ignoreLease").asBoolean() && op.has("lease"), LEASE_GIVEN_AND_KEPT);
  }

  private static Optional<SkipReason> ofTxn(JsonNode txn, boolean isRejected) {
    for (String branch : new String[] {"success", "failure"}) {
      for (JsonNode op : txn.path(branch)) {
        Optional<SkipReason> reason = of(op, isRejected);
        if (reason.isPresent()) {
          return reason;
        }
        if (isRejected && op.path("rev").asLong() < 0) {
          return Optional.of(NEGATIVE_REVISION_IN_TXN);
        }
      }
    }
    return Optional.empty();
  }

  private static Optional<SkipReason> when(boolean condition, SkipReason reason) {
    return condition ? Optional.of(reason) : Optional.empty();
  }
}
