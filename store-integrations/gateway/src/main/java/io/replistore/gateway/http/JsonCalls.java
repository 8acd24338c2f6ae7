package io.replistore.gateway.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.replistore.gateway.service.Call;
import io.replistore.gateway.service.CallLimiter;
import io.replistore.gateway.service.Caller;
import io.replistore.gateway.service.flow.PendingResponse;
import io.replistore.gateway.service.flow.ResponseQueue;
import io.replistore.gateway.service.flow.SendBudget;
import io.replistore.gateway.shaded.google.protobuf.InvalidProtocolBufferException;
import io.replistore.gateway.shaded.google.protobuf.Message;
import io.replistore.gateway.shaded.google.protobuf.util.JsonFormat;
import io.replistore.gateway.shaded.grpc.MethodDescriptor;
import io.replistore.gateway.shaded.grpc.MethodDescriptor.PrototypeMarshaller;
import io.replistore.gateway.shaded.grpc.Status;
import io.replistore.gateway.shaded.grpc.StatusRuntimeException;
import io.replistore.gateway.shaded.netty.buffer.ByteBuf;
import io.replistore.gateway.shaded.netty.buffer.Unpooled;
import io.replistore.gateway.shaded.netty.handler.codec.http.FullHttpRequest;
import io.replistore.gateway.shaded.netty.handler.codec.http.HttpMethod;
import io.replistore.gateway.translate.ErrorMapping;
import io.replistore.gateway.translate.Outcomes;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The etcd API as JSON, at etcd's paths. */
public final class JsonCalls {
  private static final String TYPE = "application/json";
  private static final JsonFormat.Parser PARSER = JsonFormat.parser().ignoringUnknownFields();
  private static final JsonFormat.Printer PRINTER =
      JsonFormat.printer().preservingProtoFieldNames().omittingInsignificantWhitespace();

  private final Map<String, String> names = JsonPaths.all();
  private final Map<String, Call<?, ?>> calls;
  private final CallLimiter limiter;
  private final SendBudget budget;
  private final ConcurrencyLimit concurrency;

  /**
   * Serves {@code calls} through {@code limiter}, with responses limited by {@code budget}.
   *
   * @param runningMax the maximum number of concurrent calls
   */
  public JsonCalls(List<Call<?, ?>> calls, CallLimiter limiter, SendBudget budget, int runningMax) {
    this.limiter = limiter;
    this.budget = budget;
    this.concurrency = new ConcurrencyLimit(runningMax);
    this.calls =
        calls.stream()
            .collect(
                Collectors.toMap(call -> call.method().getFullMethodName(), Function.identity()));
  }

  void handle(Exchange exchange, FullHttpRequest request, Caller caller) {
    // Older clients use v3beta.
    String path = exchange.path().replaceFirst("^/v3(alpha|beta)?/", "");
    Call<?, ?> call = calls.get(names.getOrDefault(path, ""));
    String text = request.content().toString(UTF_8);
    String body = text.isBlank() ? "{}" : text;
    if (call != null && !request.method().equals(HttpMethod.POST)) {
      // Browsers follow links unprompted, and pages need no CORS permission for that.
      exchange.fail(Status.UNIMPLEMENTED.withDescription("Method Not Allowed"));
    } else if (call instanceof Call.Single<?, ?> single) {
      concurrency.take(exchange, () -> respond(single, body, exchange, caller));
    } else if (call instanceof Call.Streamed<?, ?> streamed) {
      concurrency.take(exchange, () -> stream(streamed, body, exchange, caller));
    } else {
      exchange.fail(Status.NOT_FOUND.withDescription("Not Found"));
    }
  }

