package io.replistore.gateway.port;

import io.replistore.gateway.GatewayTls;
import io.replistore.gateway.shaded.netty.channel.Channel;
import io.replistore.gateway.shaded.netty.channel.ChannelHandler;
import io.replistore.gateway.shaded.netty.channel.ChannelHandlerContext;
import io.replistore.gateway.shaded.netty.handler.codec.http2.Http2SecurityUtil;
import io.replistore.gateway.shaded.netty.handler.ssl.ApplicationProtocolConfig;
import io.replistore.gateway.shaded.netty.handler.ssl.ApplicationProtocolConfig.Protocol;
import io.replistore.gateway.shaded.netty.handler.ssl.ApplicationProtocolConfig.SelectedListenerFailureBehavior;
import io.replistore.gateway.shaded.netty.handler.ssl.ApplicationProtocolConfig.SelectorFailureBehavior;
import io.replistore.gateway.shaded.netty.handler.ssl.ClientAuth;
import io.replistore.gateway.shaded.netty.handler.ssl.JdkSslContext;
import io.replistore.gateway.shaded.netty.handler.ssl.OptionalSslHandler;
import io.replistore.gateway.shaded.netty.handler.ssl.SslContext;
import io.replistore.gateway.shaded.netty.handler.ssl.SslHandler;
import io.replistore.gateway.shaded.netty.handler.ssl.SupportedCipherSuiteFilter;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Server-side TLS. ALPN prefers HTTP/1 if a client offers both versions, because gRPC clients offer
 * only HTTP/2.
 */
final class ServerTls {
  private static final ApplicationProtocolConfig PROTOCOLS =
      new ApplicationProtocolConfig(
          Protocol.ALPN,
          SelectorFailureBehavior.NO_ADVERTISE,
          SelectedListenerFailureBehavior.ACCEPT,
          "http/1.1",
          "h2");

  private final GatewayTls config;
  private final ClientAuth clientAuth;
  private final Executor handshakes;
  private volatile @Nullable Known last;

  /** Cached per context. */
  private record Known(SSLContext source, SslContext context) {}

  /**
   * TLS as configured by {@code config}.
   *
   * @param certificatesMatter whether clients may present optional certificates
   */
  ServerTls(GatewayTls config, boolean certificatesMatter, Executor handshakes) {
    this.config = config;
    ClientAuth unlessNeeded = certificatesMatter ? ClientAuth.OPTIONAL : ClientAuth.NONE;
    this.clientAuth = config.needsClientCertificate() ? ClientAuth.REQUIRE : unlessNeeded;
    this.handshakes = handshakes;
  }

  /** The TLS handler for a new connection. May read files. */
  SslHandler handler(Channel connection) {
    return context().newHandler(connection.alloc(), handshakes);
  }

  /** A handler that uses TLS only if the client starts a TLS handshake. May read files. */
  ChannelHandler optionalHandler() {
    return new OptionalSslHandler(context()) {
      @Override
      protected SslHandler newSslHandler(ChannelHandlerContext connection, SslContext context) {
        return context.newHandler(connection.alloc(), handshakes);
      }
    };
  }

  @SuppressWarnings("ReferenceEquality")
  private SslContext context() {
    SSLContext source = config.contexts().get();
    Known known = last;
    if (known == null || known.source() != source) {
      known = new Known(source, newContext(source));
      last = known;
    }
    return known.context();
  }

  private SslContext newContext(SSLContext source) {
    return new JdkSslContext(
        source,
        false,
        Http2SecurityUtil.CIPHERS,
        SupportedCipherSuiteFilter.INSTANCE,
        PROTOCOLS,
        clientAuth,
        new String[] {"TLSv1.3", "TLSv1.2"},
        false);
  }
}
