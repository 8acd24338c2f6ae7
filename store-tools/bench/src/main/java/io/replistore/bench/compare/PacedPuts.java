package io.replistore.bench.compare;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.replistore.bench.compare.Instance.Command;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;

/**
 * One blocking caller that overwrites a key at a fixed rate. It does not catch up after a stall.
 */
final class PacedPuts {
  /** The times are those of {@link System#nanoTime}, which all processes share on Linux. */
  record Call(long begin, long end, boolean failed) {
    double millis() {
      return (end - begin) / 1e6;
    }
  }

  private final Future<List<Call>> calls;
  private volatile boolean isStopped;

  PacedPuts(Stage stage, long perSecond) {
    calls = Callers.THREADS.submit(() -> run(stage, SECONDS.toNanos(1) / perSecond));
  }

  private List<Call> run(Stage stage, long intervalNanos) {
    List<Call> all = new ArrayList<>();
    byte[] key = stage.listedKey();
    for (long due = System.nanoTime(); !isStopped; ) {
      long begin = System.nanoTime();
      boolean failed = false;
      try {
        stage.client().put(key, stage.value());
      } catch (Exception e) {
        System.err.println("a put failed: " + e);
        failed = true;
      }
      all.add(new Call(begin, System.nanoTime(), failed));
      due = Math.max(due + intervalNanos, System.nanoTime());
      while (System.nanoTime() < due) {
        LockSupport.parkNanos(due - System.nanoTime());
      }
    }
    return all;
  }

  /** Waits for the call in progress. */
  void stop() throws Exception {
    isStopped = true;
    calls.get();
  }

  List<Call> calls() throws Exception {
    return calls.get();
  }

  /** The calls of an {@link Instance} whose puts have stopped. */
  static List<Call> callsOf(ChildProcess instance) throws IOException {
    return List.of(Command.CALLS.query(instance, "", Call[].class));
  }
}
