package io.replistore.gateway.rpc;

import io.replistore.api.error.LimitExceededException;
import io.replistore.api.internal.ExtensionNames;
import io.replistore.gateway.service.Call;
import io.replistore.gateway.service.flow.ClientMemory.Account.Reservation;
import io.replistore.gateway.service.flow.ConnectionResources;
import io.replistore.gateway.service.flow.UploadLimits;
import io.replistore.gateway.service.flow.UploadQueue;
import io.replistore.gateway.service.flow.UploadQueue.Turn;
import io.replistore.gateway.shaded.grpc.Status;
import io.replistore.gateway.shaded.grpc.StatusRuntimeException;
import io.replistore.gateway.shaded.grpc.netty.GrpcHttp2ConnectionHandler;
import io.replistore.gateway.shaded.netty.buffer.ByteBuf;
import io.replistore.gateway.shaded.netty.buffer.Unpooled;
import io.replistore.gateway.shaded.netty.channel.ChannelHandlerContext;
import io.replistore.gateway.shaded.netty.handler.codec.http2.DefaultHttp2Headers;
import io.replistore.gateway.shaded.netty.handler.codec.http2.Http2Connection;
import io.replistore.gateway.shaded.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.replistore.gateway.shaded.netty.handler.codec.http2.Http2Error;
import io.replistore.gateway.shaded.netty.handler.codec.http2.Http2Exception;
import io.replistore.gateway.shaded.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.replistore.gateway.shaded.netty.handler.codec.http2.Http2Headers;
import io.replistore.gateway.shaded.netty.handler.codec.http2.Http2LocalFlowController;
import io.replistore.gateway.shaded.netty.handler.codec.http2.Http2Stream;
import io.replistore.gateway.translate.EtcdStatus;
import io.replistore.gateway.translate.LimitReply;
import java.net.InetAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reserves memory for the bytes that gRPC buffers on one connection before a call sees them: a
 * message that is still arriving, a unary request that its client has not ended, and messages that
 * a stream has not asked for yet. gRPC bounds these per stream only. Runs on the connection's
 * thread, between the HTTP/2 decoder and gRPC.
 *
 * <p>A unary request above the initial flow control window waits in the {@link UploadQueue}. Its
 * first bytes are withheld from gRPC, so its window stays closed while other streams continue. If
 * they do not, waiting requests are read completely as far as memory allows, or rejected.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write closes the connection.
public final class GrpcUploads extends Http2FrameListenerDecorator {
  /** The initial window of a stream, and therefore what a waiting request holds. */
  public static final int WINDOW_BYTES = 16 << 10;

  /** It is refilled on arrival, so it limits only the bytes in transit. */
  private static final int CONNECTION_WINDOW_BYTES = 4 << 20;

  /** The heap that a unary call takes before its request, rounded up. */
  private static final int CALL_BYTES = 4 << 10;

  private static final int SWEEP_MILLIS = 250;

  private final GrpcHttp2ConnectionHandler grpc;
  private final ConnectionResources connection;
  private final Set<String> streamPaths;
  private final UploadLimits limits;
  private final Http2Connection.PropertyKey key;

  /** The uploads that hold memory. */
  private final Set<Upload> holding = new HashSet<>();

  private final StallProbe stalls;
  private boolean isSweepScheduled;

  /** From a stall until no request waits any more. */
  private boolean readsAhead;

