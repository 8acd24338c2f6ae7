package io.replistore.raft.internal.io.jraft.election;

import static io.replistore.raft.internal.io.jraft.fitness.LeaderFitness.UNFIT_NANOS;
import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.MemberId;
import io.replistore.core.time.ManualTicker;
import io.replistore.raft.internal.io.jraft.timer.AdaptiveElectionTimeout;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import io.replistore.raft.shaded.protobuf.Message;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class FitnessReportsTest {
  @Test
  void delay_travelsInAHeartbeatResponse_andEndsWithOneThatHasNone() throws Exception {
    MemberId member = MemberId.of("a");
    Message plain = AppendEntriesResponse.newBuilder().setTerm(3).setSuccess(true).build();
    FitnessReports delays =
        new FitnessReports(new AdaptiveElectionTimeout(new ManualTicker(), Duration.ofSeconds(1)));
    delays.reportOwn(() -> UNFIT_NANOS);

    byte[] sent = delays.addOwn(plain).toByteArray();
    delays.onResponse(member, AppendEntriesResponse.parseFrom(sent));
    assertThat(delays.nanosOf(member)).isEqualTo(UNFIT_NANOS);
    assertThat(delays.hasReported(member, 3)).isTrue();
    assertThat(delays.hasReported(member, 4)).isFalse();

    delays.onResponse(member, plain);
    assertThat(delays.nanosOf(member)).isZero();
  }
}
