package io.replistore.gateway.http;

import io.replistore.gateway.service.Callers;
import io.replistore.gateway.shaded.netty.channel.ChannelHandler;
import io.replistore.gateway.shaded.netty.handler.codec.http.HttpDecoderConfig;
import io.replistore.gateway.shaded.netty.handler.codec.http.HttpServerCodec;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/** Makes what serves a connection that speaks HTTP/1. */
public final class HttpCalls {
  /**
   * For the first line of a request, and for its headers. The console names two keys of 32 KiB in
   * the line, and a browser sends the cookies of everything else on this host.
   */
  private static final int HEAD_BYTES_MAX = 128 << 10;

  private final JsonCalls json;
  private final Pages pages;
  private final Browsers browsers;
  private final Callers callers;
  private final int requestBytesMax;

  /**
   * Serves connections.
   *
   * @param json the calls of the protocol
   * @param pages everything else
   * @param browsers which pages may use them
   * @param callers who calls
   * @param requestBytesMax the largest request, which is longer as JSON
   */
  public HttpCalls(
      JsonCalls json, Pages pages, Browsers browsers, Callers callers, int requestBytesMax) {
    this.json = json;
    this.pages = pages;
    this.browsers = browsers;
    this.callers = callers;
    this.requestBytesMax = requestBytesMax;
  }

  /**
   * The handlers of a new connection.
   *
   * @param session that of TLS
   * @param takesCalls whether the client may use the store, or only see health and metrics
   */
  public ChannelHandler[] handlers(@Nullable SSLSession session, boolean takesCalls) {
    return new ChannelHandler[] {
      new HttpServerCodec(
          new HttpDecoderConfig()
              .setMaxInitialLineLength(HEAD_BYTES_MAX)
              .setMaxHeaderSize(HEAD_BYTES_MAX)),
      new WholeRequests((int) Math.min(Integer.MAX_VALUE, requestBytesMax * 3L / 2)),
      new HttpConnection(
          takesCalls ? json : null,
          takesCalls ? pages : pages.forMonitoring(),
          browsers,
          callers,
          session)
    };
  }
}