  private GrpcUploads(
      GrpcHttp2ConnectionHandler grpc,
      ConnectionResources connection,
      Set<String> streamPaths,
      UploadLimits limits,
      Map<StallProbe, InetAddress> stalled) {
    super(grpc.decoder().frameListener());
    this.grpc = grpc;
    this.connection = connection;
    this.streamPaths = streamPaths;
    this.limits = limits;
    this.stalls = new StallProbe(grpc.encoder(), stalled);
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
    Map<StallProbe, InetAddress> stalled = new ConcurrentHashMap<>();
    return (grpc, connection) ->
        new GrpcUploads(grpc, connection, streamPaths, limits, stalled).install();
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

  private Http2LocalFlowController windows() {
    return grpc.decoder().flowController();
  }

  /** The initial window applies from now on. gRPC has given the connection the same size. */
  @Override
  public void onSettingsAckRead(ChannelHandlerContext context) throws Http2Exception {
    super.onSettingsAckRead(context);
    Http2Stream all = grpc.connection().connectionStream();
    windows().incrementWindowSize(all, CONNECTION_WINDOW_BYTES - windows().initialWindowSize(all));
    // Netty shrinks the windows of earlier streams without sending the updates that become due.
    grpc.connection()
        .forEachActiveStream(stream -> {
          windows().incrementWindowSize(stream, 0);
          return true;
        });
  }

  @Override
  public void onPingAckRead(ChannelHandlerContext context, long data) throws Http2Exception {
    if (data == StallProbe.PING) {
      stalls.onAcknowledged();
    } else {
      super.onPingAckRead(context, data);
    }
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
    if (upload == null) {
      return super.onDataRead(context, id, data, padding, isLast);
    }
    upload.messages.read(data);
    boolean isOversized = upload.messages.hasOversized();
    if (isOversized || (isLast && upload.messages.incomplete() > 0)) {
      // gRPC would reject it too, but with its own text and a stack trace in the log.
      reject(
          context,
          upload.stream,
          isOversized ? tooLarge(upload) : EtcdStatus.MESSAGE_MALFORMED.status());
      return data.readableBytes() + padding;
    }
    if (upload.isUnary && upload.turn == null && upload.messages.total() > WINDOW_BYTES) {
      enqueue(context, upload);
    }
    if (upload.isWaiting()) {
      upload.withheld.writeBytes(data);
      upload.isComplete = isLast;
      stalls.reset();
      if (account(context, upload) && readsAhead) {
        readAhead(context, upload);
      }
    } else {
      deliver(context, upload, data, isLast);
    }
    return padding; // gRPC consumes the data when it has read them.
  }

  private void enqueue(ChannelHandlerContext context, Upload upload) throws Http2Exception {
    upload.queuedBytes = (int) upload.messages.total();
    // The request, and the store's copy of its keys and values.
    long bytes = 2L * upload.queuedBytes;
    upload.turn =
        connection.uploads().enter(bytes, context.executor(), () -> resume(context, upload));
    upload.memory.close();
    upload.memory = connection.backlog().reserve(0);
    if (upload.isWaiting()) {
      // A copy, because a frame would retain the whole buffer that it arrived in.
      upload.withheld = Unpooled.buffer(0);
    } else {
      windows().incrementWindowSize(upload.stream, upload.queuedBytes);
    }
  }

  /** Lets a waiting request arrive completely, or rejects it. */
  private void readAhead(ChannelHandlerContext context, Upload upload) throws Http2Exception {
    if (holding.contains(upload) && upload.waitingBytes == WINDOW_BYTES) {
      upload.waitingBytes = upload.queuedBytes + MessageSizes.PREFIX_BYTES;
      if (account(context, upload)) {
        upload.withheld.capacity(Math.max(upload.waitingBytes, upload.withheld.writerIndex()));
        windows().incrementWindowSize(upload.stream, upload.queuedBytes);
      }
    }
  }

  private void checkStall(ChannelHandlerContext context) throws Http2Exception {
    List<Upload> waiting = holding.stream().filter(Upload::isWaiting).toList();
    boolean isStalled = stalls.check(context, holding.stream().anyMatch(Upload::hasBegun));
    readsAhead = (readsAhead || isStalled) && !waiting.isEmpty();
    if (readsAhead) {
      for (Upload upload : waiting) {
        readAhead(context, upload);
      }
      grpc.flush(context);
    }
  }

  private void resume(ChannelHandlerContext context, Upload upload) {
    ByteBuf data = upload.withheld;
    upload.withheld = Unpooled.EMPTY_BUFFER;
    try {
      windows().incrementWindowSize(upload.stream, upload.queuedBytes);
      deliver(context, upload, data, upload.isComplete);
    } catch (Http2Exception e) {
      grpc.onError(context, false, e);
    }
    grpc.flush(context);
  }

  private void deliver(ChannelHandlerContext context, Upload upload, ByteBuf data, boolean isLast)
      throws Http2Exception {
    if (upload.turn != null) {
      stalls.reset();
    }
    boolean beginsCall = upload.isUnary && isLast;
    if (beginsCall) {
      upload.memory.close(); // The call reserves for itself, or retains the memory of the turn.
      if (upload.turn != null) {
        upload.turn.dispatch();
      }
    }
    super.onDataRead(context, upload.stream.id(), data, 0, isLast);
    if (beginsCall) {
      forget(upload.stream);
    } else if (upload.stream.getProperty(key) != null) {
      // Only now is it known what gRPC has kept, which is one frame too much at most.
      account(context, upload);
    }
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
    if (bytes == 0 && !upload.isUnary) {
      holding.remove(upload);
    } else if (holding.add(upload)) {
      scheduleSweep(context);
    }
    return true;
  }

  private void scheduleSweep(ChannelHandlerContext context) {
    if (!isSweepScheduled && !holding.isEmpty()) {
      isSweepScheduled = true;
      context.executor().schedule(() -> sweep(context), SWEEP_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  /** Frees what streams have read since their last frame, and ends uploads that take too long. */
  private void sweep(ChannelHandlerContext context) {
    isSweepScheduled = false;
    try {
      for (Upload upload : List.copyOf(holding)) {
        if (holding.contains(upload) && account(context, upload) && upload.isOverdue()) {
          reject(context, upload.stream, UploadQueue.timeout(upload.turn));
        }
      }
      checkStall(context);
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
    // If unread responses hold the trailers back, clients take ENHANCE_YOUR_CALM for
    // RESOURCE_EXHAUSTED. Otherwise any error code would make Python's client drop the status.
    Http2Error reset = stream.isHeadersSent() ? Http2Error.ENHANCE_YOUR_CALM : Http2Error.NO_ERROR;
    // The call may have ended already, while its client still sends.
    if (stream.state().localSideOpen() && !stream.isTrailersSent()) {
      writeTrailers(context, stream, status);
    }
    // Stops the upload.
    grpc.resetStream(context, stream.id(), reset.code(), context.newPromise());
    grpc.flush(context);
  }

  private Status tooLarge(Upload upload) {
    return EtcdStatus.MESSAGE_TOO_LARGE
        .status()
        .withCause(
            new LimitExceededException(
                "the gateway's requestBytesMax", upload.messages.largest(), limits.bytesMax()));
  }

  private void writeTrailers(ChannelHandlerContext context, Http2Stream stream, Status status) {
    Http2Headers trailers = new DefaultHttp2Headers();
    if (!stream.isHeadersSent()) {
      trailers.status("200").set("content-type", "application/grpc");
    }
    trailers.setInt("grpc-status", status.getCode().value());
    trailers.set("grpc-message", String.valueOf(status.getDescription()));
    Optional.ofNullable(status.getCause())
        .flatMap(LimitReply::of)
        .ifPresent(limit -> trailers.set(ExtensionNames.PREFIX + ExtensionNames.LIMIT, limit));
    grpc.encoder().writeHeaders(context, stream.id(), trailers, 0, true, context.newPromise());
  }

  private void forget(Http2Stream stream) {
    Upload upload = stream.removeProperty(key);
    if (upload != null) {
      holding.remove(upload);
      upload.memory.close();
      if (upload.turn != null) {
        upload.turn.close();
      }
    }
  }

  /** What the client sends on one stream. */
  private final class Upload {
    private final Http2Stream stream;
    private final boolean isUnary;
    private final MessageSizes messages = new MessageSizes(limits.bytesMax());
    private Reservation memory = connection.requests().reserve(0);

    // Only for a large unary request.
    private @Nullable Turn turn;
    private int queuedBytes;
    private int waitingBytes = WINDOW_BYTES;
    private ByteBuf withheld = Unpooled.EMPTY_BUFFER;
    private boolean isComplete;

    /** When the message began that {@link #isOverdue} has seen last, and its number. */
    private long beganNanos = System.nanoTime();

    private long awaited;

    Upload(Http2Stream stream, boolean isUnary) {
      this.stream = stream;
      this.isUnary = isUnary;
    }

    boolean hasBegun() {
      return turn != null && turn.hasBegun();
    }

    boolean isWaiting() {
      return turn != null && !turn.hasBegun();
    }

    /** What it holds besides the memory of its turn. */
    long bytes() {
      if (isWaiting()) {
        return (long) CALL_BYTES + Math.max(waitingBytes, withheld.capacity());
      }
      if (turn != null) {
        return unread() + messages.total() - queuedBytes;
      }
      return unread() + (isUnary ? CALL_BYTES + messages.total() : messages.incomplete());
    }

    private int unread() {
      return windows().unconsumedBytes(stream);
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
