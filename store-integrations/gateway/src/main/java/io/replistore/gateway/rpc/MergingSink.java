package io.replistore.gateway.rpc;

import io.replistore.gateway.service.Extensions;
import io.replistore.gateway.service.flow.ResponseQueue;
import io.replistore.gateway.shaded.etcd.KvPb.RangeStreamResponse;
import io.replistore.gateway.shaded.grpc.Status;
import io.replistore.gateway.shaded.grpc.netty.GrpcHttp2ConnectionHandler;
import io.replistore.gateway.shaded.netty.buffer.ByteBuf;
import io.replistore.gateway.shaded.netty.buffer.Unpooled;
import io.replistore.gateway.shaded.netty.channel.Channel;
import io.replistore.gateway.shaded.netty.channel.ChannelFuture;
import io.replistore.gateway.shaded.netty.channel.ChannelHandlerContext;
import io.replistore.gateway.shaded.netty.handler.codec.http2.DefaultHttp2Headers;
import io.replistore.gateway.shaded.netty.handler.codec.http2.Http2Error;
import io.replistore.gateway.shaded.netty.handler.codec.http2.Http2Exception;
import io.replistore.gateway.shaded.netty.handler.codec.http2.Http2Headers;
import io.replistore.gateway.shaded.netty.handler.codec.http2.Http2Stream;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongConsumer;

/**
 * Sends the parts of a range as the one message of a unary call: concatenated protobuf messages
 * parse as their merge. gRPC would buffer the whole message, so this writes the frames itself.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write closes the stream.
final class MergingSink implements ResponseQueue.Sink<RangeStreamResponse> {
  private final Channel channel;
  private final GrpcHttp2ConnectionHandler grpc;
  private final int id;
  private final Extensions extensions;
  private final LongConsumer sentBytes;
  private volatile Runnable onReady = () -> {};
  private volatile boolean isReady = true;
  private volatile int size;

  // Confined to the connection's thread.
  private boolean hasBegun;
  private ChannelFuture written;

  private interface Write {
    void to(ChannelHandlerContext context) throws Http2Exception;
  }

  MergingSink(GrpcStream stream, Extensions extensions, LongConsumer sentBytes) {
    this.channel = stream.connection().channel();
    this.grpc = stream.connection().grpc();
    this.id = stream.id();
    this.extensions = extensions;
    this.sentBytes = sentBytes;
    this.written = channel.newSucceededFuture();
  }

  void onReady(Runnable listener) {
    onReady = listener;
  }

  /** Sets the size of all parts together, which precedes the first one. */
  void declare(int bytes) {
    size = bytes;
  }

  @Override
  public boolean isReady() {
    return isReady;
  }

  @Override
  public void send(RangeStreamResponse part) {
    isReady = false;
    byte[] bytes = part.getRangeResponse().toByteArray();
    sentBytes.accept(bytes.length);
    execute(context -> writePart(context, Unpooled.wrappedBuffer(bytes)));
  }

  private void writePart(ChannelHandlerContext context, ByteBuf part) {
    if (!hasBegun) {
      hasBegun = true;
      grpc.encoder().writeHeaders(context, id, headers(), 0, false, context.newPromise());
      ByteBuf prefix = Unpooled.buffer().writeBoolean(false).writeInt(size); // not compressed
      grpc.encoder().writeData(context, id, prefix, 0, false, context.newPromise());
    }
    written = grpc.encoder().writeData(context, id, part, 0, false, context.newPromise());
    written.addListener(done -> {
      isReady = done.isSuccess();
      onReady.run();
    });
  }

  /** Waits for the last part, which must count against the send budget until it is written. */
  @Override
  public void end(Status status) {
    execute(_ -> written.addListener(done -> execute(context -> writeEnd(context, status))));
  }

  private void writeEnd(ChannelHandlerContext context, Status status) throws Http2Exception {
    // gRPC releases the call as if the client had cancelled.
    grpc.decoder().frameListener().onRstStreamRead(context, id, Http2Error.CANCEL.code());
    Http2Headers trailers = hasBegun ? new DefaultHttp2Headers() : headers();
    trailers.setInt("grpc-status", status.getCode().value());
    if (!status.isOk()) {
      trailers.set("grpc-message", String.valueOf(status.getDescription()));
    }
    grpc.encoder().writeHeaders(context, id, trailers, 0, true, context.newPromise());
  }

  private Http2Headers headers() {
    Http2Headers headers =
        new DefaultHttp2Headers().status("200").set("content-type", "application/grpc");
    extensions
        .replies()
        .forEach((name, value) -> headers.set(ExtendedCall.key(name).name(), value));
    return headers;
  }

  private void execute(Write write) {
    try {
      channel.eventLoop().execute(() -> writeIfOpen(write));
    } catch (RejectedExecutionException e) {
      // The gateway has closed, and the connection with it.
    }
  }

  private void writeIfOpen(Write write) {
    ChannelHandlerContext context = channel.pipeline().context(grpc);
    Http2Stream stream = grpc.connection().stream(id);
    if (context == null || stream == null || stream.isResetSent()) {
      return;
    }
    try {
      write.to(context);
    } catch (Http2Exception e) {
      grpc.onError(context, true, e);
    }
    grpc.flush(context);
  }
}
