package io.replistore.client.internal.route;

import io.replistore.client.internal.transport.CallFailure;
import io.replistore.client.internal.transport.Connection;
import io.replistore.client.internal.transport.Loop;
import io.replistore.gateway.shaded.grpc.Status;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;

/**
 * The calls on one connection: keeps them below the server's stream limit, and lets them finish
 * after the traffic has moved. Only used on the loop.
 */
final class Link {
  /** For the watch stream, the probe and renewals, which must not queue behind a burst. */
  private static final int RESERVED_STREAMS = 3;

  /**
   * A renewal or a probe waits for the calls that were sent before it, so the rest of a burst stays
   * unsent. This many still keep a distant server busy.
   */
  private static final int CALLS_MAX = 1_000;

  private static final Duration DRAIN_INTERVAL = Duration.ofMillis(400);

  /** 50 KB/s. Socket buffers hide the progress of an upload, so it looks like a silent server. */
  private static final long UPLOAD_NANOS_PER_BYTE = 20_000;

  private record Attempt(
      Call<?, ?> call, boolean isRepeatable, long sentNanos, CompletableFuture<?> response) {}

  private final Connection connection;
  private final Loop loop;
  private final Map<Long, Attempt> inFlight = new LinkedHashMap<>();
  private final Queue<Runnable> waiting = new ArrayDeque<>();
  private long nextId;
  private boolean isClosed;

  Link(Connection connection, Loop loop) {
    this.connection = connection;
    this.loop = loop;
  }

  Connection connection() {
    return connection;
  }

  /** Whether any call but a renewal must wait. */
  boolean isFull() {
    return inFlight.size() >= Math.clamp(connection.streamsMax() - RESERVED_STREAMS, 1, CALLS_MAX);
  }

  /** Runs {@code dispatch} when a stream is free, or the traffic has moved. */
  void await(Runnable dispatch) {
    waiting.add(dispatch);
  }

  /** Tracks a call that was just sent. If it is repeatable, a drain may fail {@code response}. */
  void track(Call<?, ?> call, boolean isRepeatable, CompletableFuture<?> response) {
    long id = nextId++;
    inFlight.put(id, new Attempt(call, isRepeatable, loop.nanos(), response));
    var _ =
        response.whenComplete((result, failure) -> {
          inFlight.remove(id);
          while (!waiting.isEmpty() && !isFull()) {
            waiting.remove().run();
          }
        });
  }

  /**
   * Closes the connection after its last call.
   *
   * @param isSuspect whether calls that can be repeated elsewhere should not wait for it
   */
  void drain(boolean isSuspect) {
    List<Runnable> unsent = List.copyOf(waiting);
    waiting.clear();
    loop.schedule(Duration.ZERO, () -> unsent.forEach(Runnable::run));
    closeWhenIdle(isSuspect);
  }

  private void closeWhenIdle(boolean isSuspect) {
    long bytesBefore = connection.receivedBytes();
    loop.schedule(
        DRAIN_INTERVAL,
        () -> {
          abandonCalls(isSuspect && connection.receivedBytes() == bytesBefore);
          if (inFlight.isEmpty()) {
            close();
          } else {
            closeWhenIdle(isSuspect);
          }
        });
  }

  private void abandonCalls(boolean isSilent) {
    Status moved =
        Status.UNAVAILABLE.withDescription("the traffic has moved to another connection");
    for (Attempt attempt : List.copyOf(inFlight.values())) {
      if (attempt.call().kind() == Call.Kind.RENEWAL
          || (isSilent && attempt.isRepeatable() && !mayBeUploading(attempt))) {
        attempt.response().completeExceptionally(new CallFailure(moved, false));
      }
    }
  }

  private boolean mayBeUploading(Attempt attempt) {
    return loop.nanos() - attempt.sentNanos()
        < attempt.call().request().getSerializedSize() * UPLOAD_NANOS_PER_BYTE;
  }

  boolean hasCalls() {
    return !inFlight.isEmpty();
  }

  boolean isClosed() {
    return isClosed;
  }

  /** Fails the calls in flight. */
  void close() {
    isClosed = true;
    connection.close();
  }
}
