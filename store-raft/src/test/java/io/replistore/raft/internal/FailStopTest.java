package io.replistore.raft.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Role;
import io.replistore.api.error.MemoryExhaustedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.watch.WatchSignal;
import io.replistore.core.internal.common.util.ThreadFailures;
import io.replistore.core.internal.recipes.Proxies;
import io.replistore.raft.ChangingCluster;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.common.context.PauseGate;
import io.replistore.raft.internal.io.MemberEnvironment;
import io.replistore.raft.internal.io.jraft.NodeProgress;
import io.replistore.raft.internal.io.memory.MemoryDisk;
import io.replistore.raft.internal.io.transport.inprocess.InProcessNetwork;
import io.replistore.raft.shaded.alipay.sofa.jraft.FSMCaller;
import io.replistore.raft.shaded.alipay.sofa.jraft.option.BallotBoxOptions;
import io.replistore.raft.shaded.alipay.sofa.jraft.util.ThreadPoolsFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A jraft thread gets a transient {@link OutOfMemoryError}. */
class FailStopTest {
  @TempDir Path directory;

  /** Controls whether the next allocation fails. */
  private final AtomicBoolean isExhausted = new AtomicBoolean();

  private void allocate(long index) {
    if (isExhausted.compareAndSet(true, false)) {
      throw new OutOfMemoryError("on purpose");
    }
  }

  private RaftMember open() {
    RaftStoreConfig config =
        RaftStoreConfig.builder()
            .clusterName("fail-stop")
            .self("a", "127.0.0.1:1")
            .dataDirectory(directory)
            .build();
    RaftMember member =
        RaftMember.open(
            config,
            MemberEnvironment.on(
                new MemoryDisk(directory), new InProcessNetwork(1), new PauseGate()));
    member.store().kv().put("k", "v");
    return member;
  }

  /** The entry has an index but would never be written, and the node would accept no more. */
  @Test
  void put_outOfMemoryWhileAppending_memberStops() {
    RaftMember member = open();
    member.node().get().progress().log().addLastLogIndexListener(this::allocate);

    assertStopsWithNextPut(member);
  }

  @Test
  void put_outOfMemoryWhileReportingTheApply_memberStops() {
    RaftMember member = open();
    member.node().get().progress().applier().addLastAppliedLogIndexListener(this::allocate);

    assertStopsWithNextPut(member);
  }

  @Test
  void raftTimer_taskThrowsError_memberStops() {
    assertStopsAfterErrorOn((member, task) -> {
      var _ = member.node().get().node().getTimerManager().schedule(task, 0, TimeUnit.SECONDS);
    });
  }

  @Test
  void pool_taskThrowsError_memberStops() {
    assertStopsAfterErrorOn((member, task) ->
        member.node().get().node().getOptions().getAppendEntriesExecutors().next().execute(task));
  }

  @Test
  void sharedPool_taskThrowsError_memberStops() {
    assertStopsAfterErrorOn((member, task) -> {
      var _ = ThreadPoolsFactory.runInThread("fail-stop", task);
    });
  }

  private void assertStopsAfterErrorOn(BiConsumer<RaftMember, Runnable> executor) {
    RaftMember member = open();
    try (ReplicatedStore store = member.store()) {
      List<WatchSignal> signals = new CopyOnWriteArrayList<>();
      store.watch().prefix("other", signals::add);

      isExhausted.set(true);
      executor.accept(member, () -> allocate(0));

      // Awaitility would rethrow the error that ends the thread, and JUnit abort the whole run.
      ConditionFactory despiteError = await().dontCatchUncaughtExceptions();
      despiteError.until(() -> store.status().failure().isPresent());
      assertThat(store.status().failure()).containsInstanceOf(MemoryExhaustedException.class);
      assertThat(store.cluster().localHealth().healthy()).isFalse();
      despiteError.until(() -> !member.node().get().node().isLeader());
      despiteError.until(() -> signals.stream().anyMatch(WatchSignal.Closed.class::isInstance));
    }
  }

  /** The thread that failed may have had no memory for more than recording its error. */
  @Test
  void status_errorIsOnlyRecorded_failsLiveness() {
    RaftMember member = open();
    try (ReplicatedStore store = member.store()) {
      member
          .node()
          .get()
          .node()
          .getOptions()
          .getAppendEntriesExecutors()
          .next()
          .execute(() -> ThreadFailures.ofThread().record(new OutOfMemoryError("on purpose")));

      await().until(() -> store.status().failure().isPresent());
      assertThat(store.cluster().isReady()).isFalse();
      assertThatThrownBy(() -> store.kv().put("k", "later"))
          .isInstanceOf(MemoryExhaustedException.class);
    }
  }

  private void assertStopsWithNextPut(RaftMember member) {
    isExhausted.set(true);
    var _ = member.store().async().kv().put("k", "next");

    await().until(() -> member.store().status().role() == Role.STOPPED);
    assertThatThrownBy(() -> member.store().kv().put("k", "later"))
        .isInstanceOf(MemoryExhaustedException.class);
    member.store().close();
  }

  /** The thread would keep the replicator's lock and block all other threads. */
  @Test
  void put_outOfMemoryWhileCountingAcknowledgements_anotherMemberLeads() {
    try (ChangingCluster cluster = ChangingCluster.calm(directory, "a", "b", "c")) {
      String former = cluster.leader();
      NodeProgress progress = cluster.member(former).node().get().progress();
      cluster.member(former).store().kv().put("k", "v");
      BallotBoxOptions options = progress.ballots().options();
      options.setLastCommittedIndex(progress.committedIndex());
      options.setWaiter(
          Proxies.of(
              FSMCaller.class,
              progress.applier(),
              (method, args) -> {
                if (method.getName().equals("onCommitted") && !isWriter()) {
                  allocate((Long) args[0]);
                }
                return Proxies.call(progress.applier(), method, args);
              }));
      assertThat(progress.ballots().init(options)).isTrue();

      isExhausted.set(true);
      ReplicatedStore leader = cluster.member(former).store();
      assertThatThrownBy(
              () -> {
                while (true) {
                  leader.kv().put("k", "next");
                }
              })
          .isInstanceOf(StoreException.class);

      await().until(() -> leader.status().role() == Role.STOPPED);
      String follower = cluster.others(former).get(0);
      cluster.member(follower).store().kv().put("k", "later");
    }
  }

  /**
   * Whether this is the log writer thread. It counts the leader's own acknowledgement and holds no
   * replicator lock.
   */
  private static boolean isWriter() {
    return Thread.currentThread().getName().contains("LogManager");
  }
}
