package io.replistore.raft.upgrade;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.Session;
import java.time.Duration;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;

/** One use of a feature by one member. Turns are numbered from 0 across all members. */
final class Turn implements AutoCloseable {
  static final Duration TIMEOUT = Duration.ofMinutes(1);

  /** A TTL or delay that outlasts the test. */
  static final Duration NEVER = Duration.ofDays(1);

  /** The interval of a job whose runs a turn waits for. */
  static final Duration OFTEN = Duration.ofMillis(250);

  private final ReplicatedStore store;
  private final int number;
  private final boolean isUpgraded;
  private final Deque<Runnable> resources = new ConcurrentLinkedDeque<>();
  private Session session;

  Turn(ReplicatedStore store, int number, boolean isUpgraded) {
    this.store = store;
    this.number = number;
    this.isUpgraded = isUpgraded;
  }

  /** The feature's own namespace. */
  ReplicatedStore store() {
    return store;
  }

  Coordination recipes() {
    return store.coordination();
  }

  /** A session that lasts as long as this turn, however slow the machine is. */
  synchronized Session session() {
    if (session == null) {
      session = recipes().openSession(o -> o.ttl(NEVER));
      resources.addLast(session::close);
    }
    return session;
  }

  /** Whether the member runs this version, and not the latest release. */
  boolean isUpgraded() {
    return isUpgraded;
  }

  int number() {
    return number;
  }

  boolean isFirst() {
    return number == 0;
  }

  String value() {
    return Integer.toString(number);
  }

  String previousValue() {
    return Integer.toString(number - 1);
  }

  /** Keeps a resource until this turn ends. Resources are released in reverse order. */
  void keep(Runnable close) {
    resources.addFirst(close);
  }

  @Override
  public void close() {
    resources.forEach(Runnable::run);
  }
}
