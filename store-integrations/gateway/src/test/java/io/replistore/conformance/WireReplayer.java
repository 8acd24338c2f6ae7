package io.replistore.conformance;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.replistore.api.ReplicatedStore;
import io.replistore.gateway.shaded.etcd.KVGrpc;
import io.replistore.gateway.shaded.etcd.KVGrpc.KVBlockingStub;
import io.replistore.gateway.shaded.etcd.KvPb.CompactionRequest;
import io.replistore.gateway.shaded.etcd.LeaseGrpc;
import io.replistore.gateway.shaded.etcd.LeaseGrpc.LeaseBlockingStub;
import io.replistore.gateway.shaded.etcd.LeasePb.LeaseGrantRequest;
import io.replistore.gateway.shaded.etcd.LeasePb.LeaseGrantResponse;
import io.replistore.gateway.shaded.etcd.LeasePb.LeaseKeepAliveRequest;
import io.replistore.gateway.shaded.etcd.LeasePb.LeaseKeepAliveResponse;
import io.replistore.gateway.shaded.etcd.LeasePb.LeaseLeasesRequest;
import io.replistore.gateway.shaded.etcd.LeasePb.LeaseLeasesResponse;
import io.replistore.gateway.shaded.etcd.LeasePb.LeaseRevokeRequest;
import io.replistore.gateway.shaded.etcd.LeasePb.LeaseStatus;
import io.replistore.gateway.shaded.etcd.LeasePb.LeaseTimeToLiveRequest;
import io.replistore.gateway.shaded.etcd.WatchGrpc;
import io.replistore.gateway.shaded.etcd.WatchPb.WatchResponse;
import io.replistore.gateway.shaded.google.protobuf.ByteString;
import io.replistore.gateway.shaded.grpc.Channel;
import io.replistore.gateway.shaded.grpc.Status;
import io.replistore.gateway.shaded.grpc.StatusRuntimeException;
import io.replistore.gateway.shaded.grpc.stub.StreamObserver;
import io.replistore.gateway.translate.ErrorMapping;
import io.replistore.gateway.translate.EtcdStatus;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/** Sends the requests of a transcript over the wire, and compares responses, codes and texts. */
final class WireReplayer {
  private final KVBlockingStub keyValues;
  private final LeaseBlockingStub leases;
  private final Channel channel;
  private final Transcript transcript;
  private final ReplicatedStore store;
  private final Map<Long, WireWatch> watches = new TreeMap<>();
  private final Map<Long, Set<ByteString>> keysChangedTwice = new HashMap<>();
  private long revision = 1;
  private long compactRevision = -1;

  /** Sends the requests over {@code channel}, which serves the empty {@code store}. */
  WireReplayer(Transcript transcript, Channel channel, ReplicatedStore store) {
    this.transcript = transcript;
    this.store = store;
    this.channel = channel;
    this.keyValues = KVGrpc.newBlockingStub(channel);
    this.leases = LeaseGrpc.newBlockingStub(channel);
  }

  /** Replays all steps; returns the outcome of each. */
  List<WireOutcome> replay() {
    List<WireOutcome> outcomes = new ArrayList<>();
    for (Step step : transcript.steps()) {
      outcomes.add(outcome(step));
      note(step);
    }
    return outcomes;
  }

  private void note(Step step) {
    revision = Math.max(revision, step.result().path("rev").asLong());
    if (step.type().equals("compact") && !step.isRejected()) {
      compactRevision = step.op().path("rev").asLong();
    }
  }

  private WireOutcome outcome(Step step) {
    ObjectNode response;
    try {
      response = response(step.op());
    } catch (StatusRuntimeException e) {
      return ofRejection(step, text(e.getStatus()));
    }
    if (!rejection(step).isEmpty()) {
      throw divergence(step, "expected " + rejection(step) + ", but was " + response);
    }
    return ofResponse(step, response);
  }

  private WireOutcome ofResponse(Step step, ObjectNode response) {
    // Without its marks: unlike a store, the gateway applies a limit before it sorts, as etcd does.
    Step unmarked = new Step(step.line(), step.json().deepCopy().without("quirks"));
    Optional<String> difference = ResponseComparison.difference(unmarked, response, true);
    if (difference.isEmpty()) {
      return WireOutcome.SAME;
    }
    if (withoutOverlaps(step.result()).equals(withoutOverlaps(response))) {
      return WireOutcome.OTHER_TRACE_OF_OVERLAP;
    }
    throw divergence(step, difference.get() + "\nanswer: " + response);
  }

