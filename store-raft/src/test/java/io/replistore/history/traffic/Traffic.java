package io.replistore.history.traffic;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** The running clients, and their shared state. */
public final class Traffic {
  private final Members members;
  private final Recorder recorder;
  private final TrafficOptions options;
  private final AtomicBoolean over = new AtomicBoolean();
  private final Map<Client, Thread> threads = new LinkedHashMap<>();
  private final Map<String, Object> shared = new ConcurrentHashMap<>();
  private final AtomicLong compacted = new AtomicLong();
  private final WholeWatches wholeWatches;
  private volatile boolean compacts = true;

  /** Starts no client yet. */
  public Traffic(
      Members members, Recorder recorder, WholeWatches wholeWatches, TrafficOptions options) {
    this.members = members;
    this.recorder = recorder;
    this.wholeWatches = wholeWatches;
    this.options = options;
  }

  /** Starts the clients of a workload. The seed determines all their choices. */
  public void start(Workload workload, int clients) {
    for (int i = 0; i < clients; i++) {
      Client client = workload.client(this, i);
      Thread thread = new Thread(client, client.name());
      threads.put(client, thread);
      thread.start();
    }
  }

  /** Wakes all clients, and lets each omit its next {@code steps} pauses. */
  public void burst(int steps) {
    threads.forEach((client, thread) -> {
      client.burst(steps);
      LockSupport.unpark(thread);
    });
  }

  /** Lets every client finish its current step, and waits for that. */
  public void stop() throws InterruptedException {
    over.set(true);
    for (Thread thread : threads.values()) {
      thread.join();
    }
  }

  /** Retains the history that is written during {@code action}. */
  public void withoutCompaction(Runnable action) {
    boolean before = compacts;
    compacts = false;
    try {
      action.run();
    } finally {
      compacts = before;
    }
  }

  boolean compacts() {
    return compacts;
  }

  boolean isOver() {
    return over.get();
  }

  Members members() {
    return members;
  }

  Recorder recorder() {
    return recorder;
  }

  TrafficOptions options() {
    return options;
  }

  Duration ttl() {
    return options.leaseTtl();
  }

  /** The state that the clients of a workload share, created on first use. */
  @SuppressWarnings("unchecked")
  <T> T shared(Class<T> type, java.util.function.Supplier<T> made) {
    return (T) shared.computeIfAbsent(type.getName(), name -> made.get());
  }

  /** The revision up to which at least one member's watch has recorded the log. */
  long logged() {
    return wholeWatches.covered();
  }

  /** The highest revision at which a compaction was requested. */
  AtomicLong compacted() {
    return compacted;
  }
}
