package io.replistore.raft.internal.io.transport.tcp;

import io.replistore.raft.internal.io.transport.ConnectFailure;
import io.replistore.raft.internal.io.transport.ConnectionListener;
import io.replistore.raft.internal.io.transport.HandshakeRejection;
import io.replistore.raft.internal.io.transport.Hello;
import io.replistore.raft.shaded.netty.channel.ChannelFutureListener;
import io.replistore.raft.shaded.netty.channel.ChannelHandlerContext;
import java.nio.ByteBuffer;
import java.util.Optional;

/** The handshake on the accepting side: reads the peer's identity, and accepts or rejects it. */
final class ServerHandshake extends HandshakeHandler {
  private final TcpPort port;

  ServerHandshake(TcpPort port) {
    super(port.limits());
    this.port = port;
  }

  @Override
  void onReady(ChannelHandlerContext context) {
    // The connecting side sends first.
  }

  @Override
  void onHandshake(ChannelHandlerContext context, ByteBuffer handshake)
      throws Handshake.RejectedException {
    Hello hello = Handshake.decodeHello(handshake);
    Optional<HandshakeRejection> rejection =
        hello
            .rejectedBy(port.local())
            .or(() -> port.callers().rejection().map(HandshakeRejection::decode));
    if (rejection.isPresent()) {
      reject(context, rejection.get());
      return;
    }
    port.callers().onGreeted(context.channel());
    Pipelines.send(
        context,
        framed(Handshake.accept(port.local().name())),
        ChannelFutureListener.CLOSE_ON_FAILURE);
    ConnectionListener listener = port.accept(hello.from());
    succeed(context, port, listener, (kind, text) -> port.rejected(context.channel(), kind, text));
  }

  @Override
  void onFailed(ChannelHandlerContext context, ConnectFailure failure, Object kind, String reason) {
    if (failure == ConnectFailure.REJECTED || Causes.isTlsInsteadOfPlaintext(kind)) {
      port.onHandshakeRejected();
    }
    port.rejected(context.channel(), kind, reason);
  }
}
