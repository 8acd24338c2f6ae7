package io.replistore.conformance;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.replistore.gateway.shaded.etcd.MvccPb;
import io.replistore.gateway.shaded.etcd.WatchGrpc.WatchStub;
import io.replistore.gateway.shaded.etcd.WatchPb.WatchCancelRequest;
import io.replistore.gateway.shaded.etcd.WatchPb.WatchCreateRequest;
import io.replistore.gateway.shaded.etcd.WatchPb.WatchProgressRequest;
import io.replistore.gateway.shaded.etcd.WatchPb.WatchRequest;
import io.replistore.gateway.shaded.etcd.WatchPb.WatchResponse;
import io.replistore.gateway.shaded.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A watch on its own stream, and the responses that it has received. */
final class WireWatch implements StreamObserver<WatchResponse> {
  private final StreamObserver<WatchRequest> requests;
  private final long start;

  // Guarded by this object.
  private final List<WatchResponse> received = new ArrayList<>();
  private final List<MvccPb.Event> unread = new ArrayList<>();
  private long covered = -1;
  private boolean isCanceled;
  private boolean isCancelRead;

  WireWatch(WatchStub client, WatchCreateRequest request) {
    this.start = request.getStartRevision();
    this.requests = client.watch(this);
    requests.onNext(WatchRequest.newBuilder().setCreateRequest(request).build());
  }

  @Override
  public synchronized void onNext(WatchResponse response) {
    received.add(response);
    unread.addAll(response.getEventsList());
    isCanceled |= response.getCanceled();
    if (!response.getCreated()) {
      covered = Math.max(covered, response.getHeader().getRevision());
    }
  }

  @Override
  public void onError(Throwable failure) {}

  @Override
  public void onCompleted() {}

  /** The response to the create request. */
  WatchResponse created() {
    await()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(1))
        .until(() -> first().isPresent());
    return first().orElseThrow();
  }

  private synchronized Optional<WatchResponse> first() {
    return received.stream().findFirst();
  }

  /** Waits for all events up to {@code revision}, if the watch starts before it. */
  void awaitCovered(long revision) {
    if (start <= revision && !isOver()) {
      requests.onNext(
          WatchRequest.newBuilder()
              .setProgressRequest(WatchProgressRequest.getDefaultInstance())
              .build());
      await()
          .pollDelay(Duration.ZERO)
          .pollInterval(Duration.ofMillis(1))
          .until(() -> isCovered(revision));
    }
  }

  private synchronized boolean isCovered(long revision) {
    return covered >= revision || isCanceled;
  }

  synchronized boolean isOver() {
    return isCanceled;
  }

  void cancel() {
    requests.onNext(
        WatchRequest.newBuilder()
            .setCancelRequest(WatchCancelRequest.newBuilder().setWatchId(created().getWatchId()))
            .build());
    await().pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(1)).until(this::isOver);
  }

  /** The responses since the last call; empty if there are none. */
  synchronized Optional<ObjectNode> read(long label) {
    ObjectNode node = JsonNodeFactory.instance.objectNode().put("w", label);
    if (!unread.isEmpty()) {
      node.set("batches", batches());
      unread.clear();
    }
    if (isCanceled && !isCancelRead) {
      isCancelRead = true;
      long compacted = received.get(received.size() - 1).getCompactRevision();
      ObjectNode canceled = node.putObject("canceled");
      if (compacted == 0) {
        canceled.put("byRequest", true);
      } else {
        canceled.put("compactRevision", compacted);
      }
    }
    return node.size() > 1 ? Optional.of(node) : Optional.empty();
  }

  private ArrayNode batches() {
    Map<Long, ArrayNode> byRevision = new TreeMap<>();
    for (MvccPb.Event event : unread) {
      byRevision
          .computeIfAbsent(
              event.getKv().getModRevision(), r -> JsonNodeFactory.instance.arrayNode())
          .add(WireResponses.event(event));
    }
    ArrayNode batches = JsonNodeFactory.instance.arrayNode();
    byRevision.forEach((rev, events) -> batches.addObject().put("rev", rev).set("events", events));
    return batches;
  }
}
