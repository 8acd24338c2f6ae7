package io.replistore.gateway.service;

import io.replistore.api.cluster.Subscription;
import io.replistore.gateway.shaded.etcd.ElectionGrpc;
import io.replistore.gateway.shaded.etcd.LockGrpc;
import io.replistore.gateway.shaded.google.protobuf.Message;
import io.replistore.gateway.shaded.grpc.Status;
import io.replistore.gateway.translate.Failures;
import io.replistore.gateway.translate.Outcomes;
import io.replistore.gateway.translate.Refusal;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** All calls pass here, whatever carries them: refuses what there is no room or no leader for. */
public final class Gate implements AutoCloseable {
  /** Services that make requests of their own in etcd. */
  private static final Set<String> WITHOUT_CODES =
      Set.of(LockGrpc.SERVICE_NAME, ElectionGrpc.SERVICE_NAME);

  private final int callsMax;
  private final LeaderAbsence absence;
  private final CallCounts counts;
  private final Admission admission;
  private final AtomicInteger requests = new AtomicInteger();
  private final AtomicInteger streams = new AtomicInteger();
  private final Set<Answers<?>> open = ConcurrentHashMap.newKeySet();
  private volatile boolean closed;

  /**
   * Makes a gate.
   *
   * @param callsMax how many streams may be open at a time, and how many other calls
   * @param absence ends the calls that need a leader
   * @param counts counts what passes
   * @param admission refuses what the client may not do
   */
  public Gate(int callsMax, LeaderAbsence absence, CallCounts counts, Admission admission) {
    this.callsMax = callsMax;
    this.absence = absence;
    this.counts = counts;
    this.admission = admission;
  }

  /** Carries out a call. If the client goes away, cancel the future that this returns. */
  public <Q extends Message, A extends Message> CompletableFuture<A> answer(
      Call.Single<Q, A> call, Q request, Caller caller) {
    CallCounts.Running running = counts.begin(call);
    boolean hasCodes = !WITHOUT_CODES.contains(call.method().getServiceName());
    CompletableFuture<A> answer =
        answerLike(
            request,
            caller,
            admitted -> call.action().answer(request, admitted),
            failure ->
                running.end(
                    failure == null
                        ? Status.OK
                        : Failures.known(hasCodes ? failure : Failures.withoutCode(failure))));
    return hasCodes ? answer : Steps.of(answer).mapFailure(Failures::withoutCode);
  }

  /** Does {@code action}, which answers in its own way, for who may make {@code request}. */
  public <A> CompletableFuture<A> answerLike(
      Message request, Caller caller, Supplier<CompletableFuture<A>> action) {
    return answerLike(request, caller, admitted -> action.get(), failure -> {});
  }

  private <A> CompletableFuture<A> answerLike(
      Message request,
      Caller caller,
      Function<Caller, CompletableFuture<A>> action,
      Consumer<@Nullable Throwable> onOver) {
    try {
      enter(caller, requests);
    } catch (RuntimeException e) {
      onOver.accept(e);
      return CompletableFuture.failedFuture(e);
    }
    // Whoever has the answer may send the next request, which needs the place.
    return Outcomes.after(
        admission.pass(request, caller, action),
        (result, failure) -> {
          requests.decrementAndGet();
          onOver.accept(failure);
        });
  }

  /** Counts a call that whatever carries it has no room for; returns what to tell the client. */
  public RuntimeException refuse(Call<?, ?> call, Refusal reason) {
    RuntimeException refusal = reason.exception();
    counts.begin(call).end(Failures.known(refusal));
    return refusal;
  }

  /** Begins a stream. */
  public <Q extends Message, A extends Message> Call.Requests<Q> open(
      Call.Streamed<Q, A> call, Answers<A> answers, Caller caller) {
    CallCounts.Running running = counts.begin(call);
    try {
      enter(caller, streams);
    } catch (RuntimeException e) {
      running.end(Failures.known(e));
      throw e;
    }
    Subscription need =
        caller.needsLeader() ? absence.onAbsence(() -> answers.fail(noLeader())) : () -> {};
    Call.Requests<Q> requests = call.opener().open(answers, caller);
    open.add(answers);
    return new Counted<>(new Admitted<>(requests, answers, caller), answers, need, running);
  }

  /**
   * Ends all streams with what etcd says when it stops. Clients then go on at another member, or
   * here when there is a gateway again; a stream that was merely cut off would be the end for them.
   * Those who still wait for their turn hear the same.
   */
  @Override
  public void close() {
    closed = true;
    open.forEach(answers -> answers.fail(Refusal.STOPPED.exception()));
  }

  private void enter(Caller caller, AtomicInteger open) {
    if (closed) {
      throw Refusal.STOPPED.exception();
    }
    if (caller.needsLeader() && caller.store().cluster().leader().isEmpty()) {
      throw noLeader();
    }
    if (open.incrementAndGet() > callsMax) {
      open.decrementAndGet();
      throw Refusal.TOO_MANY_REQUESTS.exception();
    }
  }

  /** Checks each request of a stream. */
  private final class Admitted<Q extends Message> implements Call.Requests<Q> {
    private final Call.Requests<Q> requests;
    private final Answers<?> answers;
    private final Caller caller;

    Admitted(Call.Requests<Q> requests, Answers<?> answers, Caller caller) {
      this.requests = requests;
      this.answers = answers;
      this.caller = caller;
    }

    @Override
    public CompletableFuture<?> next(Q request) {
      return admission
          .passInStream(request, caller, () -> requests.next(request).thenApply(done -> true))
          .exceptionally(
              failure -> {
                answers.fail(failure);
                return false;
              });
    }

    @Override
    public void onLast() {
      requests.onLast();
    }

    @Override
    public void onClosed() {
      requests.onClosed();
    }
  }

  private static RuntimeException noLeader() {
    return Refusal.NO_LEADER.exception();
  }

  private final class Counted<Q> implements Call.Requests<Q> {
    private final Call.Requests<Q> requests;
    private final Answers<?> answers;
    private final Subscription need;
    private final CallCounts.Running running;
    private final AtomicBoolean isClosed = new AtomicBoolean();

    Counted(
        Call.Requests<Q> requests,
        Answers<?> answers,
        Subscription need,
        CallCounts.Running running) {
      this.requests = requests;
      this.answers = answers;
      this.need = need;
      this.running = running;
    }

    @Override
    public CompletableFuture<?> next(Q request) {
      return requests.next(request);
    }

    @Override
    public void onLast() {
      requests.onLast();
    }

    @Override
    public void onClosed() {
      if (isClosed.compareAndSet(false, true)) {
        streams.decrementAndGet();
        open.remove(answers);
        running.end(answers.ending());
        need.close();
        requests.onClosed();
      }
    }
  }
}
