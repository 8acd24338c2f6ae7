package io.replistore.raft.internal.data.propose;

import io.replistore.api.cluster.MemberId;
import io.replistore.core.internal.common.threads.Tasks;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.common.time.OpenRequests;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.store.command.RequestId;
import io.replistore.raft.internal.common.context.AwaitedWrites;
import io.replistore.raft.internal.common.context.MemberClock;
import io.replistore.raft.internal.common.context.PeerCalls;
import io.replistore.raft.internal.common.context.RaftPort;
import io.replistore.raft.internal.common.context.RttEstimator;
import io.replistore.raft.internal.common.wire.CommitPoint;
import io.replistore.raft.internal.common.wire.MalformedMessageException;
import io.replistore.raft.internal.common.wire.PeerCall;
import io.replistore.raft.internal.common.wire.RpcCodec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Forwards commands to the leader, batching concurrent commands into one message. */
final class ForwardQueue {
  /**
   * If the leader's minimum recent command latency exceeds this duration, the leader is distant or
   * has a slow disk. A few commands are then sent without waiting for earlier commands.
   */
  private static final Duration FAR = Duration.ofMillis(10);

  /** How long the next batch waits for callers that have not been notified yet. */
  static final Duration UNREPORTED_MAX = Duration.ofMillis(10);

  private final PeerCalls calls;
  private final RaftPort port;
  private final AwaitedWrites awaited;
  private final EarlyEnds earlyEnds;
  private final MemberClock timing;
  private final Executor executor;
  private final RttEstimator rtt;
  private final OpenRequests<PendingOutcome> unreported;

  /** One per leader, so that a paused or partitioned former leader holds up nothing. */
  private final Map<MemberId, Batcher<Forwarded>> batchers = new ConcurrentHashMap<>();

  /** Receives a command's outcome, by exactly one call. */
  interface Listener {
    /**
     * Called with the command's result from {@link PeerCalls#call}.
     *
     * @return completes when no caller is waiting for this response any more
     */
    CompletableFuture<?> onResponse(
        RpcCodec.@Nullable Response response, @Nullable Throwable error);

    /** This member has applied the command before the response arrived. */
    void onApplied(Outcome outcome);
  }

  /**
   * A batch that has its outcomes, whose callers may still wait for this member to apply their
   * writes. If applying takes long, for example during a snapshot, the next batch does not wait.
   */
  private final class PendingOutcome implements OpenRequests.Request {
    private final Batcher.InFlightBatch inFlight;
    private final Deadline deadline = timing.deadline(UNREPORTED_MAX);

    PendingOutcome(Batcher.InFlightBatch inFlight) {
      this.inFlight = inFlight;
    }

    void end() {
      unreported.remove(this);
      // Must not run on the apply thread or the clock thread.
      Tasks.executeOrRun(executor, inFlight::end);
    }

    @Override
    public long deadlineNanos() {
      return deadline.nanos();
    }

    @Override
    public void expire() {
      inFlight.expect(0);
      end();
    }
  }

  /**
   * A command for the presumed {@code leader}, whose response is useless after the deadline.
   *
   * @param mayEndEarly whether the caller may get its outcome before the leader has applied the
   *     command
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Forwarded(
      MemberId leader,
      RequestId id,
      boolean mayEndEarly,
      byte[] command,
      Deadline deadline,
      Listener listener)
      implements Batcher.Item<Forwarded> {
    @Override
    public int length() {
      return command.length;
    }
  }

  /**
   * Sends through {@code calls}, on caller threads and on {@code executor}, which may reject tasks.
   */
  ForwardQueue(
      PeerCalls calls,
      RaftPort port,
      AwaitedWrites awaited,
      EarlyEnds earlyEnds,
      MemberClock timing,
      Executor executor) {
    this.port = port;
    this.awaited = awaited;
    this.earlyEnds = earlyEnds;
    this.calls = calls;
    this.timing = timing;
    this.executor = executor;
    this.rtt = new RttEstimator(timing.ticker(), FAR);
    this.unreported = new OpenRequests<>(timing.ticker(), Duration.ZERO);
  }

