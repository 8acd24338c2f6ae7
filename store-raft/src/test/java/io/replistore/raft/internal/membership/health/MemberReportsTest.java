package io.replistore.raft.internal.membership.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.MemberId;
import io.replistore.core.members.MemberChange;
import io.replistore.core.members.MemberEntry;
import io.replistore.core.members.MemberTable;
import io.replistore.core.members.MemberTableHolder;
import io.replistore.raft.internal.context.FakeContext;
import io.replistore.raft.internal.context.Members;
import io.replistore.raft.internal.wire.HealthCodec;
import io.replistore.raft.internal.wire.ReportResponse;
import io.replistore.raft.internal.wire.RpcCodec;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Whom a, which leads, can count on: b and c vote, d learns. */
class MemberReportsTest {
  private static final MemberId A = MemberId.of("a");
  private static final MemberId B = MemberId.of("b");
  private static final MemberId C = MemberId.of("c");
  private static final MemberId D = MemberId.of("d");

  private final Members members = new Members("test", A, Map.of(A, "h:1"));
  private final FakeContext context = new FakeContext(members);
  private final MemberReports reports = FakeHealth.reports(context.get(), () -> 7, Set.of(B, D));

  @BeforeEach
  void found() {
    List<MemberEntry> founders =
        List.of(
            new MemberEntry(A, "h:1", true),
            new MemberEntry(B, "h:2", true),
            new MemberEntry(C, "h:3", true),
            new MemberEntry(D, "h:4", false));
    members.follow(
        new MemberTableHolder(MemberTable.EMPTY.begin(1, new MemberChange.Bootstrap(founders))));
  }

  private void respond(MemberId id) {
    assertThat(reports.query(id)).isNotDone();
    byte[] response = HealthCodec.encode(new ReportResponse(FakeHealth.report(7, 7), false), true);
    context
        .calls
        .last()
        .response()
        .complete(new RpcCodec.Response.Done(new RpcCodec.Payload(response)));
  }

  @Test
  void isServing_responds_unlessItVotesAndHasLostItsData() {
    List.of(B, C, D).forEach(this::respond);

    assertThat(reports.isServing(B)).isFalse();
    assertThat(reports.isServing(C)).isTrue();
    assertThat(reports.isServing(D)).as("no quorum counts on a learner").isTrue();
  }

  @Test
  void isServing_lastQuestionHasNoResponse_isFalse() {
    assertThat(reports.isServing(C)).isFalse();
    respond(C);

    assertThat(reports.query(C)).isNotDone();
    context.calls.last().response().completeExceptionally(new TimeoutException());

    assertThat(reports.isServing(C)).isFalse();
  }
}
