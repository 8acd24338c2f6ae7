package example;

import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCalls;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.concurrent.TimeUnit;

/** The application's own gRPC and Netty, under their original package names. */
final class HostNetwork implements AutoCloseable {
  private final EventLoopGroup loop = new NioEventLoopGroup(1);
  private final ManagedChannel channel;
  private final int port;

  HostNetwork(int port) {
    this.port = port;
    // Looks up providers on the whole class path, where it must not find the relocated ones.
    channel = ManagedChannelBuilder.forAddress("127.0.0.1", port).usePlaintext().build();
  }

  /** Calls the gateway with gRPC, and connects to it with Netty. */
  void requireAlive() throws InterruptedException {
    MethodDescriptor<byte[], byte[]> status =
        MethodDescriptor.newBuilder(new Raw(), new Raw())
            .setType(MethodDescriptor.MethodType.UNARY)
            .setFullMethodName("etcdserverpb.Maintenance/Status")
            .build();
    CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(1, TimeUnit.MINUTES);
    if (ClientCalls.blockingUnaryCall(channel, status, options, new byte[0]).length == 0) {
      throw new IllegalStateException("the response to Status is empty");
    }
    new Bootstrap()
        .group(loop)
        .channel(NioSocketChannel.class)
        .handler(new ChannelInboundHandlerAdapter())
        .connect("127.0.0.1", port)
        .sync()
        .channel()
        .close()
        .sync();
  }

  @Override
  public void close() {
    channel.shutdownNow();
    loop.shutdownGracefully(0, 0, TimeUnit.SECONDS);
  }

  private static final class Raw implements MethodDescriptor.Marshaller<byte[]> {
    @Override
    public InputStream stream(byte[] message) {
      return new ByteArrayInputStream(message);
    }

    @Override
    public byte[] parse(InputStream message) {
      try {
        return message.readAllBytes();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
