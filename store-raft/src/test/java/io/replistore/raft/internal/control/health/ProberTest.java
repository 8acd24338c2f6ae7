package io.replistore.raft.internal.control.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.MemberId;
import io.replistore.core.internal.store.members.MemberChange;
import io.replistore.core.internal.store.members.MemberEntry;
import io.replistore.core.internal.store.members.MemberTable;
import io.replistore.core.internal.store.members.MemberTableHolder;
import io.replistore.raft.internal.common.context.FakeContext;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.peers.Prober;
import io.replistore.raft.internal.common.wire.HealthCodec;
import io.replistore.raft.internal.common.wire.ReportResponse;
import io.replistore.raft.internal.common.wire.RpcCodec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which peers the leader, a, considers available: b and c are voters, d is a learner. */
class ProberTest {
  private static final MemberId A = MemberId.of("a");
  private static final MemberId B = MemberId.of("b");
  private static final MemberId C = MemberId.of("c");
  private static final MemberId D = MemberId.of("d");

  private final Members members = new Members("test", A, Map.of(A, "h:1"));
  private final FakeContext context = new FakeContext(members);
  private final Prober prober = FakeHealth.prober(context.get(), () -> 7, C::equals);

  @BeforeEach
  void bootstrap() {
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
    assertThat(prober.poll(id, prober.timeout())).isNotDone();
    byte[] response =
        HealthCodec.encode(
            new ReportResponse(FakeHealth.report(7, 7), false, false, Optional.empty()));
    context
        .calls
        .last()
        .response()
        .complete(new RpcCodec.Response.Done(new RpcCodec.Payload(response)));
  }

  @Test
  void isServing_responds_unlessItVotesAndHasLostItsData() {
    List.of(B, C, D).forEach(this::respond);

    assertThat(prober.known().isServing(B)).isFalse();
    assertThat(prober.known().isServing(C)).isTrue();
    assertThat(prober.known().isServing(D)).as("no quorum depends on a learner").isTrue();
  }

  @Test
  void isServing_lastProbeFailed_isFalse() {
    assertThat(prober.known().isServing(C)).isFalse();
    respond(C);

    assertThat(prober.poll(C, prober.timeout())).isNotDone();
    context.calls.last().response().completeExceptionally(new TimeoutException());

    assertThat(prober.known().isServing(C)).isFalse();
  }
}
