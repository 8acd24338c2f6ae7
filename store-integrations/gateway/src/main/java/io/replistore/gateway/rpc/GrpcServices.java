package io.replistore.gateway.rpc;

import io.replistore.api.internal.ExtensionNames;
import io.replistore.gateway.service.Call;
import io.replistore.gateway.service.CallLimiter;
import io.replistore.gateway.service.Caller;
import io.replistore.gateway.service.ExactlyOnce;
import io.replistore.gateway.service.flow.PendingResponse;
import io.replistore.gateway.service.flow.ResponseQueue;
import io.replistore.gateway.service.flow.SendBudget;
import io.replistore.gateway.shaded.etcd.KvPb.RangeRequest;
import io.replistore.gateway.shaded.google.protobuf.Message;
import io.replistore.gateway.shaded.grpc.Metadata;
import io.replistore.gateway.shaded.grpc.ServerCall;
import io.replistore.gateway.shaded.grpc.ServerCallHandler;
import io.replistore.gateway.shaded.grpc.ServerServiceDefinition;
import io.replistore.gateway.shaded.grpc.StatusRuntimeException;
import io.replistore.gateway.shaded.grpc.stub.ServerCallStreamObserver;
import io.replistore.gateway.shaded.grpc.stub.ServerCalls;
import io.replistore.gateway.shaded.grpc.stub.StreamObserver;
import io.replistore.gateway.translate.ErrorMapping;
import io.replistore.gateway.translate.LimitReply;
import io.replistore.gateway.translate.Outcomes;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Exposes the calls as gRPC services. */
public final class GrpcServices {
  private static final Metadata.Key<String> SERVER =
      Metadata.Key.of("x-server", Metadata.ASCII_STRING_MARSHALLER);

  private final CallLimiter limiter;
  private final GrpcCallers callers;
  private final SendBudget budget;
  private final RangeFallback largeRanges;

  /** How the transport responds to a range that does not fit in memory. */
  public interface RangeFallback {
    /** Called as {@code call} starts. The result takes the call over, before anything was sent. */
    Consumer<RangeRequest> prepare(ServerCall<?, ?> call, Caller caller);
  }

  /** Services whose calls pass {@code limiter}. */
  public GrpcServices(
      CallLimiter limiter, GrpcCallers callers, SendBudget budget, RangeFallback largeRanges) {
    this.limiter = limiter;
    this.callers = callers;
    this.budget = budget;
    this.largeRanges = largeRanges;
  }

  /** One definition for each service that {@code calls} belong to. */
  public List<ServerServiceDefinition> of(List<Call<?, ?>> calls) {
    Map<String, ServerServiceDefinition.Builder> services = new LinkedHashMap<>();
    for (Call<?, ?> call : calls) {
      String name = Objects.requireNonNull(call.method().getServiceName());
      add(services.computeIfAbsent(name, ServerServiceDefinition::builder), call);
    }
    return services.values().stream().map(ServerServiceDefinition.Builder::build).toList();
  }

  private <Q extends Message, A extends Message> void add(
      ServerServiceDefinition.Builder service, Call<Q, A> call) {
    switch (call) {
      case Call.Single<Q, A> write when ExactlyOnce.supports(call) -> {
        service.addMethod(RequestParser.in(call.method()), single(ExactlyOnce.withTickets(write)));
        service.addMethod(
            RequestParser.in(ExactlyOnce.alias(call.method())),
            single(ExactlyOnce.identified(write)));
      }
      case Call.Single<Q, A> single ->
          service.addMethod(RequestParser.in(call.method()), single(single));
      case Call.Streamed<Q, A> streamed ->
          service.addMethod(RequestParser.in(call.method()), streamed(streamed));
    }
  }

  private <Q extends Message, A extends Message> ServerCallHandler<Supplier<Q>, A> single(
      Call.Single<Q, A> call) {
    return (transport, headers) -> {
      Caller caller = callers.of(transport, headers);
      Consumer<RangeRequest> fallback = largeRanges.prepare(transport, caller);
      ServerCallHandler<Supplier<Q>, A> handler =
          ServerCalls.asyncUnaryCall((request, client) ->
              respond(call, request, caller, fallback, (ServerCallStreamObserver<A>) client));
      return handler.startCall(new ExtendedCall<>(transport, caller.extensions()), headers);
    };
  }

  private <Q extends Message, A extends Message> void respond(
      Call.Single<Q, A> call,
      Supplier<Q> parsed,
      Caller caller,
      Consumer<RangeRequest> fallback,
      ServerCallStreamObserver<A> client) {
    Q request;
    try {
      request = parsed.get();
    } catch (StatusRuntimeException e) {
      client.onError(e);
      return;
    }
    CompletableFuture<A> response =
        limiter.respond(call, request, caller, failure -> LargeRanges.canRecover(request, failure));
    PendingResponse pending = new PendingResponse(response);
    SendBudget.Share share = budget.share();
    client.setOnCancelHandler(() -> {
      pending.cancel();
      share.release();
    });
    client.setOnCloseHandler(share::release);
    Outcomes.of(
        response,
        (result, failure) -> {
          pending.forget();
          if (failure == null && share.take(result.getSerializedSize())) {
            client.onNext(result);
            client.onCompleted();
          } else if (failure == null
              ? LargeRanges.canServe(request)
              : LargeRanges.canRecover(request, failure)) {
            fallback.accept((RangeRequest) request);
          } else if (failure != null) {
            budget.warnings().onFailure(failure);
            LimitReply.of(failure)
                .ifPresent(limit -> caller.extensions().reply(ExtensionNames.LIMIT, limit));
            client.onError(ErrorMapping.status(failure).asRuntimeException(identity()));
          } else {
            budget.warnings().onBudgetUsedUp();
            client.onError(ErrorMapping.unsent(request).asRuntimeException());
          }
        });
  }

  /**
   * Identifies this server to clients. Here a write that fails with NOSPACE was never applied,
   * whereas etcd may have applied it.
   */
  private static Metadata identity() {
    Metadata trailers = new Metadata();
    trailers.put(SERVER, "replistore");
    return trailers;
  }

  private <Q extends Message, A extends Message> ServerCallHandler<Supplier<Q>, A> streamed(
      Call.Streamed<Q, A> call) {
    return (transport, headers) -> {
      Caller caller = callers.of(transport, headers);
      ServerCallHandler<Supplier<Q>, A> handler =
          ServerCalls.asyncBidiStreamingCall(
              client -> open(call, caller, (ServerCallStreamObserver<A>) client));
      return handler.startCall(transport, headers);
    };
  }

  private <Q extends Message, A extends Message> StreamObserver<Supplier<Q>> open(
      Call.Streamed<Q, A> call, Caller caller, ServerCallStreamObserver<A> client) {
    ResponseQueue<A> responses = new ResponseQueue<>(new ClientSink<>(client), budget);
    client.disableAutoRequest();
    client.setOnReadyHandler(responses::drain);
    try {
      Call.Requests<Q> requests = limiter.open(call, responses, caller);
      return new ClientRequests<>(requests, responses, client);
    } catch (RuntimeException e) {
      client.onError(ErrorMapping.status(e).asRuntimeException());
      return new Ignored<>();
    }
  }

  /** Ignores what a client sends on a rejected stream. */
  private static final class Ignored<Q> implements StreamObserver<Q> {
    @Override
    public void onNext(Q request) {}

    @Override
    public void onError(Throwable failure) {}

    @Override
    public void onCompleted() {}
  }
}
