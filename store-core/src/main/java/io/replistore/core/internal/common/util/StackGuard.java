package io.replistore.core.internal.common.util;

/**
 * Checks that the calling thread has enough stack for a request. An application with unbounded
 * recursion that calls the store at each level would otherwise overflow in mid-request, holding
 * locks that it cannot release, since releasing also needs stack.
 */
public final class StackGuard {
  /** This many frames take about 0.3 microseconds and more stack than a request. */
  private static final int FRAMES = 256;

  private StackGuard() {}

  /**
   * Returns normally if there is enough stack.
   *
   * @throws StackOverflowError otherwise
   */
  public static void check() {
    long _ = descend(FRAMES, 1, 2, 3, 4);
  }

  /** Each value is needed after the call, so that each frame has to keep them. */
  private static long descend(int frames, long a, long b, long c, long d) {
    return frames == 0 ? a : descend(frames - 1, b, c, d, a) + a * b + c * d;
  }
}
