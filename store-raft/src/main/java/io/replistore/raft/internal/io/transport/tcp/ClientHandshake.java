package io.replistore.raft.internal.io.transport.tcp;

import io.replistore.raft.internal.io.transport.ConnectFailure;
import io.replistore.raft.internal.io.transport.HandshakeRejection;
import io.replistore.raft.internal.io.transport.Hello;
import io.replistore.raft.internal.io.transport.RemoteMember;
import io.replistore.raft.shaded.netty.channel.ChannelFutureListener;
import io.replistore.raft.shaded.netty.channel.ChannelHandlerContext;
import java.nio.ByteBuffer;
import java.util.function.Consumer;

/**
 * The handshake on the connecting side: sends its identity and the name of the member it expects.
 */
final class ClientHandshake extends HandshakeHandler {
  private final TcpPort port;
  private final RemoteMember remote;
  private final DialAttempt attempt;
  private final Consumer<RemoteMember> onReached;
  private boolean isTlsEstablished;

  ClientHandshake(DialAttempt attempt, Consumer<RemoteMember> onReached) {
    super(attempt.port().limits());
    this.port = attempt.port();
    this.remote = attempt.member();
    this.attempt = attempt;
    this.onReached = onReached;
  }

  @Override
  void onReady(ChannelHandlerContext context) {
    isTlsEstablished = port.tls().isPresent();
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
      if (e.rejection != null) {
        attempt.onRejected(e.rejection);
      }
      throw e;
    }
    if (!remote.name().isEmpty() && !remote.name().equals(name)) {
      HandshakeRejection rejection = HandshakeRejection.otherMember(name, remote.name());
      throw new Handshake.RejectedException(rejection.text(), rejection);
    }
    onReached.accept(new RemoteMember(remote.address(), name));
    succeed(context, port, attempt.listener(), (kind, reason) -> {});
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    port.logIfOutOfMemory(context.channel(), cause);
    super.exceptionCaught(context, cause);
  }

  @Override
  void onFailed(ChannelHandlerContext context, ConnectFailure failure, Object kind, String reason) {
    // A running member also closes without a response, if it rejects our certificate or if only one
    // side uses TLS. In that case its connections to us are rejected too.
    boolean mayBeMember = isTlsEstablished || port.hasRejectedHandshake();
    attempt.fail(
        failure == ConnectFailure.CLOSED && mayBeMember ? ConnectFailure.INCONCLUSIVE : failure,
        reason);
  }
}
