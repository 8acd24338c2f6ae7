package io.replistore.examples.demo;

import java.util.function.Supplier;

/**
 * What a call returned, and how long it took.
 *
 * @param value what it returned
 * @param nanos the time it took, in nanoseconds
 */
record Timed<T>(T value, long nanos) {
  static <T> Timed<T> of(Supplier<T> call) {
    long begin = System.nanoTime();
    T value = call.get();
    return new Timed<>(value, System.nanoTime() - begin);
  }
}
