package io.replistore.client.internal.transport;

import io.replistore.gateway.shaded.grpc.CallOptions;
import io.replistore.gateway.shaded.grpc.ClientCall;
import io.replistore.gateway.shaded.grpc.ConnectivityState;
import io.replistore.gateway.shaded.grpc.ManagedChannel;
import io.replistore.gateway.shaded.grpc.Metadata;
import io.replistore.gateway.shaded.grpc.MethodDescriptor;
import io.replistore.gateway.shaded.grpc.Status;
import io.replistore.gateway.shaded.grpc.netty.NettyChannelBuilder;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** A gRPC channel that is used for one connection only, and never reconnects by itself. */
final class GrpcConnection implements Connection {
  private static final Metadata.Key<String> NEEDS_LEADER = key("hasleader");
  private static final Metadata.Key<String> TOKEN = key("token");
  private static final Metadata.Key<String> SERVER = key("x-server");

  /**
   * The server chooses the size of a batch of events, and one too large would block all watchers.
   */
  private static final int STREAM_MESSAGE_BYTES_MAX = Integer.MAX_VALUE;

  private final ConnectionMeter meter = new ConnectionMeter();
  private final ManagedChannel channel;
  private final Executor loop;
  private final CallOptions options;
  private final Runnable onLost;

  GrpcConnection(NettyChannelBuilder builder, Executor loop, Runnable onLost) {
    this.channel = builder.channelFactory(meter::newSocket).build();
    this.loop = loop;
    this.options = CallOptions.DEFAULT.withExecutor(loop).withStreamTracerFactory(meter);
    this.onLost = onLost;
    follow(ConnectivityState.IDLE);
  }

  private static Metadata.Key<String> key(String name) {
    return Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
  }

  private void follow(ConnectivityState before) {
    channel.notifyWhenStateChanged(before, () -> loop.execute(() -> onStateChanged(before)));
  }

  private void onStateChanged(ConnectivityState before) {
    ConnectivityState now = channel.getState(false);
    if (now == ConnectivityState.SHUTDOWN) {
      return;
    }
    if (before == ConnectivityState.READY || now == ConnectivityState.IDLE) {
      channel.shutdown(); // A server that is shutting down still finishes the calls in flight.
      onLost.run();
    } else {
      follow(now);
    }
  }

  @Override
  public <Q, A> Exchange<Q> open(
      MethodDescriptor<Q, A> method, Headers headers, Listener<A> listener) {
    Duration timeout = headers.timeout();
    ClientCall<Q, A> call =
        channel.newCall(
            method,
            timeout == null
                ? options.withMaxInboundMessageSize(STREAM_MESSAGE_BYTES_MAX)
                : options.withDeadlineAfter(timeout.toNanos(), TimeUnit.NANOSECONDS));
    Metadata metadata = new Metadata();
    if (headers.needsLeader()) {
      metadata.put(NEEDS_LEADER, "true");
    }
    if (!headers.token().isEmpty()) {
      metadata.put(TOKEN, headers.token());
    }
    ExtensionMetadata.write(headers.extensions(), metadata);
    call.start(
        new ClientCall.Listener<>() {
          @Override
          public void onHeaders(Metadata received) {
            listener.onReplies(ExtensionMetadata.read(received));
          }

          @Override
          public void onMessage(A response) {
            listener.onResponse(response);
            if (timeout == null) {
              call.request(1);
            }
          }

          @Override
          public void onClose(Status status, Metadata trailers) {
            listener.onEnd(
                status.isOk()
                    ? null
                    : new CallFailure(
                        status,
                        "replistore".equals(trailers.get(SERVER)),
                        ExtensionMetadata.read(trailers)));
          }
        },
        metadata);
    call.request(2);
    return new Exchange<>() {
      @Override
      public void send(Q request) {
        call.sendMessage(request);
      }

      @Override
      public void finish() {
        call.halfClose();
      }

      @Override
      public void cancel() {
        call.cancel("no longer needed", null);
      }
    };
  }

  @Override
  public boolean isOpen() {
    return channel.getState(false) == ConnectivityState.READY;
  }

  @Override
  public int streamsMax() {
    return meter.streamsMax();
  }

  @Override
  public long receivedBytes() {
    return meter.receivedBytes();
  }

  @Override
  public void close() {
    channel.shutdownNow();
  }
}
