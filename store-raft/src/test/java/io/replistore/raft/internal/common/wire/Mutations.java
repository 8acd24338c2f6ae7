package io.replistore.raft.internal.common.wire;

import java.util.Random;

/** Corrupts messages. */
public final class Mutations {
  private Mutations() {}

  /** Changes a few bytes in place: single bits, whole bytes, or a range copied elsewhere. */
  public static void mutate(byte[] bytes, Random random) {
    int count = 1 + random.nextInt(4);
    for (int i = 0; i < count; i++) {
      int at = random.nextInt(bytes.length);
      switch (random.nextInt(3)) {
        case 0 -> bytes[at] ^= (byte) (1 << random.nextInt(8));
        case 1 -> bytes[at] = (byte) random.nextInt();
        default -> {
          int from = random.nextInt(bytes.length);
          int length = Math.min(random.nextInt(8), bytes.length - Math.max(at, from));
          System.arraycopy(bytes, from, bytes, at, length);
        }
      }
    }
  }
}
