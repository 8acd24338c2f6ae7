package io.replistore.raft.internal.io.transport.tcp;

import static io.replistore.raft.internal.io.transport.tcp.WriteSlicer.SLICE_BYTES;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.raft.shaded.netty.buffer.ByteBuf;
import io.replistore.raft.shaded.netty.buffer.Unpooled;
import io.replistore.raft.shaded.netty.channel.ChannelHandlerContext;
import io.replistore.raft.shaded.netty.channel.ChannelOutboundHandlerAdapter;
import io.replistore.raft.shaded.netty.channel.ChannelPromise;
import io.replistore.raft.shaded.netty.channel.embedded.EmbeddedChannel;
import io.replistore.raft.shaded.netty.handler.ssl.SslHandler;
import io.replistore.raft.shaded.netty.util.concurrent.Future;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Uses the pipeline of a TLS connection, with a recorder in the place of the encryption. */
class WriteSlicerTest {
  private static final String LARGE = "0123456789".repeat(SLICE_BYTES);

  private final EmbeddedChannel channel = new EmbeddedChannel();
  private final List<String> encrypted = new ArrayList<>();
  private final List<ChannelPromise> promises = new ArrayList<>();

  @BeforeEach
  void connect() throws NoSuchAlgorithmException {
    SSLEngine engine = SSLContext.getDefault().createSSLEngine();
    engine.setUseClientMode(false);
    channel.freezeTime();
    channel.config().setAllocator(HeapAllocator.INSTANCE);
    Pipelines.tls(channel, engine, TcpEnds.LIMITS, Runnable::run);
    channel.pipeline().replace(SslHandler.class, "recorder", new Recorder());
  }

  @AfterEach
  void close() {
    Pipelines.close(channel);
  }

  private Future<Void> write(String text) {
    return channel.pipeline().write(Unpooled.wrappedBuffer(text.getBytes(UTF_8)));
  }

  @Test
  void write_largeFrame_isEncryptedLaterInSlices_andIsNotOvertaken() {
    List<Future<Void>> frames = List.of(write("first"), write(LARGE), write("last"));
    channel.pipeline().flush();
    assertThat(encrypted).containsExactly("first");

    channel.runScheduledPendingTasks();

    assertThat(encrypted).allMatch(slice -> slice.length() <= SLICE_BYTES);
    assertThat(String.join("", encrypted)).isEqualTo("first" + LARGE + "last");
    assertThat(frames).noneMatch(Future::isDone);
    promises.forEach(ChannelPromise::trySuccess);
    assertThat(frames).allMatch(Future::isSuccess);
  }

  @Test
  void write_shortFramesBehindACompositeFrame_doNotMakeItGrow() {
    ByteBuf frame = Unpooled.wrappedBuffer(new byte[1], new byte[SLICE_BYTES]).retain();
    var _ = channel.pipeline().write(frame);
    var _ = write("short");

    channel.runScheduledPendingTasks();

    assertThat(frame.capacity()).isEqualTo(1 + SLICE_BYTES);
  }

  @Test
  void write_smallFrames_passAtOnceUpToOneSlicePerFlush() {
    String half = "x".repeat(SLICE_BYTES / 2);
    var _ = write(half);
    channel.pipeline().flush();

    for (int i = 0; i < 3; i++) {
      var _ = write(half);
    }

    assertThat(encrypted).hasSize(3);
  }

  @Test
  void write_firstSliceFails_reportsTheFailureToThePipeline() {
    Future<Void> _ = write(LARGE);
    channel.runScheduledPendingTasks();

    promises.get(0).tryFailure(new IOException("reset"));

    assertThatThrownBy(channel::checkException).hasMessage("reset");
  }

  @Test
  void pipelineIsDestroyed_failsTheWaitingFrames() {
    Future<Void> frame = write(LARGE);

    channel.pipeline().remove(WriteSlicer.class);
    channel.runScheduledPendingTasks();

    assertThat(frame.cause()).isInstanceOf(ClosedChannelException.class);
    assertThat(encrypted).isEmpty();
  }

  private final class Recorder extends ChannelOutboundHandlerAdapter {
    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
      ByteBuf bytes = (ByteBuf) message;
      encrypted.add(bytes.toString(UTF_8));
      promises.add(promise);
      bytes.release();
    }

    @Override
    public void flush(ChannelHandlerContext context) {
      // A flush that reaches the embedded channel would run its scheduled tasks.
    }
  }
}
