package io.replistore.raft.internal.io.transport.tcp;

import io.replistore.raft.internal.io.transport.Connection;
import io.replistore.raft.shaded.netty.buffer.ByteBuf;
import io.replistore.raft.shaded.netty.channel.Channel;
import io.replistore.raft.shaded.netty.channel.ChannelId;
import io.replistore.raft.shaded.netty.channel.ChannelOutboundBuffer;
import io.replistore.raft.shaded.netty.channel.socket.nio.NioServerSocketChannel;
import io.replistore.raft.shaded.netty.channel.socket.nio.NioSocketChannel;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A connection that sends and receives through a small buffer of its thread. To send from the heap,
 * the JDK would copy each frame as a whole into direct memory, and keep that memory.
 */
final class MemberChannel extends NioSocketChannel {
  private static final int TRANSFER_BYTES = 64 << 10;
  private static final int PARTS_MAX = 1_024;

  /** Only event loops use it, and they end with their member. */
  private static final ThreadLocal<ByteBuffer> TRANSFER =
      ThreadLocal.withInitial(() -> ByteBuffer.allocateDirect(TRANSFER_BYTES));

  private final ByteCounts counts;
  private final AtomicLong movedBytes = new AtomicLong();

  /** The buffer of this channel's event loop, which is faster to find here. */
  private @Nullable ByteBuffer transfer;

  /** Whether the last write filled the socket buffer. Only used on the event loop. */
  private boolean isFull;

  /** Creates an outgoing channel. */
  MemberChannel(ByteCounts counts) {
    this.counts = counts;
  }

  private MemberChannel(Channel parent, SocketChannel accepted, ByteCounts counts) {
    super(parent, accepted);
    this.counts = counts;
  }

  static final class Server extends NioServerSocketChannel {
    private final ByteCounts counts;

    Server(ByteCounts counts) {
      this.counts = counts;
    }

    @Override
    protected ChannelId newId() {
      return new SerialChannelId();
    }

    @Override
    protected int doReadMessages(List<Object> accepted) throws IOException {
      SocketChannel socket = javaChannel().accept();
      if (socket == null) {
        return 0;
      }
      try {
        accepted.add(new MemberChannel(this, socket, counts));
        return 1;
      } catch (RuntimeException | Error e) {
        socket.close();
        throw e;
      }
    }
  }

  @Override
  protected ChannelId newId() {
    return new SerialChannelId();
  }

  /** See {@link Connection#movedBytes}. */
  long movedBytes() {
    return movedBytes.get();
  }

  /**
   * Writes what the socket takes without blocking. Any thread, while Netty has nothing to write.
   */
  void writeNow(ByteBuffer bytes) throws IOException {
    counts.onSent(javaChannel().write(bytes));
  }

  @Override
  protected int doReadBytes(ByteBuf into) throws Exception {
    ByteBuffer receiving = transfer().clear();
    int read = javaChannel().read(receiving);
    int received = Math.max(0, read);
    receiving.get(0, into.capacity(received).array(), into.arrayOffset(), received);
    into.writerIndex(received);
    // Netty reads again only if this read has filled the buffer.
    unsafe().recvBufAllocHandle().attemptedBytesRead(TRANSFER_BYTES);
    movedBytes.addAndGet(received);
    counts.onReceived(received);
    return read;
  }

  @Override
  protected void doWrite(ChannelOutboundBuffer waiting) throws IOException {
    try {
      write(waiting, transfer());
    } catch (OutOfMemoryError e) {
      // Netty would silently close only one direction. The handlers receive this error before the
      // close event.
      eventLoop().execute(() -> pipeline().fireExceptionCaught(e));
      throw new IOException("out of memory", e);
    }
  }

  private ByteBuffer transfer() {
    if (transfer == null) {
      transfer = TRANSFER.get();
    }
    return transfer;
  }

  private void write(ChannelOutboundBuffer waiting, ByteBuffer sending) throws IOException {
    for (int rounds = config().getWriteSpinCount(); rounds > 0; rounds--) {
      if (waiting.isEmpty()) {
        clearOpWrite();
        return;
      }
      ByteBuffer[] parts = waiting.nioBuffers(PARTS_MAX, TRANSFER_BYTES);
      int count = waiting.nioBufferCount();
      copy(parts, count, sending.clear());
      int written = javaChannel().write(sending.flip());
      skip(parts, count, written);
      waiting.removeBytes(written);
      counts.onSent(written);
      // Bytes that the kernel merely buffers prove nothing about the peer. A full buffer only gets
      // space again when the peer has read something.
      movedBytes.addAndGet(isFull ? written : 0);
      isFull = sending.hasRemaining();
      if (isFull) {
        incompleteWrite(true);
        return;
      }
    }
    incompleteWrite(false);
  }

  /** Copies as many bytes as fit. */
  private static void copy(ByteBuffer[] parts, int count, ByteBuffer sending) {
    for (int i = 0; i < count && sending.hasRemaining(); i++) {
      ByteBuffer part = parts[i];
      int length = Math.min(part.remaining(), sending.remaining());
      sending.put(part.duplicate().limit(part.position() + length));
    }
  }

  /** Advances the parts' positions, because Netty keeps the parts and resumes from there. */
  private static void skip(ByteBuffer[] parts, int count, int written) {
    int rest = written;
    for (int i = 0; i < count && rest > 0; i++) {
      int length = Math.min(parts[i].remaining(), rest);
      parts[i].position(parts[i].position() + length);
      rest -= length;
    }
  }
}
