package io.replistore.raft.internal.control.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Header;
import io.replistore.api.Revision;
import io.replistore.api.Term;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.Role;
import io.replistore.api.error.NoLeaderException;
import io.replistore.api.error.UnavailableException;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.engine.state.LocalAttributes;
import io.replistore.core.time.ManualTicker;
import io.replistore.raft.internal.common.context.FakeContext;
import io.replistore.raft.internal.common.context.LeaderTracker;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.control.health.FakeHealth;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;

class TransferLeadershipTest {
  private static final MemberId SELF = MemberId.of("a");
  private static final MemberId OTHER = MemberId.of("b");
  private static final Outcome BEGUN =
      new Outcome.Done(new Outcome.Acknowledged(new Header(OTHER, Revision.of(9), new Term(1))));

  private final LeaderTracker leadership = new LeaderTracker(SELF);
  private final AtomicInteger requested = new AtomicInteger();

  /** The leader transfers leadership on the {@code successful}th request. */
  private ClusterView view(int successful, Duration requestTimeout) {
    Members members = new Members("test", SELF, Map.of(SELF, "127.0.0.1:1", OTHER, "127.0.0.1:2"));
    leadership.follow(OTHER, 1);
    MemberContext context =
        new FakeContext(members, leadership, new ManualTicker())
            .with(config ->
                config.requestTimeout(requestTimeout).electionTimeout(Duration.ofMillis(50)));
    BiFunction<MemberId, Duration, CompletableFuture<?>> transfer =
        (target, timeout) -> {
          if (requested.incrementAndGet() == successful) {
            leadership.lead(2);
          }
          return CompletableFuture.completedFuture(BEGUN);
        };
    return new ClusterView(
        new ClusterParts(
            context,
            () -> Role.FOLLOWER,
            transfer,
            FakeHealth.view(context),
            null,
            null,
            null,
            null,
            null,
            null),
        new LocalAttributes(),
        Runnable::run);
  }

  @Test
  void transferLeadership_leaderAbortsTheTransfer_isRetried() {
    view(3, Duration.ofMinutes(1)).transferLeadership(SELF);

    assertThat(leadership.view().isLeading()).isTrue();
    assertThat(requested).hasValue(3);
  }

  @Test
  void transferLeadership_neverHappens_eventuallyFails() {
    ClusterView view = view(Integer.MAX_VALUE, Duration.ofMillis(20));

    assertThatThrownBy(() -> view.transferLeadership(SELF))
        .isInstanceOf(UnavailableException.class)
        .hasMessageContaining("within requestTimeout")
        .hasNoCause();
  }

  @Test
  void transferLeadership_withoutALeader_fails() {
    ClusterView view = view(Integer.MAX_VALUE, Duration.ofMillis(20));
    leadership.follow(null, 2);

    assertThatThrownBy(() -> view.transferLeadership(SELF)).isInstanceOf(NoLeaderException.class);
  }
}
