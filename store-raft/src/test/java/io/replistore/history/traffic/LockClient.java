package io.replistore.history.traffic;

import io.replistore.api.Bytes;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.FencedLock;
import io.replistore.api.coordination.HeldLock;
import io.replistore.api.coordination.Session;
import io.replistore.api.error.StoreException;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.history.LockHistory;
import io.replistore.history.LockHistory.Directory;
import io.replistore.history.LockHistory.Holding;
import io.replistore.history.LockHistory.Stay;
import io.replistore.history.LockHistory.Wait;
import io.replistore.history.Operation.Incarnation;
import io.replistore.history.Request;
import io.replistore.history.Tags;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Acquires a lock, writes under its guard, and then releases or loses it. */
final class LockClient extends RecipeClient {
  private static final Directory LOCK = new Directory("lock", "one");
  private static final String GUARDED_KEY = LockHistory.GUARDED + LOCK.name();
  private static final int LOCKS_PER_SESSION = 3;
  private static final int WRITES_MAX = 4;

  /** Long enough to detect a waiter that is never notified. */
  private static final Duration WAIT_MAX = Duration.ofMinutes(2);

  /** A starved JVM loses a session with a much shorter TTL before it gets the lock. */
  private static final Duration SAFE_TTL = Duration.ofSeconds(1);

  private Duration ttl = Duration.ZERO;

  LockClient(Traffic traffic, String workload, int number) {
    super(traffic, workload, number);
  }

  @Override
  void use(Incarnation incarnation, Coordination recipes) {
    ttl = nextTtl();
    Session session = recipes.openSession(o -> o.ttl(ttl));
    List<Wait> waits = new ArrayList<>();
    try (session) {
      FencedLock lock = session.lock(LOCK.name());
      for (int i = 0; i < LOCKS_PER_SESSION && session.isAlive() && !traffic().isOver(); i++) {
        long requested = traffic().recorder().now();
        Optional<HeldLock> held = take(lock);
        long reported = traffic().recorder().now();
        waits.add(new Wait(requested, reported));
        held.ifPresent(each -> hold(incarnation, session, each, requested, reported));
      }
    } finally {
      long left = traffic().recorder().now();
      traffic().recorder().stay(new Stay(LOCK, session.lease(), session.ttl(), waits, left));
    }
  }

  /** Doubles until any client has held the lock. */
  private Duration nextTtl() {
    if (ttl.isZero() || traffic().recorder().hasHoldings()) {
      return traffic().ttl();
    }
    return ttl.compareTo(SAFE_TTL) < 0 ? ttl.multipliedBy(2) : ttl;
  }

  private Optional<HeldLock> take(FencedLock lock) {
    try {
      return chance(0.2) ? lock.tryLock() : Optional.of(lock.lock(WAIT_MAX));
    } catch (StoreException e) {
      return Optional.empty();
    }
  }

  private void hold(
      Incarnation incarnation, Session session, HeldLock held, long requested, long reported) {
    long until = reported;
    long token = held.token().value();
    for (int i = random().nextInt(WRITES_MAX); i >= 0; i--) {
      long now = traffic().recorder().now();
      until = held.isHeld() ? now : until;
      traffic()
          .recorder()
          .holding(
              new Holding(name(), incarnation, LOCK, key(held), token, requested, reported, until));
      // Also if the lock is no longer held, in which case the write is rejected.
      String value = Tags.value(tag(), String.valueOf(token));
      query(TxnRequest.when(held.guard()).then(Op.put(GUARDED_KEY, value)));
      pause(traffic().options().pause());
    }
    if (chance(0.15)) {
      query(new Request.Revoke(session.lease()));
    }
    held.close();
  }

  private static Bytes key(HeldLock held) {
    return held.guard().range().start();
  }
}
