package io.replistore.gateway.http;

import io.replistore.gateway.service.flow.ClientMemory;
import io.replistore.gateway.service.flow.ClientMemory.Account.Reservation;
import io.replistore.gateway.service.flow.UploadLimits;
import io.replistore.gateway.shaded.grpc.Status;
import io.replistore.gateway.shaded.grpc.StatusRuntimeException;
import io.replistore.gateway.shaded.netty.buffer.ByteBuf;
import io.replistore.gateway.shaded.netty.buffer.Unpooled;
import io.replistore.gateway.shaded.netty.channel.ChannelHandler;
import io.replistore.gateway.shaded.netty.channel.ChannelHandlerContext;
import io.replistore.gateway.shaded.netty.channel.ChannelInboundHandlerAdapter;
import io.replistore.gateway.shaded.netty.channel.SimpleChannelInboundHandler;
import io.replistore.gateway.shaded.netty.handler.codec.http.DefaultFullHttpRequest;
import io.replistore.gateway.shaded.netty.handler.codec.http.DefaultFullHttpResponse;
import io.replistore.gateway.shaded.netty.handler.codec.http.HttpContent;
import io.replistore.gateway.shaded.netty.handler.codec.http.HttpObject;
import io.replistore.gateway.shaded.netty.handler.codec.http.HttpRequest;
import io.replistore.gateway.shaded.netty.handler.codec.http.HttpResponseStatus;
import io.replistore.gateway.shaded.netty.handler.codec.http.HttpUtil;
import io.replistore.gateway.shaded.netty.handler.codec.http.HttpVersion;
import io.replistore.gateway.shaded.netty.handler.codec.http.LastHttpContent;
import io.replistore.gateway.shaded.netty.util.concurrent.Future;
import io.replistore.gateway.translate.EtcdStatus;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Assembles each request within the memory of its connection. Of one that is too large, too slow or
 * over the budget it drops the body and passes on the rest, so that the rejection has a text and
 * follows the responses that are still due.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write closes the connection.
final class RequestAggregator extends SimpleChannelInboundHandler<HttpObject> {
  /** The heap that a parsed header takes without its text. */
  private static final int HEADER_BYTES = 128;

  /** A connection with so few undecoded bytes counts as idle: some clients send stray line ends. */
  private static final int IDLE_BYTES = 16;

  private final int bytesMax;
  private final Duration timeout;
  private final ClientMemory.Account account;

  // Confined to the connection's thread.
  private final Reservation undecodedMemory;
  private long undecoded;
  private @Nullable Request current;
  private @Nullable Future<?> timeoutTask;

  /** A request, and the memory that it holds until {@link #free} is called. */
  static final class Request extends DefaultFullHttpRequest {
    private final Reservation memory;
    private final long headBytes;
    private @Nullable Status rejection;

    private Request(HttpRequest head, Reservation memory) {
      super(head.protocolVersion(), head.method(), head.uri(), Unpooled.buffer(0));
      headers().set(head.headers());
      setDecoderResult(head.decoderResult());
      this.memory = memory;
      long bytes = head.uri().length();
      for (Map.Entry<String, String> header : head.headers()) {
        bytes += HEADER_BYTES + header.getKey().length() + header.getValue().length();
      }
      this.headBytes = bytes;
    }

    /** Why it has no body; null if it is complete. */
    @Nullable Status rejection() {
      return rejection;
    }

    void free() {
      memory.close();
    }
  }

  RequestAggregator(UploadLimits limits, ClientMemory.Account account) {
    // Base64 and names make JSON longer.
    this.bytesMax = (int) Math.min(Integer.MAX_VALUE, limits.bytesMax() * 3L / 2);
    this.timeout = limits.timeout();
    this.account = account;
    this.undecodedMemory = account.reserve(0);
  }

  /** The handler to put before the codec, which buffers a head until it is complete. */
  ChannelHandler beforeCodec() {
    return new Undecoded();
  }

  private final class Undecoded extends ChannelInboundHandlerAdapter {
    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
      undecoded += ((ByteBuf) bytes).readableBytes();
      context.fireChannelRead(bytes);
      try {
        undecodedMemory.resize(undecoded);
      } catch (StatusRuntimeException e) {
        context.close(); // There is no request to respond to yet.
      }
    }
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, HttpObject part) {
    undecoded = 0;
    if (part instanceof HttpRequest head) {
      begin(context, head);
    }
    Request request = current;
    if (request != null && part instanceof HttpContent content) {
      append(context, request, content);
    }
  }

  private void begin(ChannelHandlerContext context, HttpRequest head) {
    Request request = new Request(head, account.reserve(0));
    current = request;
    if (head.decoderResult().isFailure()) {
      forward(context, request);
      return;
    }
    boolean queriesFirst = HttpUtil.is100ContinueExpected(head);
    long length = HttpUtil.getContentLength(head, 0L);
    Status rejection = reserve(request, length);
    if (rejection != null) {
      // After Expect: 100-continue the body may or may not follow, so the next request cannot be
      // found.
      reject(context, request, rejection, queriesFirst);
    } else if (queriesFirst) {
      context.writeAndFlush(
          new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
    }
  }

  private void append(ChannelHandlerContext context, Request request, HttpContent part) {
    ByteBuf body = request.content();
    long length =
        Math.max(
            HttpUtil.getContentLength(request, 0L),
            (long) body.readableBytes() + part.content().readableBytes());
    Status rejection = reserve(request, length);
    if (rejection != null) {
      reject(context, request, rejection, false);
      return;
    }
    body.ensureWritable((int) length - body.readableBytes()).writeBytes(part.content());
    if (part.decoderResult().isFailure()) {
      request.setDecoderResult(part.decoderResult());
      forward(context, request);
    } else if (part instanceof LastHttpContent) {
      forward(context, request);
    }
  }

  /** Returns why there is no space for a body of {@code length} bytes; null if there is. */
  private @Nullable Status reserve(Request request, long length) {
    if (length > bytesMax) {
      return EtcdStatus.TOO_LARGE.status();
    }
    try {
      request.memory.resize(request.headBytes + length);
      return null;
    } catch (StatusRuntimeException e) {
      return e.getStatus();
    }
  }

  private void reject(
      ChannelHandlerContext context, Request request, Status status, boolean closes) {
    request.rejection = status;
    request.content().clear().capacity(0);
    request.free();
    if (closes) {
      HttpUtil.setKeepAlive(request, false);
    }
    forward(context, request);
  }

  /** What remains of its body is dropped from now on. */
  private void forward(ChannelHandlerContext context, Request request) {
    current = null;
    cancelTimeout();
    context.fireChannelRead(request);
  }

  /** Most requests arrive in one read, and need no timer. */
  @Override
  public void channelReadComplete(ChannelHandlerContext context) {
    if (current == null && undecoded <= IDLE_BYTES) {
      cancelTimeout();
    } else if (timeoutTask == null) {
      timeoutTask =
          context
              .executor()
              .schedule(() -> onTimeout(context), timeout.toMillis(), TimeUnit.MILLISECONDS);
    }
    context.fireChannelReadComplete();
  }

  private void onTimeout(ChannelHandlerContext context) {
    if (current == null) {
      context.close();
    } else {
      reject(context, current, EtcdStatus.UPLOAD_TIMED_OUT.status(), true);
    }
  }

  private void cancelTimeout() {
    if (timeoutTask != null) {
      timeoutTask.cancel(false);
      timeoutTask = null;
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    cancelTimeout();
    undecoded = 0;
    undecodedMemory.close();
    if (current != null) {
      current.free();
      current = null;
    }
    context.fireChannelInactive();
  }
}
