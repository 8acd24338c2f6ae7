package io.replistore.gateway.http;

import io.replistore.api.internal.Log;
import io.replistore.gateway.http.RequestAggregator.Request;
import io.replistore.gateway.log.Slf4jLog;
import io.replistore.gateway.service.Caller;
import io.replistore.gateway.service.CallerFactory;
import io.replistore.gateway.service.flow.ConnectionResources;
import io.replistore.gateway.shaded.grpc.Status;
import io.replistore.gateway.shaded.netty.channel.ChannelHandlerContext;
import io.replistore.gateway.shaded.netty.channel.SimpleChannelInboundHandler;
import io.replistore.gateway.shaded.netty.handler.codec.http.HttpHeaderNames;
import io.replistore.gateway.shaded.netty.handler.codec.http.HttpMethod;
import io.replistore.gateway.shaded.netty.handler.codec.http.HttpResponseStatus;
import io.replistore.gateway.shaded.netty.handler.codec.http.TooLongHttpHeaderException;
import io.replistore.gateway.shaded.netty.handler.codec.http.TooLongHttpLineException;
import io.replistore.gateway.translate.EtcdStatus;
import java.security.cert.X509Certificate;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/** Serves the requests of one connection in order. */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write closes the connection.
final class HttpConnection extends SimpleChannelInboundHandler<Request> {
  private static final Log log = Slf4jLog.of(HttpConnection.class);

  /** The maximum number of pipelined requests. */
  private static final int WAITING_MAX = 16;

  private final @Nullable JsonCalls json;
  private final Pages pages;
  private final OriginCheck originCheck;
  private final CallerFactory callers;
  private final List<X509Certificate> certificates;
  private final boolean isEncrypted;
  private final ConnectionResources connection;

  // Confined to the connection's thread.
  private final Queue<Request> waiting = new ArrayDeque<>();
  private @Nullable Exchange current;

  HttpConnection(
      @Nullable JsonCalls json,
      Pages pages,
      OriginCheck originCheck,
      CallerFactory callers,
      @Nullable SSLSession session,
      ConnectionResources connection) {
    this.connection = connection;
    this.json = json;
    this.pages = pages;
    this.originCheck = originCheck;
    this.callers = callers;
    this.certificates = CallerFactory.certificates(session);
    this.isEncrypted = session != null;
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, Request request) {
    if (current == null) {
      handle(context, request);
    } else if (waiting.size() < WAITING_MAX) {
      request.retain();
      waiting.add(request);
    } else {
      request.free();
      context.close();
    }
  }

  private void handle(ChannelHandlerContext context, Request request) {
    Exchange exchange = new Exchange(context, request, originCheck, () -> next(context));
    current = exchange;
    exchange.whenDone(request::free);
    exchange.attempt(() -> route(exchange, request));
  }

  private void route(Exchange exchange, Request request) {
    String path = exchange.path();
    Status rejection = request.rejection();
    Optional<String> foreign =
        originCheck.rejection(request.headers(), path, isEncrypted || json == null);
    if (request.decoderResult().isFailure()) {
      HttpResponseStatus problem = problem(request.decoderResult().cause());
      exchange.respond(problem.code(), "text/plain", problem.reasonPhrase() + "\n");
    } else if (foreign.isPresent()) {
      exchange.fail(Status.PERMISSION_DENIED.withDescription(foreign.get()));
    } else if (EtcdStatus.TOO_LARGE.status().equals(rejection)) {
      exchange.respond(413, "application/json", ErrorText.of(EtcdStatus.TOO_LARGE.status()));
    } else if (rejection != null) {
      exchange.fail(rejection);
    } else if (request.method().equals(HttpMethod.OPTIONS)) {
      exchange.respond(200, "text/plain", "");
    } else if (json != null && path.startsWith("/v3")) {
      request.dispatch();
      json.handle(exchange, request, caller(request));
    } else {
      pages.handle(exchange, caller(request));
    }
  }

  /** Why a request is malformed. */
  private static HttpResponseStatus problem(Throwable cause) {
    if (cause instanceof TooLongHttpLineException) {
      return HttpResponseStatus.REQUEST_URI_TOO_LONG;
    }
    return cause instanceof TooLongHttpHeaderException
        ? HttpResponseStatus.REQUEST_HEADER_FIELDS_TOO_LARGE
        : HttpResponseStatus.BAD_REQUEST;
  }

  private Caller caller(Request request) {
    return callers.of(
        Optional.empty(),
        "true".equals(request.headers().get("Grpc-Metadata-hasleader")),
        Optional.ofNullable(request.headers().get("Grpc-Metadata-Token"))
            .or(() -> Optional.ofNullable(request.headers().get(HttpHeaderNames.AUTHORIZATION))),
        certificates,
        connection);
  }

  private void next(ChannelHandlerContext context) {
    current = null;
    Request request = waiting.poll();
    if (request != null) {
      try {
        handle(context, request);
      } finally {
        request.release();
      }
    }
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
    if (current != null && context.channel().isWritable()) {
      current.onWritable();
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    waiting.forEach(Request::free);
    waiting.forEach(Request::release);
    waiting.clear();
    if (current != null) {
      current.onDone();
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
    log.debug("HTTP connection failed", failure);
    context.close();
  }
}
