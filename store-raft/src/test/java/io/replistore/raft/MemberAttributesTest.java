package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.cluster.Cluster;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.internal.ClusterExtensions;
import io.replistore.raft.testing.TestCluster;
import io.replistore.raft.testing.TestMember;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Attributes that a member publishes to its peers. */
class MemberAttributesTest {
  @Test
  void attribute_set_isReadByPeersEvenAfterTheMemberIsGone() {
    try (TestCluster cluster = TestCluster.open()) {
      TestMember first = cluster.members().get(0);
      Cluster other = cluster.members().get(1).store().cluster();
      assertThat(ClusterExtensions.of(other).attributes(MemberId.of(first.name()))).isEmpty();

      ClusterExtensions.of(first.store().cluster()).setAttribute("where", "here");
      await()
          .until(
              () -> ClusterExtensions.of(other).attributes(MemberId.of(first.name())),
              Map.of("where", "here")::equals);

      first.kill();
      assertThat(ClusterExtensions.of(other).attributes(MemberId.of(first.name())))
          .isEqualTo(Map.of("where", "here"));
    }
  }

  @Test
  void attribute_tooLong_isRejected() {
    try (TestCluster cluster = TestCluster.open(options -> options.size(1))) {
      Cluster own = cluster.members().get(0).store().cluster();
      assertThatThrownBy(() -> ClusterExtensions.of(own).setAttribute("a", "x".repeat(5000)))
          .isInstanceOf(InvalidArgumentException.class)
          .hasMessageContaining("4096");
    }
  }
}
