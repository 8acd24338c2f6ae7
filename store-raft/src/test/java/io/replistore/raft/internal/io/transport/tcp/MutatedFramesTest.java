package io.replistore.raft.internal.io.transport.tcp;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.NeedsManySeeds;
import io.replistore.raft.internal.common.wire.Hostile;
import io.replistore.raft.internal.io.transport.Connection;
import io.replistore.raft.internal.io.transport.ConnectionListener;
import io.replistore.raft.internal.io.transport.Frame;
import io.replistore.raft.internal.io.transport.LocalMember;
import io.replistore.raft.shaded.netty.buffer.ByteBuf;
import io.replistore.raft.shaded.netty.buffer.Unpooled;
import io.replistore.raft.shaded.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * Passes corrupted messages through the handlers of a connection, which either closes or continues.
 */
class MutatedFramesTest {
  private static final int ROUNDS = 100_000;

  /** Short frames, so that a corrupted length does not swallow many of them. */
  private static final TcpLimits LIMITS =
      new TcpLimits(
          512,
          TcpEnds.LIMITS.unsentBytesMax(),
          TcpEnds.LIMITS.connectionsMax(),
          TcpEnds.LIMITS.unidentifiedMax(),
          TcpEnds.LIMITS.handshakeTimeout(),
          TcpEnds.LIMITS.connectTimeout(),
          TcpEnds.LIMITS.silenceMax());

  private final List<String> rejections = new ArrayList<>();
  private int frames;
  private int ends;

  private final TcpPort port =
      new TcpPort(
          new LocalMember("test", "a", "127.0.0.1:1", "127.0.0.1", 1),
          LIMITS,
          Optional.empty(),
          new ByteCounts(),
          from -> new Counter(),
          rejections::add);

  private final class Counter implements ConnectionListener {
    @Override
    public void onOpen(Connection connection) {}

    @Override
    public void onFrame(Frame frame) {
      frames++;
    }

    @Override
    public void onClosed(String reason) {
      ends++;
    }
  }

  @Test
  @NeedsManySeeds
  void read_mutated_yieldsAFrameOrCloses() {
    Random random = new Random(1);
    List<Hostile.Body> bodies = Hostile.bodies();
    byte[] handshake = Hostile.handshake("test", "b", "a");
    EmbeddedChannel channel = newChannel();
    int channels = 1;
    for (int i = 0; i < ROUNDS; i++) {
      if (!channel.isOpen()) {
        channel = newChannel();
        channels++;
      }
      boolean isGreeted = channel.pipeline().get(FrameHandler.class) != null;
      byte[] bytes =
          isGreeted
              ? Hostile.request(i, bodies.get(random.nextInt(bodies.size())))
              : handshake.clone();
      if (random.nextInt(5) == 0) {
        bytes[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(8));
      }
      write(channel, bytes, random);
    }
    channel.close();
    assertThat(frames).isGreaterThan(ROUNDS / 10);
    assertThat(ends).isGreaterThan(ROUNDS / 100);
    assertThat(channels).isGreaterThan(ends);
    assertThat(rejections).isNotEmpty().hasSizeLessThan(ROUNDS / 100);
  }

  private EmbeddedChannel newChannel() {
    EmbeddedChannel channel = new EmbeddedChannel();
    Pipelines.configure(channel);
    Pipelines.onClosed(channel, () -> port.callers().onClosed(channel));
    Pipelines.plain(channel, LIMITS, new ServerHandshake(port));
    return channel;
  }

  /** In one piece or in two, as it may arrive over a network. */
  private static void write(EmbeddedChannel channel, byte[] bytes, Random random) {
    int cut = random.nextInt(bytes.length);
    channel.writeInbound(Unpooled.copiedBuffer(bytes, 0, cut));
    if (channel.isOpen()) {
      channel.writeInbound(Unpooled.copiedBuffer(bytes, cut, bytes.length - cut));
    }
    channel.runPendingTasks();
    for (ByteBuf out = channel.readOutbound(); out != null; out = channel.readOutbound()) {
      out.release();
    }
    channel.checkException();
  }
}
