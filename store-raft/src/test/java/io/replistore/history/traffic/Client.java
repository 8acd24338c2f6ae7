package io.replistore.history.traffic;

import io.replistore.api.KeyValue;
import io.replistore.api.error.StoreException;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.RangeResult;
import io.replistore.api.kv.TxnRequest;
import io.replistore.history.Operation;
import io.replistore.history.Request;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/** Sends one request at a time, and waits for each response. */
abstract class Client implements Runnable {
  private static final Duration PAUSE_WITHOUT_MEMBER = Duration.ofMillis(20);
  private static final double MOVES_AFTER_FAILURE = 0.3;

  private final Traffic traffic;
  private final String workload;
  private final int number;
  private final Random random;
  private final AtomicInteger burstSteps = new AtomicInteger();
  private int context;
  private int tags;

  Client(Traffic traffic, String workload, int number) {
    this.traffic = traffic;
    this.workload = workload;
    this.number = number;
    this.random = new Random(traffic.options().seed() * 31 + name().hashCode());
    this.context = number;
  }

  /** Cleans up after the client has stopped. */
  void leave() throws IOException {}

  /** One round of the workload, which may send several requests. */
  abstract void step();

  final String name() {
    return workload + "-" + number;
  }

  final String workload() {
    return workload;
  }

  final int number() {
    return number;
  }

  final Traffic traffic() {
    return traffic;
  }

  final Random random() {
    return random;
  }

  final boolean chance(double probability) {
    return random.nextDouble() < probability;
  }

  @SafeVarargs
  final <T> T oneOf(T... choices) {
    return choices[random.nextInt(choices.length)];
  }

  /** A unique tag for a value. */
  final String tag() {
    return name() + "-" + ++tags;
  }

  @Override
  public final void run() {
    work();
    try {
      leave();
    } catch (IOException e) {
      traffic.recorder().surprise(name(), e);
    }
  }

  private void work() {
    while (!traffic.isOver()) {
      try {
        step();
      } catch (StoreException e) {
        // From calls that bypass the recorder: watches, sessions, locks. The member may be down.
        pause(PAUSE_WITHOUT_MEMBER);
      } catch (RuntimeException | Error e) {
        traffic.recorder().surprise(name(), e);
        return;
      }
      if (burstSteps.getAndUpdate(left -> Math.max(0, left - 1)) == 0) {
        pause(traffic.options().pause());
      }
    }
  }

  /** Omits the pause after the next {@code steps} steps. */
  final void burst(int steps) {
    burstSteps.set(steps);
  }

  /** Sleeps for a random time with the mean {@code average}. */
  final void pause(Duration average) {
    LockSupport.parkNanos((long) (random.nextDouble() * 2 * average.toNanos()));
  }

  /** The member that the client currently uses, if it is running. */
  final Optional<Endpoint> endpoint() {
    List<String> names = traffic.members().names();
    return traffic.members().find(names.get(context % names.size()));
  }

  final void move() {
    context++;
  }

  /** The recorded operation; empty if the member is down, so that nothing was sent. */
  final Optional<Operation> query(Request request) {
    Optional<Endpoint> endpoint = endpoint();
    if (endpoint.isEmpty()) {
      pause(PAUSE_WITHOUT_MEMBER);
      move();
      return Optional.empty();
    }
    Operation operation =
        traffic
            .recorder()
            .query(name(), workload, endpoint.get(), request, traffic.options().timeout());
    if (!operation.isOk() && chance(MOVES_AFTER_FAILURE)) {
      move();
    }
    return Optional.of(operation);
  }

  final Optional<Operation> query(Op op) {
    return query(new Request.Kv(op));
  }

  final Optional<Operation> query(TxnRequest txn) {
    return query(Op.nested(txn));
  }

  /** The entries that a read returned; empty if it failed. */
  final Optional<List<KeyValue>> read(Op.Range range) {
    return query(range)
        .filter(Operation::isOk)
        .map(operation -> ((RangeResult) operation.result()).keyValues());
  }
}
