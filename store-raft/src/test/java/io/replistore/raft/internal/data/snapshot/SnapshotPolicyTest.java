package io.replistore.raft.internal.data.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SnapshotPolicyTest {
  private static final long ENTRIES = 10;
  private static final long BYTES = 1_000;

  private boolean logNeeded;
  private boolean isBusy;
  private int begun;
  private final SnapshotPolicy policy =
      new SnapshotPolicy(ENTRIES, BYTES, () -> logNeeded, this::execute);

  @BeforeEach
  void listen() {
    policy.onDue(() -> begun++);
  }

  private void execute(Runnable task) {
    if (isBusy) {
      throw new RejectedExecutionException("busy");
    }
    task.run();
  }

  private void apply(long entries, long bytes) {
    policy.count(entries, bytes);
    policy.check();
  }

  @Test
  void check_entriesOrBytes_beginsAtTheFirstThreshold() {
    apply(ENTRIES - 1, BYTES - 1);
    assertThat(begun).isZero();
    apply(1, 0);
    assertThat(begun).isEqualTo(1);

    policy.onFinished();
    apply(1, BYTES);
    assertThat(begun).isEqualTo(2);
  }

  @Test
  void check_whileASnapshotIsRunning_beginsTheNextAfterIt() {
    apply(ENTRIES, 0);
    apply(ENTRIES, 0);
    assertThat(begun).isEqualTo(1);

    policy.onFinished();
    policy.check();
    assertThat(begun).isEqualTo(2);
  }

  @Test
  void check_snapshotCannotBegin_beginsTheNext() {
    policy.onDue(() -> {
      throw new IllegalStateException("for a moment");
    });
    assertThatThrownBy(() -> apply(ENTRIES, 0)).isInstanceOf(IllegalStateException.class);

    listen();
    apply(ENTRIES, 0);
    assertThat(begun).isEqualTo(1);
  }

  @Test
  void check_noThreadIsFree_beginsWithTheNextCheck() {
    isBusy = true;
    apply(ENTRIES, 0);
    assertThat(begun).isZero();

    isBusy = false;
    policy.check();
    assertThat(begun).isEqualTo(1);
  }

  @Test
  void check_anotherMemberNeedsTheLog_waitsUntilItDoesNot() {
    logNeeded = true;
    apply(100 * ENTRIES, BYTES);
    assertThat(begun).isZero();

    logNeeded = false;
    policy.check();
    assertThat(begun).isEqualTo(1);
  }

  @Test
  void check_theLogIsTooLong_doesNotWait() {
    logNeeded = true;
    apply(1, SnapshotPolicy.HELD_BACK_MAX * BYTES - 1);
    assertThat(begun).isZero();

    apply(1, 1);
    assertThat(begun).isEqualTo(1);
  }
}
