package io.replistore.raft.internal;

import static io.replistore.raft.ChangingCluster.id;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.error.StoreException;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.raft.ChangingCluster;
import io.replistore.raft.internal.common.context.RaftPort;
import io.replistore.raft.internal.io.jraft.node.JRaftNode;
import io.replistore.raft.internal.io.jraft.node.JRaftPort;
import io.replistore.raft.internal.io.jraft.node.Transfers;
import io.replistore.raft.shaded.alipay.sofa.jraft.Status;
import io.replistore.raft.shaded.alipay.sofa.jraft.error.RaftError;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whether a failed proposal is reported as not appended, on real Raft nodes. */
class ProposalOutcomeTest {
  private static final byte[] ENTRY = {1};

  @TempDir Path root;
  private final JRaftPort port = new JRaftPort(Runnable::run, Runnable::run, 1);
  private ChangingCluster cluster;
  private String follower;
  private JRaftNode leader;
  private long term;

  private static final class Listener implements RaftPort.EntryListener {
    private final CompletableFuture<String> result = new CompletableFuture<>();

    @Override
    public void onApplied(List<Outcome> outcomes) {
      result.complete("applied");
    }

    @Override
    public void onNotProposed(@Nullable StoreException failure) {
      result.complete(failure == null ? "retry" : failure.getClass().getSimpleName());
    }

    @Override
    public void onUnknown(String reason) {
      result.complete("unknown");
    }

    String result() {
      return result.orTimeout(1, TimeUnit.MINUTES).join();
    }
  }

  @BeforeEach
  void open() {
    cluster = ChangingCluster.calm(root, "a", "b");
    String name = cluster.leader();
    cluster.get(name).kv().put("k", "v");
    follower = cluster.others(name).get(0);
    leader = cluster.member(name).node().get();
    term = leader.node().currentTerm();
    port.connect(leader);
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private Listener propose(long inTerm) {
    Listener listener = new Listener();
    port.propose(ENTRY, inTerm, listener);
    return listener;
  }

  @Test
  void propose_rejectedBeforeTheAppend_isNotProposed() {
    assertThat(propose(term + 1).result()).as("another term").isEqualTo("retry");

    Listener busy = new Listener();
    port.new ProposalClosure(ByteBuffer.wrap(ENTRY), busy).run(new Status(RaftError.EBUSY, ""));
    assertThat(busy.result()).as("a full log").isEqualTo("OverloadedException");

    port.connect(cluster.member(follower).node().get());
    assertThat(propose(term).result()).as("a follower").isEqualTo("retry");

    cluster.kill(follower);
    assertThat(propose(term).result()).as("a closed node").isEqualTo("retry");

    port.connect(leader);
    assertThat(Transfers.of(leader).transferTo(id(follower))).isTrue();
    assertThat(propose(term).result()).as("a transfer").isEqualTo("retry");
  }

  @Test
  void propose_leaderStepsDownAfterTheAppend_isUnknown() {
    cluster.isolate(follower);
    long before = leader.node().logManager().getLastLogIndex();
    Listener listener = propose(term);
    await().until(() -> leader.node().logManager().getLastLogIndex() > before);

    leader.fail();

    assertThat(listener.result()).isEqualTo("unknown");
  }
}
