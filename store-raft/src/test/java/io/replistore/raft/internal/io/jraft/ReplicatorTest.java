package io.replistore.raft.internal.io.jraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.core.internal.recipes.Proxies;
import io.replistore.raft.internal.io.jraft.node.GuardedNode;
import io.replistore.raft.shaded.alipay.sofa.jraft.Status;
import io.replistore.raft.shaded.alipay.sofa.jraft.core.BallotBox;
import io.replistore.raft.shaded.alipay.sofa.jraft.core.NodeImpl;
import io.replistore.raft.shaded.alipay.sofa.jraft.core.NodeMetrics;
import io.replistore.raft.shaded.alipay.sofa.jraft.core.Replicator;
import io.replistore.raft.shaded.alipay.sofa.jraft.core.ReplicatorType;
import io.replistore.raft.shaded.alipay.sofa.jraft.core.Scheduler;
import io.replistore.raft.shaded.alipay.sofa.jraft.core.State;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.LogEntry;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.LogId;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.PeerId;
import io.replistore.raft.shaded.alipay.sofa.jraft.error.RaftException;
import io.replistore.raft.shaded.alipay.sofa.jraft.option.RaftOptions;
import io.replistore.raft.shaded.alipay.sofa.jraft.option.ReplicatorOptions;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RaftClientService;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowResponse;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcResponseClosure;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.LogManager;
import io.replistore.raft.shaded.alipay.sofa.jraft.util.ThreadId;
import io.replistore.raft.shaded.protobuf.Message;
import java.lang.reflect.Method;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/**
 * The patches to jraft's replicator. Every path reads the leader's term, so that is where a failure
 * is injected.
 */
class ReplicatorTest {
  private static final long TERM = 1;
  private static final Error NO_MEMORY = new OutOfMemoryError("injected");
  private static final Message ACCEPTED =
      AppendEntriesResponse.newBuilder().setTerm(TERM).setSuccess(true).build();

  private record Call(Object request, RpcResponseClosure<Message> done) {
    void respond(Message response) {
      done.setResponse(response);
      done.run(Status.OK());
    }
  }

  private final List<Call> calls = new CopyOnWriteArrayList<>();
  private final List<Runnable> timers = new CopyOnWriteArrayList<>();
  private final AtomicInteger cancelledTimers = new AtomicInteger();
  private final CompletableFuture<Throwable> steppedDown = new CompletableFuture<>();
  private volatile Runnable onTermRead = () -> {};
  private volatile State state = State.STATE_LEADER;
  private volatile long lastIndex;

  @Test
  void wake_error_unlocksAndStepsDown() {
    ThreadId replicator = idle();

    assertUnlocksAndStepsDown(replicator, () -> Replicator.wake(replicator));
  }

  @Test
  void wake_runtimeException_unlocksWithoutSteppingDown() {
    ThreadId replicator = idle();
    failWithoutAnError();

    assertThatThrownBy(() -> Replicator.wake(replicator)).hasMessage("injected");

    assertThat(replicator.isLocked()).isFalse();
    assertThat(steppedDown).isNotDone();
  }

  @Test
  void appendResponse_error_unlocksAndStepsDown() {
    ThreadId replicator = start();

    assertUnlocksAndStepsDown(replicator, () -> lastCall().respond(ACCEPTED));
  }

  @Test
  void heartbeatResponse_error_unlocksAndStepsDown() {
    ThreadId replicator = idle();
    timers.get(0).run();
    await().until(() -> GuardedNode.isHeartbeat(lastCall().request()) && !replicator.isLocked());

    assertUnlocksAndStepsDown(replicator, () -> lastCall().respond(ACCEPTED));
  }

  @Test
  void heartbeatResponse_runtimeException_schedulesTheNextHeartbeat() {
    ThreadId replicator = idle();
    timers.get(0).run();
    await().until(() -> GuardedNode.isHeartbeat(lastCall().request()) && !replicator.isLocked());
    failWithoutAnError();

    assertThatThrownBy(() -> lastCall().respond(ACCEPTED)).hasMessage("injected");

    assertThat(timers).hasSize(2);
  }

  @Test
  void heartbeat_runtimeException_schedulesTheNextHeartbeat() {
    idle();
    failWithoutAnError();

    assertThatThrownBy(((Replicator.Heartbeat) timers.get(0))::send).hasMessage("injected");

    assertThat(timers).hasSize(2);
  }

  @Test
  void timeoutNowResponse_error_unlocksAndStepsDown() {
    ThreadId replicator = idle();
    Replicator.transferLeadership(replicator, 0);
    Message response = TimeoutNowResponse.newBuilder().setTerm(TERM).setSuccess(true).build();

    assertUnlocksAndStepsDown(replicator, () -> lastCall().respond(response));
  }

  @Test
  void heartbeat_error_unlocksAndStepsDown() {
    ThreadId replicator = idle();
    exhaustMemory();

    timers.get(0).run();

    assertSteppedDown();
    assertThat(replicator.isLocked()).isFalse();
  }

