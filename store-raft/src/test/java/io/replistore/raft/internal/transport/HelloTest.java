package io.replistore.raft.internal.transport;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HelloTest {
  private static final String ADDRESS = "127.0.0.1:7400";

  private static String refusal(String cluster, String calledCluster) {
    LocalMember called = new LocalMember(calledCluster, "b", ADDRESS, "127.0.0.1", 7400);
    return new Hello(cluster, "a", "b").refusedBy(called).orElseThrow();
  }

  @Test
  void refusedBy_memberThatAsksForItsCluster_isASearch() {
    String refusal = refusal("orders", "");

    assertThat(Hello.isSearch(refusal)).isTrue();
    assertThat(Hello.clusterIn(refusal)).isEmpty();
    assertThat(Hello.isSearch(refusal("orders", "billing"))).isFalse();
  }

  @Test
  void clusterIn_answerOfAnyRelease_isTheName() {
    assertThat(Hello.clusterIn("refused: " + refusal("", "orders"))).contains("orders");
    assertThat(Hello.clusterIn("refused: another cluster: , not orders, from member a"))
        .contains("orders");
    assertThat(Hello.clusterIn("another cluster: billing, not orders, from member a")).isEmpty();
  }
}
