package io.replistore.raft.internal.membership.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.cluster.MemberHealth;
import io.replistore.api.cluster.MemberId;
import io.replistore.core.health.MemberState;
import io.replistore.raft.internal.context.FakeContext;
import io.replistore.raft.internal.context.MemberContext;
import io.replistore.raft.internal.context.Members;
import io.replistore.raft.internal.wire.HealthCodec;
import io.replistore.raft.internal.wire.ReportResponse;
import io.replistore.raft.internal.wire.RpcCodec;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class HealthMonitorTest {
  private static final MemberId A = MemberId.of("a");
  private static final MemberId B = MemberId.of("b");

  private final FakeContext fake = new FakeContext(new Members("c", A, Map.of(A, "h:1", B, "h:2")));

  /** Nobody else would begin the rounds again, on which much else depends. */
  @Test
  void start_errorInARound_theNextOneComes() {
    AtomicInteger rounds = new AtomicInteger();
    MemberContext some = fake.get();
    MemberContext context =
        new MemberContext(
            some.config(),
            some.members(),
            some.leadership(),
            some.timing(),
            (target, kind, payload, timeout) -> {
              rounds.incrementAndGet();
              throw new AssertionError("out of something");
            });
    HealthMonitor monitor =
        new HealthMonitor(
            context,
            FakeHealth.reports(context, () -> 0),
            () -> null,
            () -> MemberState.SERVING,
            id -> false,
            Set::of,
            () -> {});

    assertThatThrownBy(monitor::start).isInstanceOf(AssertionError.class);
    assertThatThrownBy(() -> fake.ticker.advance(FakeContext.ELECTION_TIMEOUT))
        .isInstanceOf(AssertionError.class);

    assertThat(rounds).hasValue(2);
  }

  /** For its report a member measures all its files. */
  @Test
  void health_otherMembers_makesTheOwnReportOnce() {
    MemberContext context = fake.get();
    AtomicInteger made = new AtomicInteger();
    MemberReports reports =
        new MemberReports(
            context,
            () -> {
              made.incrementAndGet();
              return FakeHealth.report(7, 7);
            },
            () -> 7,
            id -> true,
            () -> {},
            () -> {});
    HealthMonitor monitor =
        new HealthMonitor(
            context,
            reports,
            () -> null,
            () -> MemberState.SERVING,
            id -> false,
            Set::of,
            () -> {});
    byte[] response = HealthCodec.encode(new ReportResponse(FakeHealth.report(7, 5), false), true);
    assertThat(reports.query(B)).isNotDone();
    fake.calls
        .last()
        .response()
        .complete(new RpcCodec.Response.Done(new RpcCodec.Payload(response)));

    assertThat(monitor.health().members())
        .extracting(MemberHealth::lag)
        .containsExactlyInAnyOrder(0L, 2L);
    assertThat(made).hasValue(1);
  }
}
