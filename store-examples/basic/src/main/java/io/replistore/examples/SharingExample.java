package io.replistore.examples;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.FencedReadWriteLock;
import io.replistore.api.coordination.FencedSemaphore;
import io.replistore.api.coordination.HeldLock;
import io.replistore.api.coordination.HeldPermits;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.Optional;

/** A semaphore and a read-write lock. */
public final class SharingExample {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private SharingExample() {}

  /** Prints which acquisitions succeed. */
  public static void main(String[] args) {
    try (ReplicatedStore store = InMemoryStore.create(o -> o.ticker(new ManualTicker()))) {
      upload(store.coordination().semaphore("uploads", 2));
      edit(store.coordination().readWriteLock("catalogue"));
    }
  }

  private static void upload(FencedSemaphore uploads) {
    try (HeldPermits first = uploads.acquire(TIMEOUT)) {
      try (HeldPermits second = uploads.acquire(TIMEOUT)) {
        System.out.println("uploads: 2, one more: " + uploads.tryAcquire().isPresent());
      }
      Optional<HeldPermits> next = uploads.tryAcquire();
      System.out.println("uploads: 1, one more: " + next.isPresent());
      next.ifPresent(HeldPermits::close);
    }
  }

  private static void edit(FencedReadWriteLock catalogue) {
    try (HeldLock reader = catalogue.readLock().lock(TIMEOUT)) {
      Optional<HeldLock> other = catalogue.readLock().tryLock();
      System.out.println("one reads, another one: " + other.isPresent());
      other.ifPresent(HeldLock::close);
      System.out.println("one reads, a writer: " + catalogue.writeLock().tryLock().isPresent());
    }
    try (HeldLock writer = catalogue.writeLock().lock(TIMEOUT)) {
      System.out.println("one writes, a reader: " + catalogue.readLock().tryLock().isPresent());
    }
  }
}
