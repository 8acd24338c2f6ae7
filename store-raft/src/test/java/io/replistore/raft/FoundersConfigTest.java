package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.InvalidConfigException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How a configuration derives the initial members and its own name. */
class FoundersConfigTest {
  @TempDir Path root;

  private static RaftStoreConfig.Builder named(String name) {
    return RaftStoreConfig.builder()
        .clusterName("orders")
        .self(name, name + ".orders.prod.svc:7400")
        .allowPlaintextOutsideLoopback()
        .bindHost("0.0.0.0")
        .dataDirectory(Path.of("unused"));
  }

  @Test
  void build_numberedHosts_derivesTheFounderAddresses() {
    assertThat(named("orders-1").voters(3).build().peers())
        .containsExactly(
            Map.entry(MemberId.of("orders-0"), "orders-0.orders.prod.svc:7400"),
            Map.entry(MemberId.of("orders-1"), "orders-1.orders.prod.svc:7400"),
            Map.entry(MemberId.of("orders-2"), "orders-2.orders.prod.svc:7400"));
    RaftStoreConfig later = named("orders-7").voters(3).build();
    assertThat(later.peers()).as("does not bootstrap").isEmpty();
    assertThat(later.contacts())
        .as("join addresses")
        .containsEntry(MemberId.of("orders-2"), "orders-2.orders.prod.svc:7400")
        .hasSize(3);
    assertThat(named("web-x2").voters(3).neverVotes().build().peers())
        .as("a name that ends in a number by chance")
        .isEmpty();
    assertThat(named("b").initialMembers("a", "b").build().peers())
        .containsEntry(MemberId.of("a"), "a.orders.prod.svc:7400");
  }

  @Test
  void build_unreachableFounders_isRejected() {
    assertThatThrownBy(() ->
            RaftStoreConfig.builder()
                .clusterName("orders")
                .self("a", "127.0.0.1:7400")
                .initialMembers("a", "b")
                .dataDirectory(root)
                .build())
        .isInstanceOf(InvalidConfigException.class)
        .hasMessageContaining("initialMembers");
  }

  @Test
  void build_onlyDiscovery_isNamedAfterTheHost() {
    RaftStoreConfig config =
        RaftStoreConfig.builder()
            .clusterName("orders")
            .discover(Discovery.of("127.0.0.1:7401"))
            .allowPlaintextOutsideLoopback()
            .dataDirectory(root)
            .build();

    assertThat(config.self().name()).isNotEmpty();
    assertThat(config.selfAddress()).endsWith(":7400");
  }
}
