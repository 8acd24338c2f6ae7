package io.replistore.gateway.service;

import io.replistore.api.cluster.Subscription;
import io.replistore.gateway.service.flow.CancellableFuture;
import io.replistore.gateway.service.flow.ConnectionResources;
import io.replistore.gateway.service.flow.ResponseQueue;
import io.replistore.gateway.shaded.etcd.ElectionGrpc;
import io.replistore.gateway.shaded.etcd.ElectionPb.CampaignRequest;
import io.replistore.gateway.shaded.etcd.LockGrpc;
import io.replistore.gateway.shaded.etcd.LockPb.LockRequest;
import io.replistore.gateway.shaded.google.protobuf.Message;
import io.replistore.gateway.shaded.grpc.Status;
import io.replistore.gateway.translate.ErrorMapping;
import io.replistore.gateway.translate.EtcdStatus;
import io.replistore.gateway.translate.Outcomes;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Admission control for all calls on all transports: rejects those that exceed a limit or need a
 * missing leader.
 */
public final class CallLimiter implements AutoCloseable {
  /** Services that etcd implements with internal client requests. */
  private static final Set<String> WITHOUT_CODES =
      Set.of(LockGrpc.SERVICE_NAME, ElectionGrpc.SERVICE_NAME);

  // The heap that each takes without its request, rounded up.
  private static final int CALL_BYTES = 2 << 10;
  private static final int STREAM_BYTES = 4 << 10;
  private static final int WAITER_BYTES = 6 << 10;

  private final int callsMax;
  private final LeaderAbsence absence;
  private final CallCounts counts;
  private final Authorizer authorizer;
  private final Consumer<Caller> hints;
  private final AtomicInteger requests = new AtomicInteger();
  private final AtomicInteger streams = new AtomicInteger();
  private final AtomicInteger waiters = new AtomicInteger();
  private final Set<ResponseQueue<?>> open = ConcurrentHashMap.newKeySet();
  private final StopNotice stopNotice = new StopNotice();
  private volatile boolean closed;

  /**
   * Admits streams and lock waiters until it is closed.
   *
   * @param callsMax the limit on concurrent streams, and separately on lock waiters and on other
   *     calls
   * @param absence ends the calls that need a leader
   * @param counts counts the calls
   * @param authorizer rejects unauthorized calls
   * @param hints replies to the probes of clients
   */
  public CallLimiter(
      int callsMax,
      LeaderAbsence absence,
      CallCounts counts,
      Authorizer authorizer,
      Consumer<Caller> hints) {
    this.hints = hints;
    this.callsMax = callsMax;
    this.absence = absence;
    this.counts = counts;
    this.authorizer = authorizer;
  }

  public StopNotice stopNotice() {
    return stopNotice;
  }

  /**
   * Executes a call. Cancel the returned future if the client disconnects.
   *
   * @param isRecovered whether the transport hides a failure from the client, so that it is not
   *     counted
   */
  public <Q extends Message, A extends Message> CompletableFuture<A> respond(
      Call.Single<Q, A> call, Q request, Caller caller, Predicate<Throwable> isRecovered) {
    CallCounts.Running running = counts.begin(call);
    stopNotice.onCall(caller);
    hints.accept(caller);
    boolean hasCodes = !WITHOUT_CODES.contains(call.method().getServiceName());
    CompletableFuture<A> response =
        respondLike(
            request,
            caller,
            admitted -> call.action().respond(request, admitted),
            failure ->
                running.end(
                    failure == null || isRecovered.test(failure)
                        ? Status.OK
                        : ErrorMapping.known(
                            hasCodes ? failure : ErrorMapping.withoutCode(failure))));
    return hasCodes
        ? response
        : CancellableFuture.of(response).mapFailure(ErrorMapping::withoutCode);
  }

  /**
   * Runs {@code action}, which has its own response format, if the client may make {@code request}.
   */
  public <A> CompletableFuture<A> respondLike(
      Message request, Caller caller, Supplier<CompletableFuture<A>> action) {
    return respondLike(request, caller, admitted -> action.get(), failure -> {});
  }

  <A> CompletableFuture<A> respondLike(
      Message request,
      Caller caller,
      Function<Caller, CompletableFuture<A>> action,
      Consumer<@Nullable Throwable> onOver) {
    Subscription place;
    try {
      place = enter(caller, request);
    } catch (RuntimeException e) {
      onOver.accept(e);
      return CompletableFuture.failedFuture(e);
    }
    // Once it has the response, the client may send its next request, which needs the slot.
    return Outcomes.after(
        afterElection(caller, () -> authorizer.pass(request, caller, action)),
        (result, failure) -> {
          place.close();
          onOver.accept(failure);
        });
  }

