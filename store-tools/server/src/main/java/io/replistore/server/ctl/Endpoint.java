package io.replistore.server.ctl;

import io.replistore.gateway.shaded.grpc.Channel;
import io.replistore.gateway.shaded.grpc.ManagedChannel;
import io.replistore.gateway.shaded.grpc.netty.GrpcSslContexts;
import io.replistore.gateway.shaded.grpc.netty.NettyChannelBuilder;
import io.replistore.gateway.shaded.netty.handler.ssl.SslContextBuilder;
import java.io.File;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/**
 * A connection to one member.
 *
 * @param address its host and port
 * @param connection closed with this endpoint
 * @param words the arguments, which include the credentials
 */
record Endpoint(String address, ManagedChannel connection, Arguments words)
    implements AutoCloseable {
  /** A response may be as large as the store allows. */
  private static final int ANSWER_BYTES_MAX = Integer.MAX_VALUE;

  static List<String> addresses(Arguments words) {
    return Stream.of(words.text("endpoints", "127.0.0.1:2379").split(",", -1)).toList();
  }

  static Endpoint open(String text, Arguments words) {
    String address = text.replaceFirst("^https?://", "");
    NettyChannelBuilder builder =
        NettyChannelBuilder.forTarget(address).maxInboundMessageSize(ANSWER_BYTES_MAX);
    boolean isEncrypted = text.startsWith("https://") || !words.text("cacert", "").isEmpty();
    return new Endpoint(
        address, (isEncrypted ? encrypted(builder, words) : builder.usePlaintext()).build(), words);
  }

  private static NettyChannelBuilder encrypted(NettyChannelBuilder builder, Arguments words) {
    try {
      SslContextBuilder context = GrpcSslContexts.forClient();
      if (!words.text("cacert", "").isEmpty()) {
        context.trustManager(new File(words.text("cacert", "")));
      }
      if (!words.text("cert", "").isEmpty()) {
        context.keyManager(new File(words.text("cert", "")), new File(words.text("key", "")));
      }
      return builder.sslContext(context.build());
    } catch (SSLException | IllegalArgumentException e) {
      throw new CtlException("cannot load the certificates: " + e.getMessage());
    }
  }

  Channel channel() {
    return UserChannel.of(connection, words);
  }

  @Override
  public void close() {
    connection.shutdownNow();
  }
}
