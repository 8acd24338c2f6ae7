package io.replistore.bench.engine;

import java.nio.ByteBuffer;

/** Numbers as keys that sort. */
final class Numbers {
  private Numbers() {}

  static byte[] bytes(long number) {
    return ByteBuffer.allocate(12).putLong(number).putInt(0).array();
  }
}