  /** Omits the traces of a key that changed twice in one revision, which a store never does. */
  private JsonNode withoutOverlaps(JsonNode response) {
    JsonNode copy = response.deepCopy();
    for (JsonNode entry : copy.path("kvs")) {
      if (isChangedTwice(entry)) {
        ((ObjectNode) entry).remove(List.of("create", "version"));
      }
    }
    for (JsonNode watcher : copy.path("watchers")) {
      watcher.path("batches").forEach(batch -> remove(batch.path("events"), this::isChangedTwice));
      remove(watcher.path("batches"), batch -> batch.path("events").isEmpty());
    }
    remove(copy.path("watchers"), one -> one.path("batches").isEmpty() && !one.has("canceled"));
    return copy;
  }

  private boolean isChangedTwice(JsonNode entry) {
    return keysChangedTwice
        .getOrDefault(entry.path("mod").asLong(), Set.of())
        .contains(WireRequests.bytes(entry.path("key")));
  }

  private static void remove(JsonNode list, Predicate<JsonNode> unwanted) {
    if (list instanceof ArrayNode elements) {
      elements.removeIf(unwanted);
    }
  }

  private WireOutcome ofRejection(Step step, String actual) {
    String rejection = rejection(step);
    if (!actual.equals(rejection)) {
      if (hasBothErrors(step, rejection, actual)) {
        return WireOutcome.OTHER_FAULT;
      }
      throw divergence(step, "expected " + rejection + ", but was " + actual);
    }
    if (step.hangsOn(EtcdError.OVERLAP_ACCEPTED)) {
      return step.result().path("rev").asLong() > revision
          ? compensate(step)
          : WireOutcome.OVERLAP_REJECTED;
    }
    return step.hangsOn("3.17") ? WireOutcome.SORT_ORDER_REJECTED : WireOutcome.SAME;
  }

  private WireOutcome compensate(Step step) {
    WireStandIn standIn = new WireStandIn(step);
    long made = keyValues.txn(standIn.request()).getHeader().getRevision();
    if (made != step.result().path("rev").asLong()) {
      throw divergence(step, "what stands in for it has led to revision " + made);
    }
    keysChangedTwice.put(made, standIn.keysChangedTwice());
    return WireOutcome.OVERLAP_REJECTED_AND_COMPENSATED;
  }

  private Divergence divergence(Step step, String what) {
    return new Divergence(transcript, transcript.steps().indexOf(step), what);
  }

  /**
   * Whether a transaction has both errors. etcd and the store validate operations in different
   * orders, and each reports the first error that it finds.
   */
  private boolean hasBothErrors(Step step, String rejection, String actual) {
    if (!step.type().equals("txn") || rejection.isEmpty()) {
      return false;
    }
    int opsMax = transcript.limits().txnOpsMax();
    FaultProbe probe = new FaultProbe(new ApiStore(store), revision, compactRevision, opsMax);
    List<String> faults =
        new ArrayList<>(
            probe.faults(step.op()).stream()
                .map(fault -> text(ErrorMapping.status(fault)))
                .toList());
    if (step.hangsOn("3.6")) {
      // A negative revision, which the store's types cannot express.
      faults.add(text(EtcdStatus.COMPACTED.status()));
    }
    return faults.containsAll(List.of(rejection, actual));
  }

  private static String text(Status status) {
    return status.getCode() + " " + status.getDescription();
  }

  /** The expected rejection, even if the recorded version of etcd was more lenient. */
  private static String rejection(Step step) {
    if (step.hangsOn(EtcdError.OVERLAP_ACCEPTED)) {
      return "INVALID_ARGUMENT etcdserver: duplicate key given in txn request";
    }
    if (step.hangsOn("3.17")) {
      return "INVALID_ARGUMENT etcdserver: invalid sort option";
    }
    return step.isRejected()
        ? step.json().path("err").path("code").asText() + " " + step.message()
        : "";
  }

