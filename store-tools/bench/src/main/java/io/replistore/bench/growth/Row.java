package io.replistore.bench.growth;

/**
 * A call to measure.
 *
 * @param excuse why its job needs a cost in proportion to the size; empty if it does not
 */
record Row(String name, String excuse, Call call) {
  /** Makes the call, checks its result, and returns the units of that result, such as its keys. */
  interface Call {
    long run() throws Exception;
  }

  /** Returns {@code actual}, which must be as expected. */
  static long expect(long expected, long actual) {
    if (actual != expected) {
      throw new IllegalStateException("expected a result of " + expected + ", but got " + actual);
    }
    return actual;
  }

  /** Returns one unit of result, which must be right. */
  static long one(boolean isRight) {
    return expect(1, isRight ? 1 : 0);
  }
}
