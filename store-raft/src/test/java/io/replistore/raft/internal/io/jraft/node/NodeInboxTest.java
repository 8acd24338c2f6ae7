package io.replistore.raft.internal.io.jraft.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.raft.shaded.alipay.sofa.jraft.Status;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.Task;
import io.replistore.raft.shaded.alipay.sofa.jraft.error.RaftError;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A node that was never started has no task queue, like one that has shut down. */
class NodeInboxTest {
  private final NodeInbox inbox = new NodeInbox(GuardedNodeTest.node());
  private final List<Status> reported = new ArrayList<>();
  private final Task task = new Task(ByteBuffer.allocate(1), reported::add);

  @Test
  void add_nodeHasShutDown_reportsIt() {
    inbox.close();
    inbox.add(task);

    assertThat(reported).extracting(Status::getRaftError).containsExactly(RaftError.ENODESHUTDOWN);
  }

  @Test
  void add_nodeShutsDownBeforeTheNetworkThreadRuns_reportsIt() {
    List<Runnable> network = new ArrayList<>();
    inbox.setInlineAppend(network::add);
    inbox.add(task);

    inbox.close();
    network.forEach(Runnable::run);

    assertThat(reported).extracting(Status::getRaftError).containsExactly(RaftError.ENODESHUTDOWN);
  }
}
