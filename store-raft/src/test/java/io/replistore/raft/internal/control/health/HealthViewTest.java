package io.replistore.raft.internal.control.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.replistore.api.cluster.ClusterHealth;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberHealth;
import io.replistore.api.cluster.MemberId;
import io.replistore.raft.internal.common.context.FakeContext;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.peers.Prober;
import io.replistore.raft.internal.common.wire.HealthCodec;
import io.replistore.raft.internal.common.wire.ReportResponse;
import io.replistore.raft.internal.common.wire.RpcCodec;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class HealthViewTest {
  private static final MemberId A = MemberId.of("a");
  private static final MemberId B = MemberId.of("b");

  private final FakeContext fake = new FakeContext(new Members("c", A, Map.of(A, "h:1", B, "h:2")));

  /** Building a report measures all of the member's files. */
  @Test
  void health_otherMembers_buildsTheLocalReportOnce() {
    MemberContext context = fake.get();
    AtomicInteger made = new AtomicInteger();
    Prober prober =
        FakeHealth.prober(
            context,
            () -> {
              made.incrementAndGet();
              return FakeHealth.report(7, 7);
            },
            () -> 7,
            id -> true);
    HealthView view = FakeHealth.view(context, prober);
    byte[] response =
        HealthCodec.encode(
            new ReportResponse(FakeHealth.report(7, 5), false, false, Optional.empty()));
    assertThat(prober.poll(B, prober.timeout())).isNotDone();
    fake.calls
        .last()
        .response()
        .complete(new RpcCodec.Response.Done(new RpcCodec.Payload(response)));

    assertThat(view.local().members())
        .extracting(MemberHealth::lag)
        .containsExactlyInAnyOrder(0L, 2L);
    assertThat(made).hasValue(1);
  }

  /** The leader's first heartbeat arrives before the member table. */
  @Test
  void health_joiningMemberKnowsOnlyTheLeader_listsItselfAndIsNotHealthy() {
    FakeContext joining = new FakeContext(Members.joining("c", A, "h:1", Map.of()));
    joining.leadership.follow(B, 1);

    ClusterHealth health = FakeHealth.view(joining.get()).local();

    assertThat(health.leader()).contains(B);
    assertThat(health.isHealthy()).isFalse();
    assertThat(health.members())
        .extracting(MemberHealth::member, MemberHealth::condition)
        .containsExactly(tuple(new Member(A, "h:1", false), MemberHealth.Condition.LAGGING));
  }
}
