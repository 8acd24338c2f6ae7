package io.replistore.examples.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** A client that continuously submits orders to any pod, and records which were accepted. */
final class Orders implements AutoCloseable {
  private static final Duration RESPONSE_TIMEOUT = Duration.ofMinutes(2);

  /** Leaves the pods CPU time for other work. */
  private static final Duration PAUSE = Duration.ofMillis(200);

  private final SmallKubernetes kubernetes;
  private final Thread thread = new Thread(this::run, "orders");
  private volatile boolean isOver;

  // @GuardedBy("this")
  private final List<String> accepted = new ArrayList<>();

  Orders(SmallKubernetes kubernetes) {
    this.kubernetes = kubernetes;
    thread.setDaemon(true);
    thread.start();
  }

  private void run() {
    for (int i = 0; !isOver; i++) {
      String order = "/orders/" + i;
      List<RunningPod> pods = kubernetes.pods();
      if (!pods.isEmpty() && pods.get(i % pods.size()).put(order) == 200) {
        accept(order);
      }
      LockSupport.parkNanos(PAUSE.toNanos());
    }
  }

  private synchronized void accept(String order) {
    accepted.add(order);
  }

  synchronized int count() {
    return accepted.size();
  }

  /** Waits until more orders are accepted: the cluster works. */
  void awaitMore() {
    int before = count();
    await("more orders").atMost(RESPONSE_TIMEOUT).until(() -> count() > before + 3);
  }

  /** Every pod must have every order that any pod has accepted. */
  void checkAll() throws InterruptedException {
    close();
    List<String> all;
    synchronized (this) {
      all = List.copyOf(accepted);
    }
    for (RunningPod pod : kubernetes.pods()) {
      assertThat(all).as("orders at %s", pod.name()).allMatch(order -> pod.get(order) == 200);
    }
  }

  @Override
  public void close() throws InterruptedException {
    isOver = true;
    thread.join();
  }
}
