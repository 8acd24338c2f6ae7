package io.replistore.core.internal.store.storage.rocksdb;

import io.replistore.core.internal.common.util.DaemonThreadFactory;
import io.replistore.core.internal.store.storage.Table;
import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Limits the threads that fill the block cache. glibc keeps an evicted block in the arena of the
 * thread that has read the block, so each thread that fills the cache can add the cache's size to
 * the resident memory.
 *
 * <p>The thread that has committed last fills the cache with its own reads. That thread is the
 * apply thread, or briefly the compactor, which only scans. Other threads only use the cache, and
 * the filler's thread repeats a sample of their gets and seeks. So the blocks that the other
 * threads often need are cached even if nothing is written, above all the blocks of the indexes and
 * filters.
 */
final class CacheFiller {
  /** One in this many reads is repeated. */
  private static final int SAMPLE = 16;

  /** Further samples are dropped, so that a reader never waits. */
  private static final int QUEUED_MAX = 16;

  private final BlockingQueue<Runnable> sampled = new ArrayBlockingQueue<>(QUEUED_MAX);

  private final BiConsumer<Table, byte[]> fill;

  /** Stays alive while idle, because a new thread might get another arena. */
  private final Thread thread;

  private volatile @Nullable Thread writer;

  /** {@code fill} repeats a read in a way that fills the cache. */
  CacheFiller(BiConsumer<Table, byte[]> fill) {
    this.fill = fill;
    this.thread = DaemonThreadFactory.named("replistore-block-cache").newThread(this::run);
  }

  void start() {
    thread.start();
  }

  /** Makes the calling thread the writer. */
  void onCommit() {
    writer = Thread.currentThread();
  }

  /** Whether the reads of the calling thread may fill the cache. */
  boolean isWriter() {
    return Thread.currentThread().equals(writer);
  }

  /** Draws whether a read that does not fill the cache is part of the sample. */
  static boolean isSampled() {
    return ThreadLocalRandom.current().nextInt(SAMPLE) == 0;
  }

  /** Has the filler's thread read {@code key}, unless that thread is far behind. */
  void repeat(Table table, byte[] key) {
    boolean _ = sampled.offer(() -> fill.accept(table, key));
  }

  private void run() {
    try {
      while (true) {
        sampled.take().run();
      }
    } catch (InterruptedException closed) {
      sampled.clear();
    }
  }

  /** Stops the thread, and waits up to {@code timeout} for the thread to exit. */
  void close(Duration timeout) {
    thread.interrupt();
    try {
      TimeUnit.NANOSECONDS.timedJoin(thread, timeout.toNanos());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
