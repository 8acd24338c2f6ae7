package io.replistore.raft.internal.common.context;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.MemberId;
import io.replistore.raft.internal.common.context.LeaderTracker.View;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class LeaderTrackerTest {
  private static final MemberId A = MemberId.of("a");

  private final LeaderTracker leadership = new LeaderTracker(A);

  @Test
  void changeFrom_outdatedView_completesImmediately() {
    View before = leadership.view();
    leadership.follow(MemberId.of("b"), 1);

    assertThat(leadership.changeFrom(before)).isCompletedWithValue(leadership.view());
    assertThat(leadership.changeFrom(leadership.view())).isNotDone();
  }

  @Test
  void changeFrom_currentView_completesOnTheNextChange() {
    CompletableFuture<View> change = leadership.changeFrom(leadership.view());
    CompletableFuture<View> cancelled = leadership.changeFrom(leadership.view());
    cancelled.cancel(false);

    leadership.lead(2);

    assertThat(change).isCompletedWithValue(new View(A, 2, true));
  }

  /** A listener that calls from its notification must not wait for the next change. */
  @Test
  void changeFrom_whileListenersAreNotified_seesTheNewView() {
    View before = leadership.view();
    List<Boolean> known = new ArrayList<>();
    Runnable _ = leadership.addListener(view -> known.add(leadership.changeFrom(before).isDone()));

    leadership.lead(1);

    assertThat(known).containsExactly(true);
  }
}
