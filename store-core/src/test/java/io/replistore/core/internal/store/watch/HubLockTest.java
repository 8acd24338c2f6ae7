package io.replistore.core.internal.store.watch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

final class HubLockTest {
  private final HubLock lock = new HubLock();

  /** A woken virtual thread may wait a long time for a carrier. */
  @Test
  void runAsStore_lockIsFree_doesNotWaitForTheNextInLineToWake() throws InterruptedException {
    boolean wasFirst = false;
    for (int i = 0; i < 50 && !wasFirst; i++) {
      wasFirst = isStoreFirst();
    }
    assertThat(wasFirst).isTrue();
  }

  /** Whether the store got the lock again before the thread that was woken for it. */
  private boolean isStoreFirst() throws InterruptedException {
    List<String> order = new CopyOnWriteArrayList<>();
    Thread inLine = new Thread(() -> lock.run(() -> order.add("application")));
    lock.runAsStore(() -> {
      inLine.start();
      Awaitility.await().until(() -> inLine.getState() == Thread.State.WAITING);
    });
    lock.runAsStore(() -> order.add("store"));
    inLine.join();
    return order.get(0).equals("store");
  }
}
