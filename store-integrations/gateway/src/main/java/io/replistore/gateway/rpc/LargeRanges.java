package io.replistore.gateway.rpc;

import io.replistore.api.error.OverloadedException;
import io.replistore.api.error.ResponseTooLargeException;
import io.replistore.gateway.service.Call;
import io.replistore.gateway.service.CallLimiter;
import io.replistore.gateway.service.Caller;
import io.replistore.gateway.service.GatewayContext;
import io.replistore.gateway.service.flow.ResponseQueue;
import io.replistore.gateway.service.flow.SendBudget;
import io.replistore.gateway.service.kv.RangeStream;
import io.replistore.gateway.shaded.etcd.KvPb.RangeRequest;
import io.replistore.gateway.shaded.etcd.KvPb.RangeStreamResponse;
import io.replistore.gateway.shaded.google.protobuf.Message;
import io.replistore.gateway.shaded.grpc.ServerCall;
import io.replistore.gateway.translate.ErrorMapping;
import io.replistore.gateway.translate.Reads;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * Serves a {@code Range} whose response does not fit in memory by repeating it as a {@link
 * RangeStream}. A shorter page would not do: many clients ignore {@code more}.
 */
public final class LargeRanges implements GrpcServices.RangeFallback {
  private final GatewayContext context;
  private final CallLimiter limiter;
  private final SendBudget budget;
  private final LongConsumer sentBytes;

  /** Reports to {@code sentBytes} what it sends, because gRPC does not see that. */
  public LargeRanges(
      GatewayContext context, CallLimiter limiter, SendBudget budget, LongConsumer sentBytes) {
    this.context = context;
    this.limiter = limiter;
    this.budget = budget;
    this.sentBytes = sentBytes;
  }

  static boolean canServe(Message request) {
    return request instanceof RangeRequest range && Reads.streamRejection(range) == null;
  }

  /** Whether {@code request} may succeed in parts after it has ended with {@code failure}. */
  static boolean canRecover(Message request, Throwable failure) {
    Throwable cause = ErrorMapping.unwrapped(failure);
    return (cause instanceof ResponseTooLargeException || cause instanceof OverloadedException)
        && canServe(request);
  }

  @Override
  public Consumer<RangeRequest> prepare(ServerCall<?, ?> call, Caller caller) {
    GrpcStream stream = GrpcStream.of(call);
    return request -> serve(request, caller, stream);
  }

  private void serve(RangeRequest request, Caller caller, GrpcStream stream) {
    MergingSink sink = new MergingSink(stream, caller.extensions(), sentBytes);
    ResponseQueue<RangeStreamResponse> responses = new ResponseQueue<>(sink, budget);
    sink.onReady(responses::drain);
    try {
      Call.Requests<RangeRequest> range =
          limiter.open(RangeStream.call(context, sink::declare), responses, caller);
      var _ = range.next(request);
      stream
          .call()
          .addListener(
              ended -> {
                responses.close();
                range.onClosed();
              },
              Runnable::run);
    } catch (RuntimeException e) {
      responses.fail(e);
    }
  }
}
