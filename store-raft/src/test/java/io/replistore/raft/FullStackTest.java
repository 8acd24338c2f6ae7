package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.StoreException;
import io.replistore.core.OwnThread;
import io.replistore.raft.testing.TestCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A thread of the application has no stack left for what it asks the store. */
@Tag("heavy")
class FullStackTest {
  /**
   * Makes {@code request} at each depth of the stack, from its end on, until there is room for it.
   * Returns whether there was.
   */
  private static boolean isMade(Runnable request, int depth) {
    if (depth == Integer.MAX_VALUE) {
      return false;
    }
    try {
      if (isMade(request, depth + 1)) {
        return true;
      }
    } catch (StackOverflowError e) {
      // The end of the stack.
    }
    try {
      request.run();
      return true;
    } catch (StackOverflowError | StoreException e) {
      return false;
    }
  }

  private static void assertServes(Runnable request, ReplicatedStore store) {
    // A class whose initialization fails for want of stack cannot be used again.
    request.run();
    assertThat(OwnThread.call(() -> isMade(request, 0)).join()).isTrue();

    store.kv().put("k", "v");
    assertThat(store.kv().get("k").utf8()).isEqualTo("v");
  }

  @Test
  void get_stackIsFull_laterOnesAreServed() {
    try (TestCluster cluster = TestCluster.open()) {
      ReplicatedStore leader = cluster.leader().store();
      assertServes(() -> leader.kv().get("k"), leader);
    }
  }

  @Test
  void put_stackIsFull_laterOnesAreServed() {
    try (TestCluster cluster = TestCluster.open()) {
      ReplicatedStore leader = cluster.leader().store();
      assertServes(() -> leader.kv().put("k", "v"), leader);
    }
  }
}
