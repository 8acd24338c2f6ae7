package io.replistore.raft.internal.transport;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HelloTest {
  private static final String ADDRESS = "127.0.0.1:7400";

  private static String rejection(String cluster, String calledCluster) {
    LocalMember called = new LocalMember(calledCluster, "b", ADDRESS, "127.0.0.1", 7400);
    return new Hello(cluster, "a", "b").rejectedBy(called).orElseThrow();
  }

  @Test
  void rejectedBy_memberThatRequestsItsCluster_isASearch() {
    String rejection = rejection("orders", "");

    assertThat(Hello.isSearch(rejection)).isTrue();
    assertThat(Hello.clusterIn(rejection)).isEmpty();
    assertThat(Hello.isSearch(rejection("orders", "billing"))).isFalse();
  }

  @Test
  void clusterIn_responseOfAnyRelease_isTheName() {
    assertThat(Hello.clusterIn("refused: " + rejection("", "orders"))).contains("orders");
    assertThat(Hello.clusterIn("refused: another cluster: , not orders, from member a"))
        .contains("orders");
    assertThat(Hello.clusterIn("another cluster: billing, not orders, from member a")).isEmpty();
  }
}
