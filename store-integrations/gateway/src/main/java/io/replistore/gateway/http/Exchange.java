package io.replistore.gateway.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.replistore.api.Bytes;
import io.replistore.gateway.shaded.grpc.Status;
import io.replistore.gateway.shaded.netty.buffer.ByteBuf;
import io.replistore.gateway.shaded.netty.buffer.ByteBufUtil;
import io.replistore.gateway.shaded.netty.buffer.Unpooled;
import io.replistore.gateway.shaded.netty.channel.ChannelFuture;
import io.replistore.gateway.shaded.netty.channel.ChannelFutureListener;
import io.replistore.gateway.shaded.netty.channel.ChannelHandlerContext;
import io.replistore.gateway.shaded.netty.channel.ChannelPromise;
import io.replistore.gateway.shaded.netty.handler.codec.http.DefaultFullHttpResponse;
import io.replistore.gateway.shaded.netty.handler.codec.http.DefaultHttpContent;
import io.replistore.gateway.shaded.netty.handler.codec.http.DefaultHttpHeaders;
import io.replistore.gateway.shaded.netty.handler.codec.http.DefaultHttpResponse;
import io.replistore.gateway.shaded.netty.handler.codec.http.FullHttpRequest;
import io.replistore.gateway.shaded.netty.handler.codec.http.HttpHeaderNames;
import io.replistore.gateway.shaded.netty.handler.codec.http.HttpHeaders;
import io.replistore.gateway.shaded.netty.handler.codec.http.HttpMethod;
import io.replistore.gateway.shaded.netty.handler.codec.http.HttpResponse;
import io.replistore.gateway.shaded.netty.handler.codec.http.HttpResponseStatus;
import io.replistore.gateway.shaded.netty.handler.codec.http.HttpUtil;
import io.replistore.gateway.shaded.netty.handler.codec.http.HttpVersion;
import io.replistore.gateway.shaded.netty.handler.codec.http.LastHttpContent;
import io.replistore.gateway.shaded.netty.handler.codec.http.QueryStringDecoder;
import io.replistore.gateway.translate.ErrorMapping;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * One request and its response, which any thread may send. Callbacks run on the connection's
 * thread.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write closes the connection.
final class Exchange {
  private final ChannelHandlerContext context;
  private final HttpHeaders requested;
  private final ByteBuf content;
  private final boolean keepsAlive;
  private final boolean isPost;
  private final OriginCheck originCheck;
  private final Runnable onEnd;
  private final QueryStringDecoder target;
  private final HttpHeaders extraHeaders = new DefaultHttpHeaders();
  private volatile Runnable onWritable = () -> {};
  private volatile Runnable onDone = () -> {};

  /** Parts queued for the connection's thread that Netty does not count yet. */
  private final AtomicInteger uncounted = new AtomicInteger();

  /** Only used on the thread of the connection. */
  private boolean isDone;

  /** An exchange that calls {@code onEnd} when the response has been written. */
  Exchange(
      ChannelHandlerContext context,
      FullHttpRequest request,
      OriginCheck originCheck,
      Runnable onEnd) {
    this.context = context;
    this.requested = request.headers();
    this.content = request.content();
    this.isPost = request.method().equals(HttpMethod.POST);
    // Nothing after a malformed request is read.
    this.keepsAlive = HttpUtil.isKeepAlive(request) && request.decoderResult().isSuccess();
    this.originCheck = originCheck;
    this.onEnd = onEnd;
    this.target = new QueryStringDecoder(request.uri());
  }

  String path() {
    return target.path();
  }

  boolean isPost() {
    return isPost;
  }

  /** A copy of the request's body. Call it on the connection's thread, before the response. */
  Bytes body() {
    return Bytes.of(ByteBufUtil.getBytes(content));
  }

  boolean hasHeader(String name) {
    return requested.contains(name);
  }

  /** The values of a parameter; empty if it is absent. */
  List<String> parameter(String name) {
    try {
      return target.parameters().getOrDefault(name, List.of());
    } catch (IllegalArgumentException e) {
      throw Status.INVALID_ARGUMENT
          .withDescription("the query has an invalid percent-encoding")
          .asRuntimeException();
    }
  }

