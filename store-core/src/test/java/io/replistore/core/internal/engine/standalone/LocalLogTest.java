package io.replistore.core.internal.engine.standalone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.Bytes;
import io.replistore.api.StoreLimits;
import io.replistore.api.error.OverloadedException;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.PutOptions;
import io.replistore.core.internal.engine.TestState;
import io.replistore.core.internal.engine.request.Proposal;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.store.command.Command;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/** Fairness between threads that propose to a single-member store. */
class LocalLogTest {
  private static final Command PUT =
      new Command.Put(new Op.Put(Bytes.utf8("a"), Bytes.utf8("1"), PutOptions.DEFAULT), 0);

  /**
   * The number of commands that the busy writer makes before another arrives; enough to warm it up.
   */
  private static final int BEFORE = 2_000;

  private final List<String> applied = Collections.synchronizedList(new ArrayList<>());
  private final CountDownLatch resume = new CountDownLatch(1);

  @Test
  void propose_tooManyPending_isRejectedUntilOneIsApplied() throws InterruptedException {
    CountDownLatch begun = new CountDownLatch(1);
    Runnable gate =
        () -> {
          begun.countDown();
          waitToResume();
        };
    try (LocalState state =
        TestState.gatedBy(StoreLimits.builder().pendingRequestsMax(1).build(), gate)) {
      LocalLog log =
          new LocalLog(
              state, term -> OptionalLong.empty(), new CallerRunsDispatcher(state.ticker()));
      Thread first = start("first", log, 1);
      begun.await();

      assertThat(log.pendingCount()).isEqualTo(1);
      assertThatThrownBy(log.propose(new Proposal(PUT, Duration.ofSeconds(1)))::join)
          .cause()
          .isInstanceOf(OverloadedException.class);
      resume.countDown();
      first.join();
      assertThat(log.propose(new Proposal(PUT, Duration.ofSeconds(1)))).isCompleted();
    }
  }

  @Test
  void propose_concurrentWithABusyWriter_isAppliedNext() throws InterruptedException {
    try (LocalState state = TestState.gatedBy(StoreLimits.DEFAULT, this::recordAndWait)) {
      LocalLog log =
          new LocalLog(
              state, term -> OptionalLong.empty(), new CallerRunsDispatcher(state.ticker()));
      Thread busy = start("busy", log, 2 * BEFORE);
      await().until(() -> applied.size() == BEFORE);
      Thread other = start("other", log, 1);
      await().until(() -> other.getState() == Thread.State.WAITING);
      resume.countDown();
      busy.join();
      other.join();
    }
    assertThat(applied.indexOf("other")).isEqualTo(BEFORE);
  }

  private void recordAndWait() {
    applied.add(Thread.currentThread().getName());
    if (applied.size() == BEFORE) {
      waitToResume();
    }
  }

  private void waitToResume() {
    try {
      resume.await();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  private static Thread start(String name, LocalLog log, int commands) {
    Thread thread =
        new Thread(
            () -> {
              for (int i = 0; i < commands; i++) {
                log.propose(new Proposal(PUT, Duration.ofSeconds(1))).join();
              }
            },
            name);
    thread.start();
    return thread;
  }
}
