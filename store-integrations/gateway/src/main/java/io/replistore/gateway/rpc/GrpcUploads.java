package io.replistore.gateway.rpc;

import io.replistore.gateway.service.Call;
import io.replistore.gateway.service.flow.ClientMemory;
import io.replistore.gateway.service.flow.ClientMemory.Account.Reservation;
import io.replistore.gateway.service.flow.ConnectionResources;
import io.replistore.gateway.service.flow.UploadLimits;
import io.replistore.gateway.shaded.grpc.Status;
import io.replistore.gateway.shaded.grpc.StatusRuntimeException;
import io.replistore.gateway.shaded.grpc.netty.GrpcHttp2ConnectionHandler;
import io.replistore.gateway.shaded.netty.buffer.ByteBuf;
import io.replistore.gateway.shaded.netty.channel.ChannelHandlerContext;
import io.replistore.gateway.shaded.netty.handler.codec.http2.DefaultHttp2Headers;
import io.replistore.gateway.shaded.netty.handler.codec.http2.Http2Connection;
import io.replistore.gateway.shaded.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.replistore.gateway.shaded.netty.handler.codec.http2.Http2Error;
import io.replistore.gateway.shaded.netty.handler.codec.http2.Http2Exception;
import io.replistore.gateway.shaded.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.replistore.gateway.shaded.netty.handler.codec.http2.Http2Headers;
import io.replistore.gateway.shaded.netty.handler.codec.http2.Http2Stream;
import io.replistore.gateway.translate.EtcdStatus;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/**
 * Reserves memory for the bytes that gRPC buffers on one connection before a call sees them: a
 * message that is still arriving, a unary request that its client has not ended, and messages that
 * a stream has not asked for yet. gRPC bounds these per stream only. Runs on the connection's
 * thread, between the HTTP/2 decoder and gRPC.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write closes the connection.
public final class GrpcUploads extends Http2FrameListenerDecorator {
  /** The heap that a unary call takes before its request, rounded up. */
  private static final int CALL_BYTES = 4 << 10;

  private static final int SWEEP_SECONDS = 1;

  private final GrpcHttp2ConnectionHandler grpc;
  private final ClientMemory.Account account;
  private final Set<String> streamPaths;
  private final UploadLimits limits;
  private final Http2Connection.PropertyKey key;

  /** The uploads that hold memory. */
  private final Set<Upload> holding = new HashSet<>();

  private boolean isSweepScheduled;

  private GrpcUploads(
      GrpcHttp2ConnectionHandler grpc,
      ClientMemory.Account account,
      Set<String> streamPaths,
      UploadLimits limits) {
    super(grpc.decoder().frameListener());
    this.grpc = grpc;
    this.account = account;
    this.streamPaths = streamPaths;
    this.limits = limits;
    this.key = grpc.connection().newKey();
  }

  /** Returns what installs the limits in a new connection that serves {@code calls}. */
  public static BiConsumer<GrpcHttp2ConnectionHandler, ConnectionResources> installer(
      List<Call<?, ?>> calls, UploadLimits limits) {
    Set<String> streamPaths =
        calls.stream()
            .filter(Call.Streamed.class::isInstance)
            .map(call -> "/" + call.method().getFullMethodName())
            .collect(Collectors.toUnmodifiableSet());
    return (grpc, connection) ->
        new GrpcUploads(grpc, connection.requests(), streamPaths, limits).install();
  }

  private void install() {
    grpc.decoder().frameListener(this);
    grpc.connection()
        .addListener(
            new Http2ConnectionAdapter() {
              @Override
              public void onStreamClosed(Http2Stream stream) {
                forget(stream);
              }
            });
  }

  @Override
  public void onHeadersRead(
      ChannelHandlerContext context,
      int id,
      Http2Headers headers,
      int dependency,
      short weight,
      boolean exclusive,
      int padding,
      boolean isLast)
      throws Http2Exception {
    Http2Stream stream = grpc.connection().stream(id);
    if (!isLast && stream != null && stream.getProperty(key) == null) {
      Upload upload = new Upload(stream, !streamPaths.contains(String.valueOf(headers.path())));
      stream.setProperty(key, upload);
      if (!account(context, upload)) {
        return;
      }
    }
    super.onHeadersRead(context, id, headers, dependency, weight, exclusive, padding, isLast);
  }

  @Override
  public int onDataRead(
      ChannelHandlerContext context, int id, ByteBuf data, int padding, boolean isLast)
      throws Http2Exception {
    Http2Stream stream = grpc.connection().stream(id);
    Upload upload = stream == null ? null : stream.getProperty(key);
    if (upload != null) {
      upload.messages.read(data);
      if (upload.messages.hasOversized()) {
        // gRPC would reject it too, but with its own text and a stack trace in the log.
        reject(context, upload.stream, EtcdStatus.MESSAGE_TOO_LARGE.status());
        return data.readableBytes() + padding;
      }
      if (upload.isUnary && isLast) {
        forget(upload.stream); // The call begins now, and reserves for itself.
      }
    }
    int consumed = super.onDataRead(context, id, data, padding, isLast);
    // Only now is it known what gRPC has kept, which is one frame too much at most.
    if (upload != null && upload.stream.getProperty(key) != null) {
      account(context, upload);
    }
    return consumed;
  }

  /** Reserves what {@code upload} holds now. Returns false if it had to be rejected. */
  private boolean account(ChannelHandlerContext context, Upload upload) throws Http2Exception {
    long bytes = upload.bytes();
    try {
      upload.memory.resize(bytes);
    } catch (StatusRuntimeException e) {
      reject(context, upload.stream, e.getStatus());
      return false;
    }
    if (bytes == 0) {
      holding.remove(upload);
    } else if (holding.add(upload)) {
      scheduleSweep(context);
    }
    return true;
  }

  private void scheduleSweep(ChannelHandlerContext context) {
    if (!isSweepScheduled && !holding.isEmpty()) {
      isSweepScheduled = true;
      context.executor().schedule(() -> sweep(context), SWEEP_SECONDS, TimeUnit.SECONDS);
    }
  }

  /** Frees what streams have read since their last frame, and ends uploads that take too long. */
  private void sweep(ChannelHandlerContext context) {
    isSweepScheduled = false;
    try {
      for (Upload upload : List.copyOf(holding)) {
        if (holding.contains(upload) && account(context, upload) && upload.isOverdue()) {
          reject(context, upload.stream, EtcdStatus.UPLOAD_TIMED_OUT.status());
        }
      }
    } catch (Http2Exception e) {
      grpc.onError(context, false, e);
    }
    scheduleSweep(context);
  }

  /** gRPC drops its buffers as if the client had cancelled, and the client gets {@code status}. */
  private void reject(ChannelHandlerContext context, Http2Stream stream, Status status)
      throws Http2Exception {
    forget(stream);
    super.onRstStreamRead(context, stream.id(), Http2Error.CANCEL.code());
    // The call may have ended already, while its client still sends.
    if (stream.state().localSideOpen() && !stream.isTrailersSent()) {
      writeTrailers(context, stream, status);
    }
    // Stops the upload. If unread responses hold the trailers back, clients take this code for
    // RESOURCE_EXHAUSTED.
    grpc.resetStream(
        context, stream.id(), Http2Error.ENHANCE_YOUR_CALM.code(), context.newPromise());
    grpc.flush(context);
  }

  private void writeTrailers(ChannelHandlerContext context, Http2Stream stream, Status status) {
    Http2Headers trailers = new DefaultHttp2Headers();
    if (!stream.isHeadersSent()) {
      trailers.status("200").set("content-type", "application/grpc");
    }
    trailers.setInt("grpc-status", status.getCode().value());
    trailers.set("grpc-message", String.valueOf(status.getDescription()));
    grpc.encoder().writeHeaders(context, stream.id(), trailers, 0, true, context.newPromise());
  }

  private void forget(Http2Stream stream) {
    Upload upload = stream.removeProperty(key);
    if (upload != null) {
      holding.remove(upload);
      upload.memory.close();
    }
  }

  /** What the client sends on one stream. */
  private final class Upload {
    private final Http2Stream stream;
    private final boolean isUnary;
    private final MessageSizes messages = new MessageSizes(limits.bytesMax());
    private final Reservation memory = account.reserve(0);

    /** When the message began that {@link #isOverdue} has seen last, and its number. */
    private long beganNanos = System.nanoTime();

    private long awaited;

    Upload(Http2Stream stream, boolean isUnary) {
      this.stream = stream;
      this.isUnary = isUnary;
    }

    long bytes() {
      return unread() + (isUnary ? CALL_BYTES + messages.total() : messages.incomplete());
    }

    private int unread() {
      return grpc.decoder().flowController().unconsumedBytes(stream);
    }

    /** A stream has that time for each message, and not while the gateway holds it back. */
    boolean isOverdue() {
      long now = System.nanoTime();
      if (!isUnary && (awaited != messages.count() || unread() > 0)) {
        awaited = messages.count();
        beganNanos = now;
      }
      return now - beganNanos > limits.timeout().toNanos();
    }
  }
}
