package io.replistore.gateway.http;

import io.replistore.gateway.shaded.netty.channel.ChannelHandlerContext;
import io.replistore.gateway.shaded.netty.channel.ChannelPipeline;
import io.replistore.gateway.shaded.netty.handler.codec.http.DefaultFullHttpRequest;
import io.replistore.gateway.shaded.netty.handler.codec.http.HttpMessage;
import io.replistore.gateway.shaded.netty.handler.codec.http.HttpObjectAggregator;
import io.replistore.gateway.shaded.netty.handler.codec.http.HttpRequest;
import io.replistore.gateway.shaded.netty.handler.codec.http.HttpUtil;
import org.jspecify.annotations.Nullable;

/**
 * Puts the parts of each request together. Of one that is too large it drops the body, and hands on
 * the rest: Netty would refuse it without a text, and ahead of the answers that are still due.
 */
final class WholeRequests extends HttpObjectAggregator {
  /** A request without its body. */
  static final class TooLarge extends DefaultFullHttpRequest {
    private TooLarge(HttpRequest request) {
      super(request.protocolVersion(), request.method(), request.uri());
      headers().set(request.headers());
    }
  }

  WholeRequests(int bytesMax) {
    super(bytesMax);
  }

  @Override
  protected @Nullable Object newContinueResponse(
      HttpMessage start, int bytesMax, ChannelPipeline pipeline) {
    return isContentLengthInvalid(start, bytesMax)
        ? null
        : super.newContinueResponse(start, bytesMax, pipeline);
  }

  @Override
  protected void handleOversizedMessage(ChannelHandlerContext context, HttpMessage start) {
    TooLarge request = new TooLarge((HttpRequest) start);
    if (HttpUtil.is100ContinueExpected(start)) {
      // The body may follow or not, so nobody knows where the next request begins.
      HttpUtil.setKeepAlive(request, false);
    }
    context.fireChannelRead(request);
  }
}
