package io.replistore.examples.demo;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A thread that writes consecutive keys through the members in round-robin order, and records the
 * outcome of each write.
 */
final class Writer implements AutoCloseable {
  static final String PREFIX = "/writes/";

  private final List<ReplicatedStore> members;
  private final Semaphore acknowledged = new Semaphore(0);
  private final Thread thread = new Thread(this::run, "demo-writer");
  private volatile boolean stopping;

  @GuardedBy("this")
  private final Map<String, Fate> fates = new TreeMap<>();

  @GuardedBy("this")
  private Revision newest = Revision.ZERO;

  @GuardedBy("this")
  private long lastNanos;

  @GuardedBy("this")
  private long longestGapNanos;

  @GuardedBy("this")
  private @Nullable StoreException failure;

  Writer(List<ReplicatedStore> members) {
    this.members = members;
    lastNanos = System.nanoTime();
    thread.setDaemon(true);
    thread.start();
  }

  /** Waits for {@code count} more acknowledged writes. */
  void awaitMore(int count) {
    acknowledged.drainPermits();
    try {
      for (int i = 0; i < count; i++) {
        boolean came = acknowledged.tryAcquire(Waits.TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
        NotSoException.unless(came, "writes are no longer acknowledged: " + failure());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new NotSoException("interrupted");
    }
  }

  /** Resets the longest gap. */
  synchronized void beginGap() {
    longestGapNanos = 0;
  }

  /** The longest time between two acknowledged writes since {@link #beginGap()}. */
  synchronized long longestGapNanos() {
    return longestGapNanos;
  }

  /** The revision of the newest acknowledged write. */
  synchronized Revision newest() {
    return newest;
  }

  /** The outcome of each write, by key. */
  synchronized Map<String, Fate> fates() {
    return Map.copyOf(fates);
  }

  /** What the writer puts under {@code key}. */
  static String valueOf(String key) {
    return "written to " + key;
  }

  private synchronized @Nullable StoreException failure() {
    return failure;
  }

  private void run() {
    for (int i = 0; !stopping; i++) {
      String key = String.format(Locale.ROOT, "%s%09d", PREFIX, i);
      write(members.get(i % members.size()), key);
    }
  }

  private void write(ReplicatedStore member, String key) {
    try {
      onAcknowledged(key, member.kv().put(key, valueOf(key)).revision());
    } catch (UnavailableException e) {
      onFailed(key, Fate.REFUSED, e);
    } catch (IndeterminateException e) {
      onFailed(key, Fate.INDETERMINATE, e);
    }
  }

  private synchronized void onAcknowledged(String key, Revision revision) {
    long now = System.nanoTime();
    longestGapNanos = Math.max(longestGapNanos, now - lastNanos);
    lastNanos = now;
    newest = revision;
    fates.put(key, Fate.ACKNOWLEDGED);
    acknowledged.release();
  }

  private synchronized void onFailed(String key, Fate fate, StoreException cause) {
    fates.put(key, fate);
    failure = cause;
  }

  /** Returns when the last write has completed. */
  @Override
  public void close() {
    stopping = true;
    try {
      thread.join(Waits.TIMEOUT.toMillis());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    NotSoException.unless(!thread.isAlive(), "a write did not complete");
  }
}
