package io.replistore.raft.internal.io.jraft;

import static io.replistore.raft.internal.io.jraft.fitness.LeaderFitness.UNFIT_NANOS;
import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.MemberId;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import io.replistore.raft.shaded.protobuf.Message;
import org.junit.jupiter.api.Test;

class ReportedDelaysTest {
  @Test
  void delay_travelsInAHeartbeatResponse_andEndsWithOneThatHasNone() throws Exception {
    MemberId member = MemberId.of("a");
    Message plain = AppendEntriesResponse.newBuilder().setTerm(3).setSuccess(true).build();
    ReportedDelays delays = new ReportedDelays();

    byte[] sent = ReportedDelays.tag(plain, UNFIT_NANOS).toByteArray();
    delays.onResponse(member, AppendEntriesResponse.parseFrom(sent));
    assertThat(delays.nanosOf(member)).isEqualTo(UNFIT_NANOS);

    delays.onResponse(member, plain);
    assertThat(delays.nanosOf(member)).isZero();
  }
}
