package io.replistore.simulator.runtime;

import static io.replistore.simulator.runtime.Hook.Kind.AFTER;
import static io.replistore.simulator.runtime.Hook.Kind.INSTEAD;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The hooks for sources of randomness and unique numbers. Each thread draws from its own generator,
 * so a {@code Random} in a static field carries nothing over to the next run.
 */
public final class RandomHooks {
  /** For initializers and real threads. */
  @GuardedBy("itself")
  private static final Dice OUTSIDE = new Dice(0);

  /** Restores the static counters to their first values. */
  @GuardedBy("itself")
  private static final List<Runnable> RESETS = new ArrayList<>();

  private RandomHooks() {}

  private static long draw() {
    Task me = Task.active();
    if (me != null) {
      return me.dice.next();
    }
    synchronized (OUTSIDE) {
      return OUTSIDE.next();
    }
  }

  /** Called when an initializer stores an atomic number in a static field. */
  public static void staticCounter(Object counter) {
    synchronized (RESETS) {
      if (counter instanceof AtomicLong number) {
        long first = number.get();
        RESETS.add(() -> number.set(first));
      } else if (counter instanceof AtomicInteger number) {
        int first = number.get();
        RESETS.add(() -> number.set(first));
      }
    }
  }

  static void resetCounters() {
    synchronized (RESETS) {
      RESETS.forEach(Runnable::run);
    }
  }

  @Hook(value = AFTER, type = "java.util.concurrent.ThreadLocalRandom")
  public static long nextSeed(long real) {
    return Task.active() == null ? real : draw();
  }

  /** Fork-join pools choose queues by it. The real one depends on the JVM's earlier threads. */
  @Hook(value = AFTER, type = "java.util.concurrent.ThreadLocalRandom")
  public static int getProbe(int real) {
    Task me = Task.active();
    return me == null ? real : me.id * 0x9E3779B9;
  }

  @Hook(value = INSTEAD, type = "java.lang.Math")
  public static double random() {
    return Dice.fraction(draw());
  }

  @Hook(value = INSTEAD, type = "java.util.UUID")
  public static UUID randomUUID() {
    long version4 = (draw() & ~0xF000L) | 0x4000L;
    return new UUID(version4, (draw() >>> 2) | Long.MIN_VALUE);
  }

  @Hook(value = INSTEAD, type = "java.util.Collections")
  public static void shuffle(List<?> list) {
    Collections.shuffle(list, newRandom());
  }

  @Hook(value = INSTEAD, type = "java.util.SplittableRandom", methods = "<init>")
  public static SplittableRandom newSplittableRandom() {
    return new SplittableRandom(draw());
  }

  @Hook(value = INSTEAD, type = "java.util.Random", methods = "<init>")
  public static Random newRandom() {
    return Task.active() == null ? new StaticRandom() : new Random(draw());
  }

  @Hook(value = INSTEAD, type = "java.security.SecureRandom", methods = "<init>")
  public static SecureRandom newSecureRandom() {
    return new SeededSecureRandom();
  }

  private static final class StaticRandom extends Random {
    private static final long serialVersionUID = 1;

    @Override
    protected int next(int bits) {
      return (int) (draw() >>> (Long.SIZE - bits));
    }
  }

  private static final class SeededSecureRandom extends SecureRandom {
    private static final long serialVersionUID = 1;

    @Override
    public void nextBytes(byte[] bytes) {
      for (int i = 0; i < bytes.length; i++) {
        bytes[i] = (byte) draw();
      }
    }
  }
}
