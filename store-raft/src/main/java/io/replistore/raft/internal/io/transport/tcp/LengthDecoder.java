package io.replistore.raft.internal.io.transport.tcp;

import io.replistore.raft.internal.io.transport.Frame;
import io.replistore.raft.shaded.netty.buffer.ByteBuf;
import io.replistore.raft.shaded.netty.channel.ChannelHandlerContext;
import io.replistore.raft.shaded.netty.handler.codec.ByteToMessageDecoder;
import io.replistore.raft.shaded.netty.handler.codec.TooLongFrameException;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Splits the incoming bytes into messages: first the greeting, then frames. Before the greeting is
 * complete, it never buffers more than the longest greeting.
 */
final class LengthDecoder extends ByteToMessageDecoder {
  private final int frameBytesMax;
  private boolean greeted;

  LengthDecoder(int frameBytesMax) {
    this.frameBytesMax = frameBytesMax;
  }

  /** Switches from the greeting to frames. */
  void onGreeted() {
    greeted = true;
  }

  @Override
  protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out)
      throws Frame.MalformedException {
    if (in.readableBytes() < Integer.BYTES) {
      return;
    }
    int length = in.getInt(in.readerIndex());
    int max = greeted ? frameBytesMax : Handshake.BYTES_MAX;
    if (length < 0 || length > max) {
      throw new TooLongFrameException("invalid message length of " + length + " bytes");
    }
    if (in.readableBytes() - Integer.BYTES < length) {
      return;
    }
    in.skipBytes(Integer.BYTES);
    ByteBuffer bytes = in.nioBuffer(in.readerIndex(), length);
    in.skipBytes(length);
    out.add(greeted ? Frame.decode(bytes) : ByteBuffer.allocate(length).put(bytes).flip());
  }
}