  /** Sends the command, possibly slightly later in a batch; immediately if {@code alone}. */
  void add(Forwarded one, boolean alone) {
    if (alone) {
      send(List.of(one), () -> {});
    } else {
      batchers.computeIfAbsent(one.leader, leader -> newBatcher()).add(one);
    }
  }

  private Batcher<Forwarded> newBatcher() {
    return new Batcher<>(
        () -> Batcher.PipelineDepth.on(rtt), executor, this::send, timing.ticker()::nanos);
  }

  private void send(List<Forwarded> batch, Batcher.InFlightBatch inFlight) {
    MemberId leader = batch.getFirst().leader;
    long sentAt = timing.ticker().nanos();
    CompletableFuture<RpcCodec.Response> call = call(batch);
    LocalOutcomes local =
        LocalOutcomes.await(
            awaited, earlyEnds, batch, outcomes -> onApplied(batch, outcomes, inFlight));
    var _ =
        call.whenComplete((response, error) -> {
          CommitPoint commit = null;
          if (response instanceof RpcCodec.Response.Done done) {
            rtt.onResponse(leader, sentAt);
            commit = done.commit();
          }
          if (local.onCallEnded()) {
            inFlight.expect(response instanceof RpcCodec.Response.Done ? batch.size() : 0);
            end(inFlight, () -> reported(batch, response, error));
          }
          if (commit != null) {
            port.commit(commit);
          }
        });
  }

  private void onApplied(
      List<Forwarded> batch, List<Outcome> outcomes, Batcher.InFlightBatch inFlight) {
    inFlight.expect(batch.size());
    end(
        inFlight,
        () -> {
          for (int i = 0; i < batch.size(); i++) {
            batch.get(i).listener.onApplied(outcomes.get(i));
          }
          return CompletableFuture.completedFuture(null);
        });
  }

  /**
   * Notifies the callers through {@code notify}, and ends {@code inFlight} when they have their
   * results.
   */
  private void end(Batcher.InFlightBatch inFlight, Supplier<CompletableFuture<?>> notify) {
    if (inFlight.endIfAlone()) {
      var _ = notify.get();
      return;
    }
    PendingOutcome one = new PendingOutcome(inFlight);
    unreported.add(one);
    var _ = notify.get().whenComplete((none, failure) -> one.end());
  }

  /** Each command has its own deadline locally; the leader gets the latest deadline. */
  private CompletableFuture<RpcCodec.Response> call(List<Forwarded> batch) {
    Forwarded first = batch.getFirst();
    PeerCalls.Target leader = PeerCalls.Target.member(first.leader);
    if (batch.size() == 1) {
      return calls.send(leader, PeerCall.PROPOSE, first.command, first.deadline.left());
    }
    Deadline last = batch.stream().map(Forwarded::deadline).max(Deadline.ORDER).orElseThrow();
    byte[] commands = RpcCodec.encodeAll(batch.stream().map(Forwarded::command).toList());
    return calls.send(leader, PeerCall.PROPOSE_ALL, commands, last.left());
  }

  /** Notifies all listeners; completes when no caller is waiting for the response any more. */
  private static CompletableFuture<?> reported(
      List<Forwarded> batch, RpcCodec.@Nullable Response response, @Nullable Throwable error) {
    if (batch.size() == 1) {
      return batch.getFirst().listener.onResponse(response, error);
    }
    if (!(response instanceof RpcCodec.Response.Done done)) {
      // Applies to every command, because the leader validates all commands before proposing the
      // first.
      return all(batch, i -> batch.get(i).listener.onResponse(response, error));
    }
    List<RpcCodec.Response> responses;
    try {
      responses = RpcCodec.decodeResponses(done.payload().bytes(), batch.size());
    } catch (MalformedMessageException e) {
      Throwable unreadable = new PeerCalls.UnreadableResponseException(e);
      return all(batch, i -> batch.get(i).listener.onResponse(null, unreadable));
    }
    return all(batch, i -> batch.get(i).listener.onResponse(responses.get(i), null));
  }

  private static CompletableFuture<?> all(
      List<Forwarded> batch, IntFunction<CompletableFuture<?>> each) {
    return CompletableFuture.allOf(
        IntStream.range(0, batch.size()).mapToObj(each).toArray(CompletableFuture[]::new));
  }
}
