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

/** Asks for one thing after the other, always waiting for the answer. */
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

  /** Tidies up; called when the client has stopped. */
  void leave() throws IOException {}

  /** One round of what the client does; it may ask several times. */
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

  /** A text that nobody else writes. */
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
        // What is not asked through the recorder: watches, sessions, locks. The member may be gone.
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

  /** Waits, for {@code average} on average. */
  final void pause(Duration average) {
    LockSupport.parkNanos((long) (random.nextDouble() * 2 * average.toNanos()));
  }

  /** The member that the client asks at present, if it runs. */
  final Optional<Endpoint> endpoint() {
    List<String> names = traffic.members().names();
    return traffic.members().find(names.get(context % names.size()));
  }

  final void move() {
    context++;
  }

  /** What came of a request; empty if the member does not run, so that nobody was asked. */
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

  /** The entries that a read answered; empty if it did not. */
  final Optional<List<KeyValue>> read(Op.Range range) {
    return query(range)
        .filter(Operation::isOk)
        .map(operation -> ((RangeResult) operation.result()).keyValues());
  }
}