  private ObjectNode response(JsonNode op) {
    return switch (op.path("type").asText()) {
      case "put" -> WireResponses.put(keyValues.put(WireRequests.put(op)));
      case "range" -> WireResponses.range(keyValues.range(WireRequests.range(op)));
      case "delete" -> WireResponses.delete(keyValues.deleteRange(WireRequests.delete(op)));
      case "txn" -> WireResponses.txn(keyValues.txn(WireRequests.txn(op)));
      case "compact" ->
          WireResponses.plain(
              keyValues
                  .compact(
                      CompactionRequest.newBuilder()
                          .setRevision(op.path("rev").asLong())
                          .setPhysical(op.path("physical").asBoolean())
                          .build())
                  .getHeader());
      case "watch", "watchCancel", "sync" -> watch(op);
      default -> lease(op);
    };
  }

  private ObjectNode lease(JsonNode op) {
    long id = op.path("id").asLong();
    return switch (op.path("type").asText()) {
      case "leaseGrant" -> {
        LeaseGrantResponse granted =
            leases.leaseGrant(
                LeaseGrantRequest.newBuilder().setID(id).setTTL(op.path("ttl").asLong()).build());
        yield WireResponses.lease(granted.getHeader(), granted.getID(), granted.getTTL());
      }
      case "leaseRevoke" ->
          WireResponses.plain(
              leases.leaseRevoke(LeaseRevokeRequest.newBuilder().setID(id).build()).getHeader());
      case "leaseKeepAlive" -> {
        LeaseKeepAliveResponse kept = keepAlive(id);
        yield WireResponses.lease(kept.getHeader(), kept.getID(), kept.getTTL());
      }
      case "leaseTimeToLive" ->
          WireResponses.timeToLive(
              leases.leaseTimeToLive(
                  LeaseTimeToLiveRequest.newBuilder()
                      .setID(id)
                      .setKeys(op.path("keys").asBoolean())
                      .build()));
      case "leaseList" -> list();
      default -> throw new IllegalArgumentException("unknown request: " + op);
    };
  }

  private ObjectNode list() {
    LeaseLeasesResponse list = leases.leaseLeases(LeaseLeasesRequest.getDefaultInstance());
    ObjectNode node = WireResponses.plain(list.getHeader());
    ArrayNode ids = node.putArray("leases");
    list.getLeasesList().stream().map(LeaseStatus::getID).sorted().forEach(ids::add);
    return node;
  }

  private LeaseKeepAliveResponse keepAlive(long id) {
    CompletableFuture<LeaseKeepAliveResponse> answer = new CompletableFuture<>();
    StreamObserver<LeaseKeepAliveRequest> stream =
        LeaseGrpc.newStub(channel)
            .leaseKeepAlive(
                new StreamObserver<>() {
                  @Override
                  public void onNext(LeaseKeepAliveResponse response) {
                    answer.complete(response);
                  }

                  @Override
                  public void onError(Throwable failure) {
                    answer.completeExceptionally(failure);
                  }

                  @Override
                  public void onCompleted() {}
                });
    stream.onNext(LeaseKeepAliveRequest.newBuilder().setID(id).build());
    stream.onCompleted();
    return answer.join();
  }

  private ObjectNode watch(JsonNode op) {
    long label = op.path("w").asLong();
    return switch (op.path("type").asText()) {
      case "watch" -> open(label, op);
      case "watchCancel" -> {
        watches.get(label).awaitCovered(revision);
        watches.get(label).cancel();
        yield JsonNodeFactory.instance.objectNode().put("canceled", true);
      }
      default -> sync();
    };
  }

  private ObjectNode open(long label, JsonNode op) {
    WireWatch watch = new WireWatch(WatchGrpc.newStub(channel), WireRequests.watch(op));
    WatchResponse created = watch.created();
    ObjectNode response =
        WireResponses.plain(created.getHeader()).put("created", created.getCreated());
    if (created.getCanceled()) {
      return response
          .put("canceled", true)
          .put("watchId", created.getWatchId())
          .put("reason", created.getCancelReason());
    }
    watches.put(label, watch);
    watch.awaitCovered(revision);
    return response;
  }

  private ObjectNode sync() {
    ObjectNode response = JsonNodeFactory.instance.objectNode().put("rev", revision);
    ArrayNode records = JsonNodeFactory.instance.arrayNode();
    watches.forEach((label, watch) -> {
      watch.awaitCovered(revision);
      watch.read(label).ifPresent(records::add);
    });
    watches.values().removeIf(WireWatch::isOver);
    return records.isEmpty() ? response : response.set("watchers", records);
  }
}