  private <Q extends Message, A extends Message> void respond(
      Call.Single<Q, A> call, String body, Exchange exchange, Caller caller) {
    Q request = parse(call.method(), body);
    CompletableFuture<A> response =
        limiter.respond(WriteLog.around(call), request, caller, failure -> false);
    PendingResponse pending = new PendingResponse(response);
    SendBudget.Share share = budget.share();
    exchange.whenDone(() -> {
      pending.cancel();
      share.release();
    });
    Outcomes.of(
        response,
        (result, failure) -> {
          pending.forget();
          if (response.isCancelled()) {
            return;
          }
          if (failure != null) {
            budget.warnings().onFailure(failure);
            exchange.fail(ErrorMapping.status(failure));
          } else if (share.take(result.getSerializedSize())) {
            exchange.attempt(() -> exchange.respond(200, TYPE, written(result)));
          } else {
            budget.warnings().onBudgetUsedUp();
            exchange.fail(ErrorMapping.unsent(request));
          }
        });
  }

  /** The body holds all requests of the stream; the client reads responses as long as it wants. */
  private <Q extends Message, A extends Message> void stream(
      Call.Streamed<Q, A> call, String body, Exchange exchange, Caller caller) {
    boolean isOne = call.method().getType().clientSendsOneMessage();
    Iterator<String> bodies = isOne ? List.of(body).iterator() : new JsonObjects(body);
    ResponseQueue<A> responses = new ResponseQueue<>(new JsonSink<>(exchange), budget);
    Call.Requests<Q> requests = limiter.open(call, responses, caller);
    exchange.whenWritable(responses::drain);
    exchange.whenDone(() -> {
      responses.close();
      requests.onClosed();
    });
    dispatch(call.method(), bodies, requests, responses, exchange);
  }

  /** Dispatches the remaining requests, each after the previous one was handled. */
  private static <Q extends Message> void dispatch(
      MethodDescriptor<Q, ?> method,
      Iterator<String> bodies,
      Call.Requests<Q> requests,
      ResponseQueue<?> responses,
      Exchange exchange) {
    Runnable further =
        () -> {
          try {
            dispatch(method, bodies, requests, responses, exchange);
          } catch (StatusRuntimeException e) {
            responses.fail(e); // The response may have started.
          }
        };
    Outcomes.of(
        requests.next(parse(method, bodies.next())),
        (done, failure) -> exchange.continueWith(bodies.hasNext() ? further : requests::onLast));
  }

  @SuppressWarnings("unchecked") // The builder is that of the prototype.
  private static <Q extends Message> Q parse(MethodDescriptor<Q, ?> method, String body) {
    PrototypeMarshaller<Q> marshaller = (PrototypeMarshaller<Q>) method.getRequestMarshaller();
    Message.Builder request =
        Objects.requireNonNull(marshaller.getMessagePrototype()).newBuilderForType();
    try {
      PARSER.merge(WrappedBase64.unwrap(body, request.getDescriptorForType()), request);
    } catch (InvalidProtocolBufferException e) {
      throw Status.INVALID_ARGUMENT
          .withDescription("the request is not valid JSON for this call: " + e.getMessage())
          .asRuntimeException();
    }
    return (Q) request.build();
  }

  private static ByteBuf written(Message message) {
    ByteBuf body = Unpooled.directBuffer();
    try {
      PRINTER.appendTo(message, new BufferText(body));
      return body;
    } catch (IOException | Error e) {
      body.release();
      throw new IllegalStateException("cannot write a response", e);
    }
  }

  static String text(Message message) {
    try {
      return PRINTER.print(message);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("only messages of unknown types cannot be printed", e);
    }
  }

  /** Starts with the first response, so that an earlier rejection gets its own HTTP status. */
  private static final class JsonSink<A extends Message> implements ResponseQueue.Sink<A> {
    private final Exchange exchange;
    private boolean hasBegun; // its calls come one at a time

    JsonSink(Exchange exchange) {
      this.exchange = exchange;
    }

    private void begin() {
      if (!hasBegun) {
        hasBegun = true;
        exchange.begin(TYPE);
      }
    }

    @Override
    public boolean isReady() {
      return exchange.isWritable();
    }

    @Override
    public void send(A response) {
      begin();
      exchange.send("{\"result\":" + text(response) + "}\n");
    }

    @Override
    public void end(Status status) {
      if (!status.isOk() && !hasBegun) {
        exchange.failStream(status);
        return;
      }
      begin();
      if (!status.isOk()) {
        exchange.send(ErrorText.ofStream(status) + "\n");
      }
      exchange.end();
    }
  }
}
