package io.replistore.conformance;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.error.StoreException;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.kv.RangeResult;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.lease.LeaseStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Sends the requests of one transcript, step by step, and checks the responses. */
final class StepRunner {
  // A TTL below etcd's minimum too: both raise it to the minimum.
  private static final Duration SHORT_TTL = Duration.ofMillis(1);

  private final StoreUnderTest store;
  private final StoreLimits limits;
  private final ReplaySummary summary;
  private final OpenWatchers watchers;
  private final boolean breaksTiesByKey;
  private long revision = 1;
  private long compactRevision = -1;

  StepRunner(
      StoreUnderTest store, StoreLimits limits, ReplaySummary summary, boolean breaksTiesByKey) {
    this.breaksTiesByKey = breaksTiesByKey;
    this.store = store;
    this.limits = limits;
    this.summary = summary;
    this.watchers = new OpenWatchers(store);
  }

  /** Sends the request if the API can express it, and returns any difference in the response. */
  Optional<String> run(Step step) {
    Optional<SkipReason> skip = SkipReason.of(step);
    if (skip.isPresent()) {
      summary.countSkipped(skip.get());
      return Optional.empty();
    }
    summary.countCompared();
    Optional<Class<? extends StoreException>> rejection = EtcdError.expected(step);
    ObjectNode response;
    try {
      response = response(step);
    } catch (StoreException e) {
      return rejection.map(type -> judge(step, type, e)).orElseGet(() -> unexpected(e));
    }
    if (rejection.isPresent()) {
      return Optional.of("expected " + rejection.get().getSimpleName() + ", but was " + response);
    }
    Optional<String> difference = ResponseComparison.difference(step, response, breaksTiesByKey);
    note(step);
    return difference.map(text -> text + "\nanswer: " + response);
  }

  /** A request may have several errors. etcd and the store must each report one of them. */
  private Optional<String> judge(
      Step step, Class<? extends StoreException> recorded, StoreException actual) {
    FaultProbe probe = new FaultProbe(store, revision, compactRevision, limits.txnOpsMax());
    List<StoreException> faults = probe.faults(step.op());
    if (faults.stream().noneMatch(recorded::isInstance)
        || faults.stream().noneMatch(fault -> FaultProbe.isSame(fault, actual))) {
      return Optional.of(
          "expected %s, but was %s; valid errors are %s"
              .formatted(recorded.getSimpleName(), actual, faults));
    }
    if (!recorded.isInstance(actual)) {
      summary.countOtherFault();
    }
    return Optional.empty();
  }

  private static Optional<String> unexpected(StoreException e) {
    return Optional.of("expected a response, but was " + e);
  }

  /** Whether the store deliberately rejected a write that etcd applied. */
  boolean isDiverging(Step step) {
    return step.hangsOn(EtcdError.OVERLAP_ACCEPTED)
        && step.result().path("rev").asLong() > revision;
  }

  private void note(Step step) {
    revision = Math.max(revision, step.result().path("rev").asLong());
    if (step.type().equals("compact")) {
      compactRevision = step.op().path("rev").asLong();
    }
  }

  private ObjectNode response(Step step) {
    JsonNode op = step.op();
    return switch (step.type()) {
      case "put" ->
          ResponseWriter.put(
              store.put(
                  RequestReader.bytes(op.path("key")),
                  RequestReader.value(op),
                  RequestReader.putOptions(op)));
      case "range" -> range(step);
      case "delete" ->
          ResponseWriter.delete(
              store.delete(RequestReader.range(op), RequestReader.deleteOptions(op)));
      case "txn" -> ResponseWriter.txn(store.txn(RequestReader.txn(op)));
      case "compact" -> ResponseWriter.plain(store.compact(Revision.of(op.path("rev").asLong())));
      case "watch", "watchCancel", "sync" -> watch(op);
      default -> lease(op);
    };
  }

  private ObjectNode range(Step step) {
    JsonNode op = step.op();
    RangeOptions options = RequestReader.rangeOptions(op).notOlderThan(Revision.of(revision));
    RangeResult result = store.range(RequestReader.range(op), options);
    boolean limitCutsTies = step.json().path("tiesAtLimit").asBoolean();
    if (breaksTiesByKey && (limitCutsTies || step.hangsOn(ResponseComparison.LIMIT_BEFORE_SORT))) {
      requirePrefix(result, options, op);
    }
    return ResponseWriter.range(result);
  }

  /** A limited result must be a prefix of the unlimited one. */
  private void requirePrefix(RangeResult limited, RangeOptions options, JsonNode op) {
    RangeResult whole = store.range(RequestReader.range(op), options.limit(RangeOptions.UNLIMITED));
    int shown = limited.keyValues().size();
    if (!whole.keyValues().subList(0, shown).equals(limited.keyValues())) {
      throw new AssertionError("not a prefix of " + whole + ": " + limited);
    }
  }

  private ObjectNode lease(JsonNode op) {
    LeaseId id = LeaseId.of(op.path("id").asLong());
    return switch (op.path("type").asText()) {
      case "leaseGrant" -> ResponseWriter.lease(store.grant(id, ttl(op)));
      case "leaseRevoke" -> ResponseWriter.plain(store.revoke(id));
      case "leaseKeepAlive" -> ResponseWriter.lease(store.keepAlive(id));
      case "leaseTimeToLive" -> timeToLive(id, op.path("keys").asBoolean());
      case "leaseList" -> ResponseWriter.leaseList(store.leases());
      default -> throw new IllegalArgumentException("unknown request: " + op);
    };
  }

  private static Duration ttl(JsonNode op) {
    long seconds = op.path("ttl").asLong();
    return seconds > 0 ? Duration.ofSeconds(seconds) : SHORT_TTL;
  }

  private ObjectNode timeToLive(LeaseId id, boolean withKeys) {
    LeaseStatus status = store.timeToLive(id);
    if (status.remaining().isNegative()) {
      throw new AssertionError("negative remaining TTL: " + status);
    }
    return ResponseWriter.leaseStatus(status, withKeys);
  }

  private ObjectNode watch(JsonNode op) {
    long label = op.path("w").asLong();
    ObjectNode response = JsonNodeFactory.instance.objectNode();
    switch (op.path("type").asText()) {
      case "watch" -> {
        watchers.open(
            label, RequestReader.watchRange(op), RequestReader.watchOptions(op), revision);
        return response.put("rev", revision).put("created", true);
      }
      case "watchCancel" -> {
        watchers.cancel(label, revision);
        return response.put("canceled", true);
      }
      default -> {
        ArrayNode records = watchers.read(revision);
        response.put("rev", revision);
        return records.isEmpty() ? response : response.set("watchers", records);
      }
    }
  }

  /** Closes the store, and checks the last signals of the watchers that are still open. */
  void close() {
    store.close();
    watchers.awaitClosed();
  }
}
