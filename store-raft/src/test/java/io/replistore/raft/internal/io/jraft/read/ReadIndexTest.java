package io.replistore.raft.internal.io.jraft.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.raft.internal.io.jraft.NodeProgress;
import io.replistore.raft.internal.io.jraft.node.GuardedNode;
import io.replistore.raft.internal.io.jraft.node.GuardedNodeTest;
import io.replistore.raft.shaded.alipay.sofa.jraft.FSMCaller;
import io.replistore.raft.shaded.alipay.sofa.jraft.core.BallotBox;
import io.replistore.raft.shaded.alipay.sofa.jraft.core.NodeImpl;
import io.replistore.raft.shaded.alipay.sofa.jraft.core.State;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.LogManager;
import java.lang.reflect.Field;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReadIndexTest {
  /** A stub for a collaborator that is never called. */
  private static <T> T idle(Class<T> type) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(), new Class<?>[] {type}, (proxy, method, args) -> null));
  }

  /** Otherwise the caller would wait forever, and so would all later reads. */
  @Test
  void read_requestThrows_theListenerIsNotified() throws ReflectiveOperationException {
    GuardedNode broken = GuardedNodeTest.node();
    Field state = NodeImpl.class.getDeclaredField("state");
    state.setAccessible(true);
    state.set(broken, State.STATE_LEADER); // The node was never started, so it has no peers.
    NodeProgress parts =
        new NodeProgress(new BallotBox(), idle(FSMCaller.class), idle(LogManager.class));
    ReadIndex reads = new ReadIndex(broken, parts, Runnable::run, Runnable::run);
    List<Boolean> reported = new ArrayList<>();

    assertThatThrownBy(() -> reads.read(reported::add)).isInstanceOf(NullPointerException.class);

    assertThat(reported).containsExactly(false);
  }
}