  @Test
  void start_error_cancelsHeartbeatsAndStepsDown() {
    exhaustMemory();

    assertThatThrownBy(this::start).isSameAs(NO_MEMORY);

    assertThat(cancelledTimers).hasValue(timers.size()).hasPositiveValue();
    assertSteppedDown();
  }

  @Test
  void readHeartbeat_error_unlocksWithoutSteppingDown() {
    ThreadId replicator = idle();

    assertUnlocks(replicator, () -> Replicator.sendHeartbeat(replicator, null));
    assertThat(steppedDown).isNotDone();
  }

  @Test
  void timeoutNow_error_unlocks() {
    ThreadId replicator = idle();

    assertUnlocks(replicator, () -> Replicator.transferLeadership(replicator, 0));
  }

  @Test
  void heartbeat_nodeIsNoLongerLeader_stopsTheReplicator() {
    idle();
    int sent = calls.size();
    state = State.STATE_ERROR;

    timers.get(0).run();

    await().until(() -> cancelledTimers.get() > 0 || calls.size() > sent);
    assertThat(calls).hasSize(sent);
  }

  @Test
  void wakeAndUnlock_afterTakingOver_sendsOnTheCallingThread() {
    ThreadId replicator = idle();
    assertThat(Replicator.takeOverWaking(replicator)).isTrue();
    lastIndex = 1;

    replicator.lock();
    Replicator.wakeAndUnlock(replicator);

    assertThat(((AppendEntriesRequest) lastCall().request()).getEntriesCount()).isEqualTo(1);
    assertThat(replicator.isLocked()).isFalse();
  }

  private void assertUnlocksAndStepsDown(ThreadId replicator, ThrowingCallable action) {
    assertUnlocks(replicator, action);
    assertSteppedDown();
  }

  private void assertUnlocks(ThreadId replicator, ThrowingCallable action) {
    exhaustMemory();
    assertThatThrownBy(action).isSameAs(NO_MEMORY);
    assertThat(replicator.isLocked()).as("locked").isFalse();
  }

  private void assertSteppedDown() {
    await("the leader steps down").until(steppedDown::isDone);
    assertThat(steppedDown.join()).isSameAs(NO_MEMORY);
  }

  private void failWithoutAnError() {
    onTermRead =
        () -> {
          throw new IllegalStateException("injected");
        };
  }

  private void exhaustMemory() {
    onTermRead =
        () -> {
          throw NO_MEMORY;
        };
  }

  private Call lastCall() {
    return calls.get(calls.size() - 1);
  }

  /** A replicator whose follower has accepted the probe, and which waits for new entries. */
  private ThreadId idle() {
    ThreadId replicator = start();
    lastCall().respond(ACCEPTED);
    return replicator;
  }

  private ThreadId start() {
    ReplicatorOptions options =
        new ReplicatorOptions() {
          @Override
          public long getTerm() {
            onTermRead.run();
            return TERM;
          }
        };
    options.setGroupId("replicator");
    options.setServerId(new PeerId("a", 1));
    options.setPeerId(new PeerId("b", 1));
    options.setReplicatorType(ReplicatorType.Follower);
    options.setNode(new Leader());
    options.setBallotBox(new BallotBox());
    options.setLogManager(Proxies.of(LogManager.class, null, this::onLog));
    options.setRaftRpcService(Proxies.of(RaftClientService.class, null, this::onRpc));
    options.setTimerManager(Proxies.of(Scheduler.class, null, this::onSchedule));
    return Replicator.start(options, new RaftOptions());
  }

  private Object onLog(Method method, Object[] args) {
    return switch (method.getName()) {
      case "getLastLogIndex" -> lastIndex;
      case "getTerm" -> args[0].equals(0L) ? 0L : TERM;
      case "getEntry" -> (long) args[0] > lastIndex ? null : entry((long) args[0]);
      case "getFirstLogIndex", "wait" -> 1L;
      case "removeWaiter" -> true;
      default -> throw new AssertionError(method);
    };
  }

  private static LogEntry entry(long index) {
    LogEntry entry = new LogEntry(EntryType.ENTRY_TYPE_NO_OP);
    entry.setId(new LogId(index, TERM));
    return entry;
  }

  @SuppressWarnings("unchecked")
  private Object onRpc(Method method, Object[] args) {
    if (method.getName().equals("connect")) {
      return true;
    }
    calls.add(new Call(args[1], (RpcResponseClosure<Message>) args[3]));
    return new CompletableFuture<Message>();
  }

  private Object onSchedule(Method method, Object[] args) {
    timers.add((Runnable) args[0]);
    return Proxies.of(
        ScheduledFuture.class, null, (cancel, _) -> cancelledTimers.incrementAndGet() > 0);
  }

  private final class Leader extends NodeImpl {
    Leader() {
      super("replicator", new PeerId("a", 1));
    }

    @Override
    public NodeMetrics getNodeMetrics() {
      return new NodeMetrics(false);
    }

    @Override
    public State getNodeState() {
      return state;
    }

    @Override
    public void onError(RaftException error) {
      steppedDown.complete(error.getCause());
    }
  }
}
