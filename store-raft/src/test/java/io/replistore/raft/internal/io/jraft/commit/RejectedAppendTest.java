package io.replistore.raft.internal.io.jraft.commit;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import io.replistore.raft.shaded.protobuf.ByteString;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RejectedAppendTest {
  private final RejectedAppend rejected = new RejectedAppend();

  private static AppendEntriesRequest request(long term, long previous, int bytes) {
    return AppendEntriesRequest.newBuilder()
        .setGroupId("test")
        .setServerId("a:1")
        .setPeerId("b:1")
        .setTerm(term)
        .setPrevLogTerm(previous == 0 ? 0 : 1)
        .setPrevLogIndex(previous)
        .setCommittedIndex(previous)
        .setData(ByteString.copyFrom(new byte[bytes]))
        .build();
  }

  private void rejectTwice(long previous) {
    rejected.onRejected(request(1, previous, 10));
    rejected.onRejected(request(1, previous, 20));
  }

  private long successesOfProbes(long previous, int probes) {
    return Stream.generate(() -> rejected.onProbe(request(1, previous, 0)))
        .limit(probes)
        .filter(OptionalLong::isEmpty)
        .count();
  }

  @Test
  void probe_followerThatProgressesBetweenRejections_succeeds() {
    for (long previous = 5; previous < 10; previous++) {
      rejected.onRejected(request(1, previous, 10));

      assertThat(rejected.onProbe(request(1, previous, 0))).isEmpty();
    }
  }

  @Test
  void probe_afterARepeatedRejection_standsForTheEntriesUntilTheyAreAccepted() {
    rejectTwice(5);
    assertThat(rejected.onProbe(request(1, 5, 0))).hasValue(20);
    assertThat(successesOfProbes(5, 1_000)).isZero();

    rejected.onAccepted();

    assertThat(rejected.onProbe(request(1, 5, 0))).isEmpty();
  }

  @Test
  void probe_ofANewLeaderOrAfterASnapshot_succeeds() {
    rejectTwice(5);

    assertThat(rejected.onProbe(request(2, 5, 0))).isEmpty();
    assertThat(rejected.onProbe(request(1, 90, 0))).isEmpty();
  }

  @Test
  void probe_ofAnEmptyLog_sometimesSucceeds_soThatASnapshotCanFollow() {
    rejectTwice(0);

    assertThat(successesOfProbes(0, 3 * RejectedAppend.PROBES_PER_RESEND_TO_EMPTY_LOG))
        .isEqualTo(3);
  }
}
