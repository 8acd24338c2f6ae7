package io.replistore.shedlock;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Role;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.Log;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.lease.LeaseStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import net.javacrumbs.shedlock.core.AbstractSimpleLock;
import net.javacrumbs.shedlock.core.ClockProvider;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps ShedLock's locks in the store. A lock is the key {@code /shedlock/NAME}, whose value names
 * its holder and its deadline: the end of {@code lockAtMostFor}, or of {@code lockAtLeastFor} once
 * it is unlocked. The lock is free from then on, regardless of failovers, restarts and restores.
 *
 * <p>Deadlines use ShedLock's {@link ClockProvider}, so the instances' clocks must be synchronized:
 * an instance whose clock is ahead of the holder's can take the lock that much earlier. A lease
 * deletes the key when the same time has passed on the store's clock.
 *
 * <p>While the store is unreachable or full, no job starts: {@link #lock} throws instead of taking
 * a lock. Unlocking does not throw: a failed release is retried in the background until the store
 * closes.
 *
 * <pre>{@code
 * @Bean
 * LockProvider lockProvider(ReplicatedStore store) {
 *   return new ReplistoreLockProvider(store);
 * }
 * }</pre>
 */
public final class ReplistoreLockProvider implements ExtensibleLockProvider, AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(ReplistoreLockProvider.class);
  private static final String PREFIX = "/shedlock/";
  private static final long CLOSE_TIMEOUT_SECONDS = 10;

  private final ReplicatedStore store;
  private final String self;
  private final Duration rounding;
  private final Retries retries = new Retries();

  /** The locks that have been taken and not yet released. */
  private final Set<Lock> held = ConcurrentHashMap.newKeySet();

  /** Keeps the locks in {@code store}, which may be a namespace. */
  public ReplistoreLockProvider(ReplicatedStore store) {
    this.store = store;
    this.self = store.cluster().self().name();
    this.rounding = isClient(store) ? Duration.ofSeconds(1) : Duration.ZERO;
  }

  private static boolean isClient(ReplicatedStore store) {
    try {
      return store.status().role() == Role.CLIENT;
    } catch (StoreException e) {
      return false; // An open client always has a status.
    }
  }

  @Override
  public Optional<SimpleLock> lock(LockConfiguration configuration) {
    forgetExpired();
    String name = configuration.getName();
    // Not getLockAtMostUntil(): a configuration that is reused would exclude no other instance.
    Instant deadline = ClockProvider.now().plus(configuration.getLockAtMostFor());
    KeyValue present = store.kv().get(key(name)).keyValue();
    if (present != null) {
      if (!hasExpired(present)) {
        return Optional.empty();
      }
      delete(present);
    }
    Bytes value = LockValue.running(self, deadline);
    Compare isFree = Compare.notExists(key(name));
    // The caller sees a failure, so a lock that may have been taken must not block other instances.
    Consumer<LeaseId> undo = lease -> revokeLater(name, lease);
    return put(name, value, configuration.getLockAtMostFor(), isFree, undo)
        .map(lease -> track(new Lock(lease, configuration, deadline)));
  }

  /**
   * Waits up to 10 s until the locks of running jobs have been released, which is impossible once
   * the store is closed. Spring calls this before it closes the store. The store is not closed.
   */
  @Override
  public void close() {
    forgetExpired();
    try {
      CompletableFuture.allOf(
              held.stream().map(lock -> lock.released).toArray(CompletableFuture<?>[]::new))
          .get(CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException e) {
      log.warn(
          "closing with locks that stay held until lockAtMostFor is over locks={}",
          Log.escaped(held));
    }
  }

  private Lock track(Lock lock) {
    held.add(lock);
    return lock;
  }

  /** Callers need not unlock a lock that expires. */
  private void forgetExpired() {
    held.removeIf(Lock::isExpired);
  }

  private static Bytes key(String name) {
    return Bytes.utf8(PREFIX + name);
  }

  private static boolean hasPassed(Instant deadline) {
    return !ClockProvider.now().isBefore(deadline);
  }

  private boolean hasExpired(KeyValue lock) {
    return LockValue.deadline(lock.value()).filter(ReplistoreLockProvider::hasPassed).isPresent()
        || (hasLease(lock) && hasExpiredByLease(lock));
  }

  private static boolean hasLease(KeyValue lock) {
    return !lock.lease().equals(LeaseId.NONE);
  }

  /**
   * Can be late, but never early. This ends the locks of releases that write no deadline, and those
   * of tests that advance only the store's clock.
   */
  private boolean hasExpiredByLease(KeyValue lock) {
    try {
      LeaseStatus lease = store.leases().timeToLiveWithoutKeys(lock.lease());
      return age(lease).compareTo(LockValue.rest(lock.value()).orElse(lease.granted())) >= 0;
    } catch (LeaseNotFoundException e) {
      return true; // It has just expired.
    }
  }

  /** Deletes a lock unless it has changed since it was read: each value has its own lease. */
  private void delete(KeyValue lock) {
    if (hasLease(lock)) {
      revoke(lock.lease());
    } else {
      Compare isUnchanged = Compare.modRevision(lock.key()).isEqualTo(lock.modRevision());
      var _ = store.txn().when(isUnchanged).then(Op.delete(lock.key())).commit();
    }
  }

  /** A lower bound, so that no lock ends early: a client gets the remaining TTL rounded down. */
  private Duration age(LeaseStatus lease) {
    return lease.granted().minus(lease.remaining()).minus(rounding);
  }

  /** Revokes a lease, which deletes the lock that is attached to it. */
  private void revoke(LeaseId lease) {
    try {
      store.leases().revoke(lease);
    } catch (LeaseNotFoundException e) {
      // It has expired, or was never granted.
    }
  }

  private void revokeLater(String name, LeaseId lease) {
    retries.later(name, () -> revoke(lease));
  }

  /** Chooses the ID itself, so that a grant that timed out can be revoked. */
  private LeaseId grant(String name, Duration ttl) {
    LeaseId lease = LeaseId.of(ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE));
    try {
      return store.leases().grant(lease, ttl).id();
    } catch (IndeterminateException e) {
      revokeLater(name, lease);
      throw e;
    }
  }

  /**
   * Puts the key on a new lease if {@code condition} holds, and returns the lease. If the lease
   * expires before it is used, this retries with a longer one.
   *
   * @param whenUnknown gets the lease if it is unknown whether the key was put on it
   */
  private Optional<LeaseId> put(
      String name, Bytes value, Duration ttl, Compare condition, Consumer<LeaseId> whenUnknown) {
    for (Duration longer = ttl; ; longer = longer.multipliedBy(2)) {
      LeaseId lease = grant(name, longer);
      try {
        Op put = Op.put(key(name), value, o -> o.lease(lease));
        if (store.txn().when(condition).then(put).commit().succeeded()) {
          return Optional.of(lease);
        }
      } catch (LeaseNotFoundException e) {
        continue;
      } catch (IndeterminateException e) {
        whenUnknown.accept(lease);
        throw e;
      } catch (StoreException e) {
        revokeLater(name, lease);
        throw e;
      }
      var _ = retries.now(name, () -> revoke(lease));
      return Optional.empty();
    }
  }

  private final class Lock extends AbstractSimpleLock {
    private final String name;
    private final Instant deadline;

    /** The key is on one of them. There are several if the outcome of a move is unknown. */
    private final List<LeaseId> leases = new CopyOnWriteArrayList<>();

    private final CompletableFuture<Void> released = new CompletableFuture<>();

    Lock(LeaseId lease, LockConfiguration configuration, Instant deadline) {
      super(configuration);
      this.name = configuration.getName();
      this.deadline = deadline;
      leases.add(lease);
    }

    boolean isExpired() {
      return hasPassed(deadline);
    }

    /** Puts the key on a new lease, unless the lock has expired; another instance may hold it. */
    private Optional<LeaseId> move(Bytes value, Duration ttl) {
      for (LeaseId lease : leases) {
        Compare isOurs = Compare.lease(key(name)).isEqualTo(lease);
        Optional<LeaseId> moved = put(name, value, ttl, isOurs, leases::add);
        if (moved.isPresent()) {
          return moved;
        }
      }
      return Optional.empty();
    }

    @Override
    protected void doUnlock() {
      release(() -> {
        long millis = restMillis();
        if (millis > 0) {
          Duration rest = Duration.ofMillis(millis);
          Instant until = lockConfiguration.getLockAtLeastUntil();
          var _ = move(LockValue.finished(self, until, rest), rest);
        }
        revokeAll();
      });
    }

    /**
     * What is left of {@code lockAtLeastFor} by ShedLock's clock, or by the store's if that is
     * less, as when the wall clock was set back.
     */
    private long restMillis() {
      Duration left =
          Duration.between(ClockProvider.now(), lockConfiguration.getLockAtLeastUntil());
      Duration atLeast = lockConfiguration.getLockAtLeastFor();
      if (atLeast.isZero() || left.isNegative()) {
        return 0;
      }
      try {
        Duration byStore =
            atLeast.minus(age(store.leases().timeToLiveWithoutKeys(leases.getFirst())));
        return Collections.min(List.of(left, byStore)).plusNanos(999_999).toMillis();
      } catch (LeaseNotFoundException e) {
        return 0; // lockAtMostFor is over, and lockAtLeastFor is no longer than that.
      }
    }

    @Override
    protected Optional<SimpleLock> doExtend(LockConfiguration changed) {
      Instant until = changed.getLockAtMostUntil();
      Bytes value = LockValue.running(self, until);
      // The key of an expired lock may still exist, but the contract is to fail.
      Optional<LeaseId> longer =
          isExpired() ? Optional.empty() : move(value, changed.getLockAtMostFor());
      Optional<SimpleLock> extended = longer.map(lease -> track(new Lock(lease, changed, until)));
      release(this::revokeAll);
      return extended;
    }

    /** Otherwise each run would leave leases behind until {@code lockAtMostFor} is over. */
    private void revokeAll() {
      leases.forEach(ReplistoreLockProvider.this::revoke);
    }

    private void release(Runnable requests) {
      var _ =
          retries
              .now(name, requests)
              .thenRun(() -> {
                held.remove(this);
                released.complete(null);
              });
    }

    @Override
    public String toString() {
      return name;
    }
  }
}