  /** A rejection during a hand-over would make the client back off and look for another gateway. */
  private <A> CompletableFuture<A> afterElection(
      Caller caller, Supplier<CompletableFuture<A>> call) {
    if (!caller.needsLeader() || !absence.isOn()) {
      return call.get();
    }
    CompletableFuture<Boolean> elected = new CompletableFuture<>();
    CancellableFuture<A> response =
        CancellableFuture.of(elected)
            .then(hasLeader -> hasLeader ? call.get() : CompletableFuture.failedFuture(noLeader()));
    response.cancelWith(elected); // A call that its client has given up must not start later.
    absence.afterElection(() -> elected.complete(!absence.isOn()));
    return response;
  }

  public <Q extends Message, A extends Message> Call.Requests<Q> open(
      Call.Streamed<Q, A> call, ResponseQueue<A> responses, Caller caller) {
    CallCounts.Running running = counts.begin(call);
    Subscription place;
    try {
      place = enterLongLived(caller, streams, STREAM_BYTES);
    } catch (RuntimeException e) {
      running.end(ErrorMapping.known(e));
      throw e;
    }
    Subscription need =
        caller.needsLeader() ? absence.onAbsence(() -> responses.fail(noLeader())) : () -> {};
    Call.Requests<Q> requests = call.opener().open(responses, caller);
    open.add(responses);
    if (closed) { // since it was admitted, so close() may have missed it
      responses.fail(EtcdStatus.STOPPED.exception());
    }
    return new Admitted<>(requests, responses, caller, List.of(place, need), running);
  }

  /**
   * Ends all streams with etcd's shutdown error. Clients then fail over, or reconnect here once a
   * gateway is back; they would treat an aborted stream as final. Short calls that are still
   * arriving are served, because that error would leave the outcome of a write unknown.
   */
  @Override
  public void close() {
    closed = true;
    open.forEach(responses -> responses.fail(EtcdStatus.STOPPED.exception()));
  }

  /** Takes a slot for a unary call; closing the result frees it. */
  private Subscription enter(Caller caller, Message request) {
    // The request, and the store's copy of its keys and values.
    long bytes = 2L * request.getSerializedSize();
    return request instanceof LockRequest || request instanceof CampaignRequest
        ? enterLongLived(caller, waiters, WAITER_BYTES + bytes)
        : enter(caller, requests, () -> reserve(caller.connection(), bytes));
  }

  private static Subscription reserve(ConnectionResources connection, long bytes) {
    Subscription uploaded = connection.uploads().retain(bytes);
    return uploaded != null ? uploaded : connection.requests().reserve(CALL_BYTES + bytes);
  }

  /** One connection gets at most half of the slots, so that a leak does not lock out others. */
  private Subscription enterLongLived(Caller caller, AtomicInteger open, long bytes) {
    if (closed) {
      throw EtcdStatus.STOPPED.exception();
    }
    AtomicInteger own = caller.connection().streams();
    count(own, Math.max(1, callsMax / 2));
    try {
      Subscription place = enter(caller, open, () -> caller.connection().watches().reserve(bytes));
      return () -> {
        place.close();
        own.decrementAndGet();
      };
    } catch (RuntimeException e) {
      own.decrementAndGet();
      throw e;
    }
  }

  private Subscription enter(Caller caller, AtomicInteger open, Supplier<Subscription> reserve) {
    if (caller.needsLeader() && absence.isLasting()) {
      throw noLeader();
    }
    count(open, callsMax);
    try {
      Subscription memory = reserve.get();
      return () -> {
        memory.close();
        open.decrementAndGet();
      };
    } catch (RuntimeException e) {
      open.decrementAndGet();
      throw e;
    }
  }

  private static void count(AtomicInteger open, int max) {
    if (open.incrementAndGet() > max) {
      open.decrementAndGet();
      throw EtcdStatus.TOO_MANY_REQUESTS.exception();
    }
  }

  private static RuntimeException noLeader() {
    return EtcdStatus.NO_LEADER.exception();
  }

  /** Checks each request of a stream, and frees its slot when it closes. */
  private final class Admitted<Q extends Message> implements Call.Requests<Q> {
    private final Call.Requests<Q> requests;
    private final ResponseQueue<?> responses;
    private final Caller caller;
    private final List<Subscription> held;
    private final CallCounts.Running running;
    private final AtomicBoolean isClosed = new AtomicBoolean();

    Admitted(
        Call.Requests<Q> requests,
        ResponseQueue<?> responses,
        Caller caller,
        List<Subscription> held,
        CallCounts.Running running) {
      this.requests = requests;
      this.responses = responses;
      this.caller = caller;
      this.held = held;
      this.running = running;
    }

    @Override
    public CompletableFuture<?> next(Q request) {
      return authorizer
          .passInStream(request, caller, () -> requests.next(request).thenApply(done -> true))
          .exceptionally(failure -> {
            responses.fail(failure);
            return false;
          })
          // A client that sends without reading would fill the heap with responses.
          .thenCompose(done -> responses.whenRead());
    }

    @Override
    public void onLast() {
      requests.onLast();
    }

    @Override
    public void onClosed() {
      if (isClosed.compareAndSet(false, true)) {
        held.forEach(Subscription::close);
        open.remove(responses);
        running.end(responses.ending());
        requests.onClosed();
      }
    }
  }
}