  /** Calls {@code listener} when the connection becomes writable. */
  void whenWritable(Runnable listener) {
    onWritable = listener;
  }

  /**
   * Calls {@code listener} when the response is complete or the client has disconnected, before the
   * listeners registered earlier.
   */
  void whenDone(Runnable listener) {
    Runnable before = onDone;
    onDone =
        () -> {
          listener.run();
          before.run();
        };
  }

  /** Runs {@code action} on the connection's thread, unless the exchange has ended by then. */
  void continueWith(Runnable action) {
    try {
      context.executor().execute(() -> attemptUnlessDone(action));
    } catch (RejectedExecutionException e) {
      // The gateway has closed, and the connection with it.
    }
  }

  private void attemptUnlessDone(Runnable action) {
    if (!isDone) {
      attempt(action);
    }
  }

  /** Runs {@code action}; if it throws, responds with that error. */
  void attempt(Runnable action) {
    try {
      action.run();
    } catch (RuntimeException e) {
      fail(ErrorMapping.status(e));
    }
  }

  void onWritable() {
    onWritable.run();
  }

  void onDone() {
    isDone = true;
    onDone.run();
  }

  /** Whether the connection is writable; after it was not, the listener is called. */
  boolean isWritable() {
    return uncounted.get() == 0 && context.channel().isWritable();
  }

  Exchange with(String header, String value) {
    extraHeaders.set(header, value);
    return this;
  }

  /** Sends a browser to another page. */
  void redirect(String location) {
    with(HttpHeaderNames.LOCATION.toString(), location).respond(302, "text/plain", "");
  }

  /** Responds with a complete text. */
  void respond(int code, String type, String text) {
    respond(code, type, Unpooled.wrappedBuffer(text.getBytes(UTF_8)));
  }

  /** Responds with a complete body, and releases it. */
  void respond(int code, String type, ByteBuf body) {
    DefaultFullHttpResponse response =
        new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(code), body);
    describe(response, type);
    HttpUtil.setContentLength(response, body.readableBytes());
    end(write(response));
  }

  /** Responds with an error, using the field names of both old and new etcd releases. */
  void fail(Status status) {
    respond(HttpCodes.of(status.getCode()), "application/json", ErrorText.of(status));
  }

  /** Responds with an error to a streaming request. */
  void failStream(Status status) {
    respond(HttpCodes.of(status.getCode()), "application/json", ErrorText.ofStream(status));
  }

  /** Starts a chunked response. */
  void begin(String type) {
    HttpResponse response = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK);
    describe(response, type);
    HttpUtil.setTransferEncodingChunked(response, true);
    write(response);
  }

  void send(String text) {
    write(new DefaultHttpContent(Unpooled.wrappedBuffer(text.getBytes(UTF_8))));
  }

  /** Ends a chunked response. */
  void end() {
    end(write(LastHttpContent.EMPTY_LAST_CONTENT));
  }

  /**
   * Writes after the pending writes of other threads. Netty would let the connection's thread go
   * first, so a response could end before it starts.
   */
  private ChannelFuture write(Object part) {
    if (!context.executor().inEventLoop()) {
      return context.writeAndFlush(part);
    }
    ChannelPromise written = context.newPromise();
    uncounted.incrementAndGet();
    context
        .executor()
        .execute(() -> {
          context.writeAndFlush(part, written);
          uncounted.decrementAndGet();
          if (isWritable()) {
            onWritable();
          }
        });
    return written;
  }

  private void describe(HttpResponse response, String type) {
    response
        .headers()
        .add(extraHeaders)
        .set(HttpHeaderNames.CONTENT_TYPE, type)
        .set("X-Content-Type-Options", "nosniff");
    originCheck.allow(requested, response.headers());
    HttpUtil.setKeepAlive(response, keepsAlive);
  }

  private void end(ChannelFuture written) {
    if (context.executor().isShutdown()) {
      return; // The gateway has closed, and Netty would log that it cannot call the listeners.
    }
    if (!keepsAlive) {
      written.addListener(ChannelFutureListener.CLOSE);
    }
    written.addListener(done -> {
      onDone();
      onEnd.run();
    });
  }
}
