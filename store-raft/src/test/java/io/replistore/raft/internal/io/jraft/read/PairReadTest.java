package io.replistore.raft.internal.io.jraft.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.raft.internal.common.wire.CommitPoint;
import io.replistore.raft.shaded.alipay.sofa.jraft.conf.Configuration;
import io.replistore.raft.shaded.alipay.sofa.jraft.conf.ConfigurationEntry;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.LogId;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.PeerId;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexRequest;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexResponse;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class PairReadTest {
  private static final long TERM = 7;
  private static final PeerId LEADER = new PeerId("a", 1);
  private static final PeerId SENDER = new PeerId("b", 1);
  private static final PeerId THIRD = new PeerId("c", 1);
  private static final PeerId FOURTH = new PeerId("d", 1);
  private static final Configuration THREE = new Configuration(List.of(LEADER, SENDER, THIRD));
  private static final Configuration FOUR =
      new Configuration(List.of(LEADER, SENDER, THIRD, FOURTH));

  private static ReadIndexRequest plain(PeerId sender) {
    return ReadIndexRequest.newBuilder().setGroupId("test").setServerId(sender.toString()).build();
  }

  private static ReadIndexRequest from(PeerId sender, long term) {
    return PairRead.request(plain(sender), term);
  }

  private static boolean confirms(ReadIndexRequest request, Configuration stable) {
    return PairRead.confirms(
        request, LEADER, TERM, new ConfigurationEntry(new LogId(), stable, new Configuration()));
  }

  @Test
  void confirms_voterInTheLeadersTerm_onlyIfTwoAreAMajority() throws IOException {
    ReadIndexRequest request = ReadIndexRequest.parseFrom(from(SENDER, TERM).toByteArray());

    assertThat(confirms(request, new Configuration(List.of(LEADER, SENDER)))).isTrue();
    assertThat(confirms(request, THREE)).isTrue();
    assertThat(confirms(request, FOUR)).isFalse();
  }

  @Test
  void confirms_otherTermOrOlderRelease_isFalse() {
    assertThat(confirms(from(SENDER, TERM + 1), THREE)).isFalse();
    assertThat(confirms(from(SENDER, TERM - 1), THREE)).isFalse();
    assertThat(confirms(plain(SENDER), THREE)).isFalse();
  }

  @Test
  void confirms_senderIsNoSecondVoter_isFalse() {
    Configuration withLearner = new Configuration(THREE.getPeers(), List.of(FOURTH));
    PeerId newIncarnation = new PeerId("b", 2);

    assertThat(confirms(from(FOURTH, TERM), withLearner)).isFalse();
    assertThat(confirms(from(newIncarnation, TERM), THREE)).isFalse();
    assertThat(confirms(from(LEADER, TERM), THREE)).isFalse();
  }

  @Test
  void confirms_duringAConfigurationChange_isFalse() {
    ConfigurationEntry joint = new ConfigurationEntry(new LogId(), THREE, FOUR);

    assertThat(PairRead.confirms(from(SENDER, TERM), LEADER, TERM, joint)).isFalse();
  }

  @Test
  void commitIn_onlyAResponseWithTheLeadersTerm_hasOne() throws IOException {
    CommitPoint commit = new CommitPoint(40, TERM);
    byte[] response = PairRead.response(40, commit).toByteArray();
    ReadIndexResponse plain = ReadIndexResponse.newBuilder().setSuccess(true).setIndex(40).build();

    assertThat(PairRead.commitIn(ReadIndexResponse.parseFrom(response))).contains(commit);
    assertThat(PairRead.commitIn(plain)).isEmpty();
  }

  /** A follower of any release would commit the index, which may be on the leader alone. */
  @Test
  void response_promisedIndex_commitsNothing() {
    ReadIndexResponse response = PairRead.response(8, new CommitPoint(7, 3));

    assertThat(response.getIndex()).isEqualTo(8);
    assertThat(PairRead.commitIn(response)).isEmpty();
  }
}
