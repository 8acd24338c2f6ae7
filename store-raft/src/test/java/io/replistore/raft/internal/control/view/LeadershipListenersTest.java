package io.replistore.raft.internal.control.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.Role;
import io.replistore.api.cluster.Subscription;
import io.replistore.core.internal.engine.state.LocalAttributes;
import io.replistore.core.time.ManualTicker;
import io.replistore.raft.internal.common.context.FakeContext;
import io.replistore.raft.internal.common.context.LeaderTracker;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.control.health.FakeHealth;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

/** The notifications that listeners receive, depending on when their thread runs. */
class LeadershipListenersTest {
  private static final MemberId A = MemberId.of("a");
  private static final MemberId B = MemberId.of("b");

  private final LeaderTracker leadership = new LeaderTracker(A);
  private final Queue<Runnable> tasks = new ArrayDeque<>();
  private final List<String> received = new ArrayList<>();

  private ClusterView view(Executor events) {
    Members members = new Members("c", A, Map.of(A, "127.0.0.1:1", B, "127.0.0.1:2"));
    MemberContext context = new FakeContext(members, leadership, new ManualTicker()).get();
    return new ClusterView(
        new ClusterParts(
            context,
            () -> Role.FOLLOWER,
            null,
            FakeHealth.view(context),
            null,
            null,
            null,
            null,
            null,
            null),
        new LocalAttributes(),
        events);
  }

  private Subscription listen(ClusterView view) {
    return view.addListener(
        (leader, term) -> received.add(leader.map(MemberId::name).orElse("none") + "@" + term));
  }

  private void runTasks() {
    for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
      task.run();
    }
  }

  @Test
  void addListener_thenChanges_reportsTheCurrentStateAndEachChange() {
    leadership.follow(B, 1);
    listen(view(Runnable::run));
    leadership.follow(null, 2);
    leadership.lead(3);

    assertThat(received).containsExactly("b@1", "none@2", "a@3");
  }

  @Test
  void changesBeforeTheListenerRuns_areReportedOnceAndInOrder() {
    listen(view(tasks::add));
    leadership.follow(B, 1);
    leadership.follow(null, 2);
    runTasks();
    leadership.lead(3);
    runTasks();

    assertThat(received).containsExactly("none@2", "a@3");
  }

  @Test
  void manyChangesBeforeTheListenerRuns_queueOneTask() {
    listen(view(tasks::add));
    for (int term = 1; term < 1_000; term++) {
      leadership.follow(B, term);
    }

    assertThat(tasks).hasSize(1);
    runTasks();
    assertThat(received).containsExactly("b@999");
  }

  @Test
  void changeNotYetPublished_doesNotCallListeners() {
    leadership.follow(A, 1);
    listen(view(Runnable::run));
    leadership.lead(1);

    assertThat(received).containsExactly("a@1");
  }

  @Test
  void closedSubscriptionOrStore_isNotCalled() {
    ClusterView view = view(tasks::add);
    listen(view).close();
    runTasks();
    listen(view);
    view.close();
    runTasks();

    assertThat(received).isEmpty();
  }

  @Test
  void addListener_afterExecutorShutdown_isNeverCalled() {
    listen(
        view(task -> {
          throw new RejectedExecutionException();
        }));

    assertThat(received).isEmpty();
  }
}
