package io.replistore.raft.internal.transport.tcp;

import io.replistore.raft.internal.transport.ConnectFailure;
import io.replistore.raft.internal.transport.ConnectionListener;
import io.replistore.raft.internal.transport.HandshakeRejection;
import io.replistore.raft.internal.transport.Hello;
import io.replistore.raft.internal.transport.RemoteMember;
import io.replistore.raft.shaded.netty.channel.ChannelFutureListener;
import io.replistore.raft.shaded.netty.channel.ChannelHandlerContext;
import java.nio.ByteBuffer;

/**
 * The handshake on the connecting side: sends its identity and the name of the member it expects.
 */
final class ClientHandshake extends HandshakeHandler {
  private final TcpPort port;
  private final RemoteMember remote;
  private final ConnectionListener listener;

  ClientHandshake(TcpPort port, RemoteMember remote, ConnectionListener listener) {
    super(port.limits());
    this.port = port;
    this.remote = remote;
    this.listener = listener;
  }

  @Override
  void onReady(ChannelHandlerContext context) {
    byte[] handshake = Handshake.encode(Hello.of(port.local(), remote));
    Pipelines.send(context, framed(handshake), ChannelFutureListener.CLOSE_ON_FAILURE);
  }

  @Override
  void onHandshake(ChannelHandlerContext context, ByteBuffer handshake)
      throws Handshake.RejectedException {
    String name;
    try {
      name = Handshake.decodeResponse(handshake);
    } catch (Handshake.RejectedException e) {
      if (e.rejection != null && !port.isClosed()) {
        listener.onRejected(e.rejection);
      }
      throw e;
    }
    if (!remote.name().isEmpty() && !remote.name().equals(name)) {
      HandshakeRejection rejection = HandshakeRejection.otherMember(name, remote.name());
      throw new Handshake.RejectedException(rejection.text(), rejection);
    }
    succeed(context, port, listener, (kind, reason) -> {});
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    port.noteMemory(context.channel(), cause);
    super.exceptionCaught(context, cause);
  }

  @Override
  void onFailed(ChannelHandlerContext context, ConnectFailure failure, Object kind, String reason) {
    if (!port.isClosed()) {
      listener.onConnectFailed(failure, reason);
    }
  }
}
