package io.replistore.raft.internal.data.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.core.OwnThread;
import io.replistore.raft.shaded.alipay.sofa.jraft.Status;
import io.replistore.raft.shaded.alipay.sofa.jraft.core.NodeImpl;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.PeerId;
import io.replistore.raft.shaded.alipay.sofa.jraft.error.RaftError;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.SnapshotExecutor;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.SnapshotStorage;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RejectedSnapshotsTest {
  private static final PeerId PEER = new PeerId("b", 1);
  private static final Status REJECTION = new Status(RaftError.EINTERNAL, "any text");

  private final AtomicInteger checks = new AtomicInteger();
  private final CompletableFuture<Void> isRead = new CompletableFuture<>();

  /** A node with snapshots on a slow disk. */
  private final NodeImpl node =
      new NodeImpl("rejected", new PeerId("a", 1)) {
        @Override
        public SnapshotExecutor snapshotExecutor() {
          Class<?>[] types = {SnapshotExecutor.class, SnapshotStorage.class};
          return (SnapshotExecutor)
              Proxy.newProxyInstance(
                  getClass().getClassLoader(), types, RejectedSnapshotsTest.this::response);
        }
      };

  private @Nullable Object response(Object proxy, Method method, Object @Nullable [] arguments) {
    if (method.getName().equals("getSnapshotStorage")) {
      return proxy;
    }
    checks.incrementAndGet();
    isRead.join();
    return null;
  }

  @Test
  void onError_aSnapshotIsBeingChecked_blocksNoOtherThread() {
    Queue<Runnable> tasks = new ArrayDeque<>();
    RejectedSnapshots rejected =
        new RejectedSnapshots(node, PEER::equals, new SnapshotReads(tasks::add), () -> true);
    rejected.onError(PEER, REJECTION);
    rejected.onError(PEER, REJECTION);

    CompletableFuture<Void> first = OwnThread.run(tasks.remove()::run);
    await().until(() -> checks.get() == 1);
    CompletableFuture<Void> second = OwnThread.run(tasks.remove()::run);
    try {
      await().until(second::isDone);
    } finally {
      isRead.complete(null);
    }
    first.join();
    assertThat(checks).hasValue(1);
  }

  @Test
  void onError_executorIsSaturated_isLeftToTheNextRejection() {
    RejectedSnapshots rejected =
        new RejectedSnapshots(
            node,
            PEER::equals,
            new SnapshotReads(task -> {
              throw new RejectedExecutionException("full");
            }),
            () -> true);
    isRead.complete(null);

    rejected.onError(PEER, REJECTION);

    assertThat(checks).hasValue(0);
  }

  @Test
  void onError_noSnapshotIsBeingSentToThatPeer_verifiesNothing() {
    Queue<Runnable> tasks = new ArrayDeque<>();
    RejectedSnapshots rejected =
        new RejectedSnapshots(node, PEER::equals, new SnapshotReads(tasks::add), () -> true);

    rejected.onError(new PeerId("c", 1), REJECTION);

    assertThat(tasks).isEmpty();
  }
}
