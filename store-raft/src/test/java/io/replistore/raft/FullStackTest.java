package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.StoreException;
import io.replistore.core.OwnThread;
import io.replistore.raft.testing.TestCluster;
import org.junit.jupiter.api.Test;

/** An application thread overflows its stack inside a call to the store. */
class FullStackTest {
  /**
   * Runs {@code request} at each stack depth, deepest first, until it fits. Returns whether it ever
   * did.
   */
  private static boolean fitsOnStack(Runnable request, int depth) {
    if (depth == Integer.MAX_VALUE) {
      return false;
    }
    try {
      if (fitsOnStack(request, depth + 1)) {
        return true;
      }
    } catch (StackOverflowError e) {
      // Stack exhausted.
    }
    try {
      request.run();
      return true;
    } catch (StackOverflowError | StoreException e) {
      return false;
    }
  }

  private static void assertServes(Runnable request, ReplicatedStore store) {
    // A class whose initialization overflows the stack cannot be used again.
    request.run();
    assertThat(OwnThread.call(() -> fitsOnStack(request, 0)).join()).isTrue();

    store.kv().put("k", "v");
    assertThat(store.kv().get("k").utf8()).isEqualTo("v");
  }

  @Test
  void get_stackOverflows_laterReadsAreServed() {
    try (TestCluster cluster = TestCluster.open()) {
      ReplicatedStore leader = cluster.leader().store();
      assertServes(() -> leader.kv().get("k"), leader);
    }
  }

  @Test
  void put_stackOverflows_laterWritesAreServed() {
    try (TestCluster cluster = TestCluster.open()) {
      ReplicatedStore leader = cluster.leader().store();
      assertServes(() -> leader.kv().put("k", "v"), leader);
    }
  }
}
