package io.replistore.raft.internal.io.transport.tcp;

import io.replistore.raft.shaded.netty.buffer.AbstractByteBufAllocator;
import io.replistore.raft.shaded.netty.buffer.ByteBuf;
import io.replistore.raft.shaded.netty.buffer.UnpooledDirectByteBuf;
import io.replistore.raft.shaded.netty.buffer.UnpooledHeapByteBuf;

/**
 * Allocates all buffers on the heap, including read buffers. By default Netty reads into direct
 * memory wherever it can free that immediately, and its read buffer grows to the size of a frame.
 * Applications often limit direct memory to a few megabytes. Nothing is pooled, so that no memory
 * remains after a member has been closed.
 */
final class HeapAllocator extends AbstractByteBufAllocator {
  static final HeapAllocator INSTANCE = new HeapAllocator();

  private HeapAllocator() {
    super(false);
  }

  @Override
  public ByteBuf ioBuffer() {
    return heapBuffer();
  }

  @Override
  public ByteBuf ioBuffer(int initialCapacity) {
    return heapBuffer(initialCapacity);
  }

  @Override
  public ByteBuf ioBuffer(int initialCapacity, int maxCapacity) {
    return heapBuffer(initialCapacity, maxCapacity);
  }

  @Override
  protected ByteBuf newHeapBuffer(int initialCapacity, int maxCapacity) {
    return new UnpooledHeapByteBuf(this, initialCapacity, maxCapacity);
  }

  /** Only for callers that explicitly request direct memory. */
  @Override
  protected ByteBuf newDirectBuffer(int initialCapacity, int maxCapacity) {
    return new UnpooledDirectByteBuf(this, initialCapacity, maxCapacity);
  }

  @Override
  public boolean isDirectBufferPooled() {
    return false;
  }
}
