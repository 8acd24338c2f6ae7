package io.replistore.server.ctl;

import io.replistore.api.error.StoreException;
import io.replistore.core.internal.common.tls.PemFiles;
import io.replistore.gateway.shaded.grpc.Channel;
import io.replistore.gateway.shaded.grpc.ManagedChannel;
import io.replistore.gateway.shaded.grpc.netty.GrpcSslContexts;
import io.replistore.gateway.shaded.grpc.netty.NettyChannelBuilder;
import io.replistore.gateway.shaded.netty.handler.ssl.JdkSslContext;
import io.replistore.gateway.shaded.netty.handler.ssl.SslContext;
import io.replistore.gateway.shaded.netty.handler.ssl.SslContextBuilder;
import io.replistore.gateway.shaded.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * A connection to one member.
 *
 * @param address its host and port
 * @param isEncrypted whether it uses TLS
 * @param connection closed with this endpoint
 * @param arguments the arguments, which include the credentials
 */
record Endpoint(String address, boolean isEncrypted, ManagedChannel connection, Arguments arguments)
    implements AutoCloseable {
  /** A response may be as large as the store allows. */
  private static final int RESPONSE_BYTES_MAX = Integer.MAX_VALUE;

  static List<String> addresses(Arguments arguments) {
    return Stream.of(arguments.text("endpoints", "127.0.0.1:2379").split(",", -1)).toList();
  }

  static Endpoint open(String text, Arguments arguments) {
    String address = text.replaceFirst("^https?://", "");
    NettyChannelBuilder builder =
        NettyChannelBuilder.forTarget(address).maxInboundMessageSize(RESPONSE_BYTES_MAX);
    boolean isEncrypted = text.startsWith("https://") || !arguments.text("cacert", "").isEmpty();
    return new Endpoint(
        address,
        isEncrypted,
        (isEncrypted
                ? builder.sslContext(tls(GrpcSslContexts.forClient(), arguments))
                : builder.usePlaintext())
            .build(),
        arguments);
  }

  /** A client with the same certificates. */
  HttpClient httpClient() {
    HttpClient.Builder builder = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1);
    if (isEncrypted) {
      SslContextBuilder context = SslContextBuilder.forClient().sslProvider(SslProvider.JDK);
      builder.sslContext(((JdkSslContext) tls(context, arguments)).context());
    }
    return builder.build();
  }

  /** A request to this member, with the command's timeout. */
  HttpRequest.Builder request(String path) {
    try {
      return HttpRequest.newBuilder(
              URI.create((isEncrypted ? "https://" : "http://") + address).resolve(path))
          .timeout(Duration.ofSeconds(Timeouts.seconds(arguments)));
    } catch (IllegalArgumentException e) {
      throw new CtlException("invalid --endpoints or --command-timeout: " + e.getMessage());
    }
  }

  private static SslContext tls(SslContextBuilder context, Arguments arguments) {
    try {
      if (!arguments.text("cacert", "").isEmpty()) {
        context.trustManager(PemFiles.certificatesIn(Path.of(arguments.text("cacert", ""))));
      }
      if (!arguments.text("cert", "").isEmpty()) {
        if (arguments.text("key", "").isEmpty()) {
          throw new CtlException("--cert needs --key");
        }
        // Netty's own reader rejects files that a member accepts, such as etcd's EC keys.
        context.keyManager(
            PemFiles.keyIn(Path.of(arguments.text("key", ""))),
            PemFiles.certificatesIn(Path.of(arguments.text("cert", ""))));
      }
      return context.build();
    } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
      throw new CtlException("cannot load the certificates: " + StoreException.describe(e));
    }
  }

  Channel channel() {
    return UserChannel.of(this);
  }

  @Override
  public void close() {
    connection.shutdownNow();
  }
}
