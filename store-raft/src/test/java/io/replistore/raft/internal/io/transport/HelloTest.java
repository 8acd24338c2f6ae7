package io.replistore.raft.internal.io.transport;

import static io.replistore.raft.internal.io.transport.HandshakeRejection.decode;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HelloTest {
  private static final String ADDRESS = "127.0.0.1:7400";

  private static HandshakeRejection rejection(String cluster, String calledCluster) {
    LocalMember called = new LocalMember(calledCluster, "b", ADDRESS, "127.0.0.1", 7400);
    return new Hello(cluster, "a", "b").rejectedBy(called).orElseThrow();
  }

  @Test
  void rejectedBy_memberThatQueriesItsClusterName_isRoutine() {
    HandshakeRejection rejection = rejection("orders", "");

    assertThat(rejection.isRoutine()).isTrue();
    assertThat(rejection.cluster()).isEmpty();
    assertThat(rejection("orders", "billing").isRoutine()).isFalse();
  }

  @Test
  void cluster_responseOfAnyRelease_isTheName() {
    assertThat(rejection("", "orders").cluster()).contains("orders");
    assertThat(decode("another cluster: , not orders, from member a").cluster()).contains("orders");
    assertThat(decode("another cluster: billing, not orders, from member a").cluster()).isEmpty();
  }

  @Test
  void failure_textOfAnyRelease_isClassified() {
    assertThat(decode("another member: b is here, not c").failure())
        .isEqualTo(ConnectFailure.OTHER_MEMBER);
    assertThat(decode("another cluster: billing, not orders, from member a").failure())
        .isEqualTo(ConnectFailure.REJECTED);
    assertThat(decode("too many connections").failure()).isEqualTo(ConnectFailure.INCONCLUSIVE);
  }
}
